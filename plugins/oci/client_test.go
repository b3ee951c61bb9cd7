package oci

import (
	"bytes"
	"context"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"ticketing/domain"
	"ticketing/test/testutil/registrytest"
)

func example() Artifact {
	return Artifact{Module: bytes.Repeat([]byte("wasm"), progressThreshold/4), Name: "rule", Version: "1.0.0+a",
		Signatures: []domain.Signature{{Key: "a", Sig: []byte{1}}}}
}

// connect returns a client whose connections all go to the fake, whatever host they are for.
func connect(t *testing.T, f *registrytest.Fake, o Options) *Client {
	t.Helper()
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	c, err := NewClient(o)
	if err != nil {
		t.Fatal(err)
	}
	c.base.Proxy = nil
	c.base.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, f.Host())
	}
	t.Cleanup(c.Close)
	return c
}

func publish(t *testing.T, c *Client, ref Reference, a Artifact) Reference {
	t.Helper()
	p, err := c.Publish(t.Context(), ref, a, PublishOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return p.Reference
}

func pullFails(t *testing.T, c *Client, ref Reference, want string) {
	t.Helper()
	if a, _, err := c.Pull(t.Context(), ref); err == nil || !strings.Contains(err.Error(), want) || a.Module != nil {
		t.Errorf("got %v, want %q", err, want)
	}
}

type byteCounter struct{ atomic.Int64 }

func (c *byteCounter) Write(p []byte) (int, error) { c.Add(int64(len(p))); return len(p), nil }
func (c *byteCounter) Close() error                { return nil }

func TestPublishThenPull(t *testing.T) {
	f, a, moved := registrytest.NewFake(t), example(), new(byteCounter)
	c := connect(t, f, Options{Progress: func(int64) io.WriteCloser { return moved }})
	ref := Reference{Registry: f.Host(), Repository: "a/b"}
	pinned := publish(t, c, ref, a)
	got, latest, err := c.Pull(t.Context(), ref)
	if err != nil || !reflect.DeepEqual(got, a) || latest.Digest != pinned.Digest || pinned.Tag != "1.0.0_a" {
		t.Fatalf("published %v, pulled %v: %v", pinned, latest, err)
	}
	if n := moved.Load(); n != 2*progressThreshold {
		t.Errorf("progress reported %d bytes", n)
	}
	if again := publish(t, c, ref, a); again != pinned {
		t.Errorf("publishing again gave %v", again)
	}

	a.Signatures = []domain.Signature{{Key: "b", Sig: []byte{2}}}
	if got, _, err := c.Pull(t.Context(), publish(t, c, ref, a)); err != nil || len(got.Signatures) != 2 {
		t.Errorf("after a second signature: %v, %v", got.Signatures, err)
	}
	a.Module = []byte("other")
	if _, err := c.Publish(t.Context(), ref, a, PublishOptions{}); !strings.Contains(fmt.Sprint(err), "--force") {
		t.Errorf("replacing a version: %v", err)
	}
	if _, err := c.Publish(t.Context(), ref, a, PublishOptions{Force: true}); err != nil {
		t.Fatal(err)
	}
	if got, _, err := c.Pull(t.Context(), pinned); err != nil || !reflect.DeepEqual(got, example()) {
		t.Errorf("the pinned reference followed the tag: %v", err)
	}
}

// respond returns a fault that replaces the stored content at paths that contain part, and declares its length.
func respond(part string, write func(w http.ResponseWriter, r *http.Request, stored []byte)) registrytest.Fault {
	return func(w http.ResponseWriter, r *http.Request, stored []byte) bool {
		if !strings.Contains(r.URL.Path, part) {
			return false
		}
		w.Header().Set("Content-Type", ocispec.MediaTypeImageManifest)
		w.Header().Set("Content-Length", strconv.Itoa(len(stored)))
		write(w, r, stored)
		return true
	}
}

func TestPullFromFaultyRegistry(t *testing.T) {
	zeros := func(w http.ResponseWriter, _ *http.Request, b []byte) { w.Write(make([]byte, len(b))) }
	half := func(w http.ResponseWriter, _ *http.Request, b []byte) { w.Write(b[:len(b)/2]) }
	status := func(code int) registrytest.Fault {
		return func(w http.ResponseWriter, _ *http.Request, _ []byte) bool { w.WriteHeader(code); return true }
	}
	for _, tc := range []struct {
		name, want string
		fault      registrytest.Fault
	}{
		{"wrong module", "does not match its digest", respond("/blobs/", zeros)},
		{"wrong manifest", "does not match its digest", respond("/manifests/", zeros)},
		{"truncated", "connection to the registry was lost", respond("/blobs/", half)},
		{"unavailable", "responded with 503", status(503)},
		{"forbidden", "denied access (403", status(403)},
		{"endless", "does not match", respond("/blobs/", func(w http.ResponseWriter, r *http.Request, b []byte) {
			for w.Header().Del("Content-Length"); r.Context().Err() == nil; {
				w.Write(b)
			}
		})},
		{"silent", "too slow", respond("/", func(_ http.ResponseWriter, r *http.Request, _ []byte) {
			<-r.Context().Done()
		})},
		{"stalls", "too slow", respond("/blobs/", func(w http.ResponseWriter, r *http.Request, b []byte) {
			half(w, r, b)
			<-r.Context().Done()
		})},
		{"trickles", "too slow", respond("/blobs/", func(w http.ResponseWriter, r *http.Request, b []byte) {
			for tick := time.Tick(5 * time.Millisecond); r.Context().Err() == nil; <-tick {
				w.Write(b[:1])
				w.(http.Flusher).Flush()
			}
		})},
	} {
		t.Run(tc.name, func(t *testing.T) {
			f := registrytest.NewFake(t)
			c := connect(t, f, Options{})
			pinned := publish(t, c, Reference{Registry: f.Host(), Repository: "rule"}, example())
			if f.Inject(tc.fault); tc.want == "too slow" {
				c.opts.Timeout = 50 * time.Millisecond
			}
			pullFails(t, c, pinned, tc.want)
		})
	}
}

func TestRegistryIsDown(t *testing.T) {
	f := registrytest.NewFake(t)
	c := connect(t, f, Options{})
	c.base.DialContext = func(context.Context, string, string) (net.Conn, error) {
		return nil, &net.OpError{Op: "dial", Err: net.ErrClosed} // a closed port could be reused by another test
	}
	pullFails(t, c, Reference{Registry: f.Host(), Repository: "rule"}, "cannot connect to the registry")
}

func TestFailedUploadSetsNoTag(t *testing.T) {
	f := registrytest.NewFake(t)
	c, ref := connect(t, f, Options{}), Reference{Registry: f.Host(), Repository: "rule"}
	f.Inject(respond("/uploads/", func(w http.ResponseWriter, _ *http.Request, _ []byte) { w.WriteHeader(413) }))
	if _, err := c.Publish(t.Context(), ref, example(), PublishOptions{}); !strings.Contains(fmt.Sprint(err), "413") {
		t.Errorf("got %v", err)
	}
	pullFails(t, c, ref, "not found")
}

func TestPullOtherContent(t *testing.T) {
	f := registrytest.NewFake(t)
	c := connect(t, f, Options{})
	layer := func(mediaType string, size int) string {
		return fmt.Sprintf(`{"mediaType":%q,"size":%d,"digest":"%v"}`, mediaType, size, domain.Digest{})
	}
	layers := func(all string) string { return `{"schemaVersion":2,"layers":[` + all + `]}` }
	for want, manifest := range map[string]string{
		"is a container image":  `{"schemaVersion":2,"config":` + layer(ocispec.MediaTypeImageConfig, 1) + `}`,
		"multi-platform":        `{"schemaVersion":2,"manifests":[]}`,
		"not an OCI manifest":   "<html>",
		"manifest is too large": strings.Repeat(" ", maxManifest+1),
		"module is too large":   layers(layer(layerType, domain.MaxModule+1)),
		"has 2 layers":          layers(layer(layerType, 1) + "," + layer(layerType, 1)),
		`contains "text/plain"`: layers(layer("text/plain", 1)),
		"but not the module":    layers(layer(layerType, 1)),
	} {
		f.PutManifest("rule", "latest", ocispec.MediaTypeImageManifest, []byte(manifest))
		pullFails(t, c, Reference{Registry: f.Host(), Repository: "rule"}, want)
	}
}

func TestTransportSecurity(t *testing.T) {
	plain, remote := registrytest.NewFake(t), Reference{Registry: "registry.test", Repository: "rule"}
	publish(t, connect(t, plain, Options{PlainHTTP: true}), remote, example())
	pullFails(t, connect(t, plain, Options{}), remote, "does not use HTTPS")

	secure := registrytest.NewTLSFake(t)
	ref := Reference{Registry: secure.Host(), Repository: "rule"}
	pullFails(t, connect(t, secure, Options{}), ref, "--registry-ca")
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw})
	c := connect(t, secure, Options{CA: ca})
	publish(t, c, ref, example())
	secure.Inject(func(w http.ResponseWriter, r *http.Request, _ []byte) bool {
		http.Redirect(w, r, "http://registry.test/", http.StatusTemporaryRedirect)
		return true
	})
	pullFails(t, c, ref, "redirects to an unencrypted address")
}
