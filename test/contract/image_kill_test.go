package contract

import (
	"net/http"
	"sync"
	"testing"

	"ticketing/test/testutil/testimage"
)

// The server is killed at the moment of an acknowledgment, while other uploads are under way.
func TestAcknowledgedImagesSurviveKill(t *testing.T) {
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
	for _, id := range acknowledged {
		for _, size := range []string{"full", "thumbnail"} {
			user.must(t, 200, "GET", "/images/"+id+"/"+size, nil)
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
