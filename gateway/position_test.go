package gateway

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
)

// noThreads links no page to a thread.
type noThreads struct{ domain.PageLinkQuery }

func (noThreads) PageLink(context.Context, domain.PageName) (domain.PageLink, error) {
	return domain.PageLink{}, nil
}

func TestLateResponseIsNotCached(t *testing.T) {
	t.Parallel()
	m := newMemory()
	m.Pages = noThreads{}
	s := newSiteOf(t, m)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("PUT", "/api/embed/settings", `{"origins":["https://blog.example"]}`).want(200)
	const path, laterEvent = "/api/embed/counts?url=https://blog.example/hello", "1000"
	for position, want := range map[string]string{"": "max-age=60", laterEvent: "no-store"} {
		a := s.anonymous().do("GET", path, "", "Position", position).want(200).stale(position != "")
		if got := a.Header.Get("Cache-Control"); !strings.Contains(got, want) {
			t.Errorf("position %q: Cache-Control is %q, want %s", position, got, want)
		}
	}
}
