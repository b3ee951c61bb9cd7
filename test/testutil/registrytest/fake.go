package registrytest

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"ticketing/domain"
)

// Fake is an in-memory registry that implements the part of the OCI distribution API that pushes and pulls use.
type Fake struct {
	*httptest.Server

	mu      sync.Mutex
	objects map[string]object // by URL path
	fault   Fault
}

// A Fault sees every request first, together with the content stored at its path, if any. It returns true if it has
// written the response.
type Fault func(w http.ResponseWriter, r *http.Request, stored []byte) bool

type object struct {
	mediaType string
	content   []byte
}

// NewFake starts a fake that speaks plain HTTP until the test ends.
func NewFake(tb testing.TB) *Fake {
	f := newFake(tb)
	f.Start()
	return f
}

// NewTLSFake starts a fake with a self-signed certificate.
func NewTLSFake(tb testing.TB) *Fake {
	f := newFake(tb)
	f.StartTLS()
	return f
}

func newFake(tb testing.TB) *Fake {
	f := &Fake{objects: map[string]object{}}
	f.Server = httptest.NewUnstartedServer(http.HandlerFunc(f.serve))
	f.Config.ErrorLog = log.New(io.Discard, "", 0)
	tb.Cleanup(f.Close)
	return f
}

// Host returns the registry's host:port.
func (f *Fake) Host() string { return f.Listener.Addr().String() }

// Inject replaces the current fault. Nil restores normal operation.
func (f *Fake) Inject(fault Fault) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.fault = fault
}

// PutManifest stores a manifest under a tag and under its digest.
func (f *Fake) PutManifest(repository, tag, mediaType string, content []byte) {
	for _, name := range []string{tag, domain.DigestOf(content).String()} {
		f.put("/v2/"+repository+"/manifests/"+name, object{mediaType, content})
	}
}

func (f *Fake) put(path string, o object) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.objects[path] = o
}

var route = regexp.MustCompile(`^/v2/(.+)/(blobs/uploads|blobs|manifests|tags)/([^/]*)$`)

func (f *Fake) serve(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	o, found := f.objects[r.URL.Path]
	fault := f.fault
	f.mu.Unlock()
	if fault != nil && fault(w, r, o.content) {
		return
	}
	body, err := io.ReadAll(r.Body)
	switch m := route.FindStringSubmatch(r.URL.Path); {
	case m == nil || err != nil:
		w.WriteHeader(http.StatusBadRequest)
	case r.Method == http.MethodPost:
		w.Header().Set("Location", r.URL.Path)
		w.WriteHeader(http.StatusAccepted)
	case r.Method == http.MethodPut && m[2] == "manifests":
		f.PutManifest(m[1], m[3], r.Header.Get("Content-Type"), body)
		w.WriteHeader(http.StatusCreated)
	case r.Method == http.MethodPut:
		f.put("/v2/"+m[1]+"/blobs/"+domain.DigestOf(body).String(), object{"application/octet-stream", body})
		w.WriteHeader(http.StatusCreated)
	case m[2] == "tags":
		_, _ = io.WriteString(w, `{"tags":[`+strings.Join(f.quotedTags(m[1]), ",")+`]}`)
	case found:
		w.Header().Set("Content-Type", o.mediaType)
		w.Header().Set("Content-Length", strconv.Itoa(len(o.content)))
		w.Header().Set("Docker-Content-Digest", domain.DigestOf(o.content).String())
		_, _ = w.Write(o.content)
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}

func (f *Fake) quotedTags(repository string) (tags []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for path := range f.objects {
		if tag, ok := strings.CutPrefix(path, "/v2/"+repository+"/manifests/"); ok && !strings.Contains(tag, ":") {
			tags = append(tags, strconv.Quote(tag))
		}
	}
	slices.Sort(tags)
	return tags
}
