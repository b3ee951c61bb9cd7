package gateway

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
)

// During a rolling upgrade, users are told that a feature is unavailable, and operators how to finish the upgrade.
func TestWhileUpdating(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.state.oldFormat.Store(true)
	mod, op := s.signedIn("mod", domain.RoleModerator), s.signedIn("op", domain.RoleOperator)
	eve := s.signedIn("eve", 0)
	path := "/api/users/" + eve.user.String()
	for what, a := range map[string]response{
		"a suspension": mod.do("POST", path+"/suspend", `{"until":"2026-12-01T00:00:00Z","reason":"Insults."}`),
		"a name":       mod.do("POST", path+"/name", `{}`),
		"an address":   eve.do("POST", "/api/users/me/email", `{"email":"new@example.org","password":"a long one"}`),
	} {
		if a.want(409); !strings.Contains(a.str("detail"), "being updated") || strings.Contains(a.str("detail"), "format") {
			t.Errorf("%s: %s", what, a.Body)
		}
	}
	a := op.do("POST", path+"/password-link", "").want(409)
	if !strings.Contains(a.str("detail"), "ticketing cluster upgrade") {
		t.Errorf("the operator reads %s", a.Body)
	}
	mod.do("GET", "/people/"+eve.user.String(), "").want(200)
}

// During a rolling upgrade, a removal covers both the published revision and a newer one that is held.
func TestRemovalWhileUpdating(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.state.oldFormat.Store(true)
	mod, ann := s.signedIn("mod", domain.RoleModerator), s.signedIn("ann", 0)
	post := ann.do("POST", "/api/posts", `{"title":"Hello","body":"World"}`).want(201).id("id")
	s.m.mu.Lock()
	p := s.m.posts[post]
	p.Rev, p.Status, p.ShownRev, p.ShownTitle, p.ShownBody = 2, domain.Held, 1, "Hello", "World"
	s.m.mu.Unlock()
	mod.do("DELETE", "/api/posts/"+post.String(), "", "If-Match", "*").want(204)
	var removed []uint32
	for _, t := range s.m.tickets {
		if t.Subject == post && t.Outcome == domain.OutcomeReject {
			removed = append(removed, t.Rev)
		}
	}
	if len(removed) != 2 || removed[0] != 1 || removed[1] != 2 {
		t.Errorf("the revisions %v are removed, not 1 and 2", removed)
	}
}

// The previous release would store a held item without a ticket, so the row waits for the upgrade.
func TestImportHoldsOnlyAfterUpgrade(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	const row = `{"type":"post","key":"p","title":"Waiting","status":"pending"}`
	s.state.oldFormat.Store(true)
	if a := op.importRows(row).want(200); len(s.m.posts) > 0 || !strings.Contains(string(a.Body), "upgrade") {
		t.Errorf("%s", a.Body)
	}
	s.state.oldFormat.Store(false)
	id := mustID(t, op.importRows(row).want(200).items()[0].(map[string]any)["id"])
	if p := s.m.posts[id]; p.Status != domain.Held || p.Visible() {
		t.Errorf("%+v", p)
	}
}

func (c *client) importRows(rows string) response {
	return c.do("POST", "/api/import", rows, "Content-Type", "application/x-ndjson")
}

func mustID(t *testing.T, v any) domain.ID {
	t.Helper()
	id, err := domain.ParseID(fmt.Sprint(v))
	if err != nil {
		t.Fatal(err)
	}
	return id
}
