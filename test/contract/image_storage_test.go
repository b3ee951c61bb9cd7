package contract

import (
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"ticketing/test/testutil/testimage"
)

// The server is killed at the moment of an acknowledgment, while other uploads are under way.
func TestAcknowledgedImagesSurviveKillAndRestore(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := serve(t, dir)
	s.operator().must(t, 200, "PATCH", "/api/site", map[string]bool{"imageUploads": true}, "If-Match", "*")
	var acknowledged []string
	user, file := s.signUp("ada"), testimage.JPEG(testimage.Photo(1, 160, 120))
	for range 3 {
		acknowledged = append(acknowledged, uploadUntilKilled(t, s, user, file)...)
		s = serve(t, dir)
		user.url = s.url
	}
	archive, restored := filepath.Join(t.TempDir(), "backup.tar.zst"), t.TempDir()
	path, _ := binary() // serve has checked it
	for _, args := range [][]string{{"backup", archive}, {"backup", "verify", archive}, {"restore", archive, "--data", restored}} {
		cmd := exec.CommandContext(t.Context(), path, args...)
		cmd.Env = []string{"HOME=" + t.TempDir(), "TICKETING_URL=" + s.url, "TICKETING_EMAIL=" + operatorEmail,
			"TICKETING_PASSWORD=" + operatorPassword}
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), " image files, ") {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
	}
	afterRestore := serve(t, restored).signIn("ada@example.org", "a long passphrase")
	for _, id := range acknowledged {
		for _, size := range []string{"full", "thumbnail"} {
			url := "/images/" + id + "/" + size
			if user.must(t, 200, "GET", url, nil).raw != afterRestore.must(t, 200, "GET", url, nil).raw {
				t.Errorf("%s differs after the restore", url)
			}
		}
	}
}

func uploadUntilKilled(t *testing.T, s *server, user *client, file []byte) (acknowledged []string) {
	var mu sync.Mutex
	var uploads sync.WaitGroup
	for range 4 {
		uploads.Go(func() {
			for {
				r, err := user.do(t.Context(), "POST", "/api/images", file, "Content-Type", "image/jpeg")
				if err != nil {
					return
				}
				mu.Lock()
				if r.status != http.StatusCreated {
					t.Errorf("status %d: %s", r.status, r.raw)
				}
				if acknowledged = append(acknowledged, r.str("id")); len(acknowledged) == 6 {
					s.kill()
				}
				mu.Unlock()
			}
		})
	}
	uploads.Wait()
	return acknowledged
}

func TestOnlyUploadsNeedTheBucket(t *testing.T) {
	t.Parallel()
	bucket := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusBadGateway)
	}))
	defer bucket.Close()
	op := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_S3_ENDPOINT="+bucket.URL,
		"TICKETING_S3_BUCKET=images", "TICKETING_S3_ACCESS_KEY=id", "TICKETING_S3_SECRET_KEY=secret")).operator()
	op.must(t, 200, "PATCH", "/api/site", map[string]bool{"imageUploads": true}, "If-Match", "*")
	file := testimage.JPEG(testimage.Photo(1, 160, 120))
	r := op.must(t, 503, "POST", "/api/images", file, "Content-Type", "image/jpeg")
	if !strings.Contains(r.raw, "Image storage is unavailable") || strings.Contains(r.raw, bucket.URL) {
		t.Errorf("the upload gets %s", r.raw)
	}
	op.must(t, 201, "POST", "/api/posts", map[string]string{"title": "A thread", "body": "Without an image."})
	op.must(t, 201, "POST", "/api/spaces", map[string]string{"slug": "app", "name": "App"})
	op.must(t, 200, "POST", "/api/spaces/app/judge", map[string]any{"id": "1", "author": map[string]string{"id": "kim"},
		"images": []any{map[string]any{"data": file}, map[string]any{"pdq": strings.Repeat("5a", 32), "quality": 100}}})
}
