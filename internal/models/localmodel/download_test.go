package localmodel

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

var content = func() []byte {
	b := make([]byte, 1000)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(b)
	return b
}()

var testFile = pinnedFile{"file", fmt.Sprintf("%x", sha256.Sum256(content)), int64(len(content))}

// A mockHub records the Range of each request, and the waits of a Download from it, which take no time.
type mockHub struct {
	Download
	t *testing.T

	mu     sync.Mutex
	ranges []string
	waits  []time.Duration
}

// startHub answers the first requests with the handlers, and later ones with the file.
func startHub(t *testing.T, handlers ...http.HandlerFunc) *mockHub {
	h := &mockHub{t: t}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.mu.Lock()
		n := len(h.ranges)
		h.ranges = append(h.ranges, r.Header.Get("Range"))
		h.mu.Unlock()
		if n < len(handlers) {
			handlers[n](w, r)
		} else {
			serve(w, r)
		}
	}))
	t.Cleanup(server.Close)
	h.Download = Download{Hub: server.URL, after: func(d time.Duration) <-chan time.Time {
		h.waits = append(h.waits, d)
		return time.After(0)
	}}
	return h
}

func (h *mockHub) want(ranges, waits string) {
	h.t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	if fmt.Sprint(h.ranges) != ranges || fmt.Sprint(h.waits) != waits {
		h.t.Errorf("got the ranges %v and the waits %v, want %s and %s", h.ranges, h.waits, ranges, waits)
	}
}

func serve(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
}

// partly sends at most n bytes of the response, and then closes the connection.
func partly(n int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		whole := httptest.NewRecorder()
		serve(whole, r)
		for name, values := range whole.Header() {
			w.Header()[name] = values
		}
		w.WriteHeader(whole.Code)
		_, _ = w.Write(whole.Body.Next(n))
		w.(http.Flusher).Flush()
	}
}

func status(code int, header ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		if header != nil {
			w.Header().Set(header[0], header[1])
		}
		w.WriteHeader(code)
	}
}

func TestDownloadRetries(t *testing.T) {
	type handlers = []http.HandlerFunc
	withoutRange := func(next http.HandlerFunc) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Range")
			next(w, r)
		}
	}
	for _, tc := range []struct {
		name                   string
		left                   []byte // by an earlier run
		handlers               handlers
		ranges, waits, problem string
	}{
		{"cut more often than maxAttempts", nil, slices.Repeat(handlers{partly(150)}, 6),
			"[ bytes=150- bytes=300- bytes=450- bytes=600- bytes=750- bytes=900-]", "[1s 1s 1s 1s 1s 1s]", ""},
		{"redirected", content[:300], handlers{status(302, "Location", "/cdn")}, "[bytes=300- bytes=300-]", "[]", ""},
		{"already complete", content, nil, "[]", "[]", ""},
		{"damaged part", make([]byte, 300), nil, "[bytes=300- ]", "[]", ""},
		{"part that is too long", make([]byte, 2000), nil, "[]", "[]", ""},
		{"Range ignored", content[:300], handlers{withoutRange(serve)}, "[bytes=300-]", "[]", ""},
		{"Range refused", content[:300], handlers{status(416)}, "[bytes=300- ]", "[1s]", ""},
		{"another range", content[:300], handlers{status(206, "Content-Range", "bytes 0-999/1000")},
			"[bytes=300- ]", "[1s]", ""},
		{"rate limits", nil, handlers{status(429, "Retry-After", "7"), status(429, "RateLimit", `"resolvers";r=0;t=52`),
			status(503, "Retry-After", "86400"), status(500, "RateLimit", `"resolvers";r=9;t=52`)},
			"[    ]", "[7s 52s 6m0s 8s]", ""},
		{"always failing", nil, slices.Repeat(handlers{status(502)}, 9),
			"[    ]", "[1s 2s 4s 8s]", "status 502; gave up"},
		{"always cut at one place", nil, slices.Repeat(handlers{withoutRange(partly(9))}, 9),
			"[ bytes=9- bytes=9- bytes=9- bytes=9-]", "[1s 2s 4s 8s]", "unexpected EOF"},
		{"unauthorized", nil, handlers{status(401)}, "[]", "[]", "check HF_TOKEN"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir, h := t.TempDir(), startHub(t, tc.handlers...)
			if err := os.WriteFile(filepath.Join(dir, testFile.name), tc.left, 0o600); err != nil {
				t.Fatal(err)
			}
			err := h.fetch(t.Context(), dir, testFile)
			if (err == nil) != (tc.problem == "") || !strings.Contains(fmt.Sprint(err), tc.problem) {
				t.Errorf("got %v, want %q", err, tc.problem)
			}
			h.want(tc.ranges, tc.waits)
		})
	}
}

func TestDownloadTimesOut(t *testing.T) {
	for name, begin := range map[string]http.HandlerFunc{
		"before the header": func(http.ResponseWriter, *http.Request) {}, "in the body": partly(0),
	} {
		h := startHub(t, slices.Repeat([]http.HandlerFunc{func(w http.ResponseWriter, r *http.Request) {
			begin(w, r)
			<-r.Context().Done()
		}}, maxAttempts)...)
		h.idle = 20 * time.Millisecond
		err := h.fetch(t.Context(), t.TempDir(), testFile)
		if !strings.Contains(fmt.Sprint(err), "sent nothing for 20ms") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestOnlyTheHubGetsCredentials(t *testing.T) {
	for user, want := range map[string]string{"": "Bearer hf_token", "ann:secret@": "Basic YW5uOnNlY3JldA=="} {
		expect := func(want string, next http.HandlerFunc) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if got := r.Header.Get("Authorization"); got != want {
					t.Errorf("%s got %q, want %q", r.URL, got, want)
				}
				next(w, r)
			}
		}
		cdn := startHub(t, expect("", serve))
		h := startHub(t, expect(want, status(307, "Location", "/cache")),
			expect(want, status(302, "Location", cdn.Hub)))
		h.Token, h.Hub = "hf_token", strings.Replace(h.Hub, "//", "//"+user, 1)
		if err := h.fetch(t.Context(), t.TempDir(), testFile); err != nil {
			t.Error(err)
		}
	}
}

func TestDownloadPrintsNoSecrets(t *testing.T) {
	abort := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	for _, prefix := range []string{"http://ann:secret@", "http://secret@", "http://ann:secret/1@",
		"http://ann:secret%@", "ann:secret@"} {
		h := startHub(t, status(302, "Location", "/file?signature=secret"), abort, http.NotFound, http.NotFound)
		printed := ""
		h.Hub, h.Waiting = strings.Replace(h.Hub, "http://", prefix, 1), func(message string) { printed += message }
		err := h.fetch(t.Context(), t.TempDir(), testFile)
		if printed += fmt.Sprint(err); err == nil || strings.Contains(printed, "secret") {
			t.Errorf("%s: %s", prefix, printed)
		}
	}
}
