package images

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/ownership"
)

// serviceOn returns a service whose bucket is a handler, and its log.
func serviceOn(t *testing.T, h http.Handler) (*Service, *bytes.Buffer) {
	server, log := httptest.NewServer(withClaims(h)), new(bytes.Buffer)
	t.Cleanup(server.Close)
	guard := ownership.New(ownership.Options{File: new(memoryFile), Now: time.Now, Log: slog.New(slog.DiscardHandler),
		Place: func() ownership.Place { return nil }, Peers: func(context.Context) []ownership.Report { return nil }})
	s, err := New(Options{Directory: Directory{FS: vfs.NewMem(), Data: "data"}, Now: time.Now, Ownership: guard,
		Log: slog.New(slog.NewTextHandler(log, nil)),
		Config: config.Config{S3Endpoint: server.URL, S3Region: "test", S3Bucket: "images", S3AccessKey: "access",
			S3SecretKey: "secret"}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	s.folder.Store(new("folder"))
	return s, log
}

type memoryFile struct{ content []byte }

func (f *memoryFile) Read() ([]byte, error) { return f.content, nil }

func (f *memoryFile) Write(content []byte) error {
	f.content = content
	return nil
}

// withClaims stores and lists one claim, and passes on the requests for image files.
func withClaims(files http.Handler) http.Handler {
	var claim atomic.Value
	claim.Store("")
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.Contains(r.URL.Path, "/folder/"):
			files.ServeHTTP(w, r)
		case r.Method == http.MethodPut:
			claim.Store(path.Base(r.URL.Path))
		default:
			fmt.Fprintf(w, "<ListBucketResult><Contents><Key>%s</Key></Contents></ListBucketResult>", claim.Load())
		}
	})
}

const lastModified = "Mon, 02 Feb 2026 15:04:05 GMT"

// A versionedBucket has the files of one upload.
type versionedBucket struct {
	mu       sync.Mutex
	versions map[string][]string // by extension, oldest first; a delete marker starts with "marker"
	byID     int                 // the status of a deletion by version ID, if it fails
	head     int                 // the status of HEAD, if it fails
}

func (o *versionedBucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	o.mu.Lock()
	defer o.mu.Unlock()
	name, id := path.Ext(r.URL.Path), r.URL.Query().Get("versionId")
	describe := func() (marker bool) {
		newest := o.versions[name][len(o.versions[name])-1]
		w.Header().Set("Last-Modified", lastModified)
		w.Header().Set("X-Amz-Version-Id", newest)
		if marker = strings.HasPrefix(newest, "marker"); marker {
			w.Header().Set("X-Amz-Delete-Marker", "true")
		}
		return marker
	}
	switch {
	case r.Method == http.MethodHead && o.head != 0:
		w.WriteHeader(o.head)
	case r.Method == http.MethodHead:
		if len(o.versions[name]) == 0 || describe() {
			w.WriteHeader(http.StatusNotFound)
		}
	case id == "":
		o.versions[name] = append(o.versions[name], fmt.Sprint("marker", len(o.versions[name])))
		describe()
		w.WriteHeader(http.StatusNoContent)
	case o.byID != 0:
		w.WriteHeader(o.byID)
	default:
		o.versions[name] = slices.DeleteFunc(o.versions[name], func(v string) bool { return v == id })
		w.WriteHeader(http.StatusNoContent)
	}
}

func TestDeletionRemovesAllVersionsOrWarns(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		versions     []string
		byID, head   int
		left         string
		warns, fails bool
	}{
		"one version":           {versions: []string{"a"}, left: "[]"},
		"a repeated write":      {versions: []string{"null", "a", "b"}, left: "[]"},
		"below a delete marker": {versions: []string{"a", "marker1"}, left: "[]"},
		"never written":         {left: "[]"},
		"object lock":           {versions: []string{"a"}, byID: 403, left: "[a marker1]", warns: true},
		"no HEAD":               {versions: []string{"a"}, head: 501, left: "[a marker1]", warns: true},
		"a transient failure":   {versions: []string{"a"}, byID: 503, left: "[a]", fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := &versionedBucket{versions: map[string][]string{".full": tc.versions}, byID: tc.byID, head: tc.head}
			s, log := serviceOn(t, o)
			err := s.DeleteFiles(t.Context(), domain.ID{1})
			o.mu.Lock()
			defer o.mu.Unlock()
			if left := fmt.Sprint(o.versions[".full"]); left != tc.left || (err != nil) != tc.fails ||
				strings.Contains(log.String(), "keeps a version") != tc.warns {
				t.Errorf("versions %s, error %v, log %q", left, err, log)
			}
		})
	}
}

func TestFailedObjectsDoNotAffectOthers(t *testing.T) {
	t.Parallel()
	for name, statuses := range map[string][]int{"denied": {403, 403, 403, 403}, "slow down": {503},
		"a short outage": {500, 500, 500}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := serviceOn(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Last-Modified", lastModified)
				if f, ok := ParseFile(path.Base(r.URL.Path)); ok && f.Size == domain.ImageFull {
					w.WriteHeader(statuses[f.Upload[1]])
				}
			}))
			for i := range statuses {
				_, err := s.get(t.Context(), File{domain.ID{0, byte(i), 1}, domain.ImageFull})
				if domain.KindOf(err) != domain.Unavailable || errors.Is(err, fs.ErrNotExist) {
					t.Errorf("a failed object: %v", err)
				}
			}
			var page sync.WaitGroup
			for i := range byte(20) {
				page.Go(func() {
					if _, err := s.get(t.Context(), File{domain.ID{0, i, 2}, domain.ImageThumbnail}); err != nil {
						t.Errorf("thumbnail %d: %v", i, err)
					}
				})
			}
			page.Wait()
		})
	}
}
