package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestLateResponseIsNotCached(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("PUT", "/api/embed/settings", `{"origins":["https://blog.example"]}`).want(200)
	s.node.lagging.Store(true)
	const path, laterWrite = "/api/embed/counts?url=https://blog.example/hello", "posts/0@1:1000"
	for position, want := range map[string]string{"": "max-age=60", laterWrite: "no-store"} {
		a := s.anonymous().do("GET", path, "", "Position", position).want(200).stale(position != "")
		if got := a.Header.Get("Cache-Control"); !strings.Contains(got, want) {
			t.Errorf("position %q: Cache-Control is %q, want %s", position, got, want)
		}
	}
}
