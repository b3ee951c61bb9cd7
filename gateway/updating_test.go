package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// While the programs of a cluster are exchanged, people read in plain words what has to wait, and operators what they
// can do about it.
func TestWhileUpdating(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.state.old.Store(true)
	mod, op := s.signedIn("mod", domain.RoleModerator), s.signedIn("op", domain.RoleOperator)
	eve := s.signedIn("eve", 0)
	path := "/api/users/" + eve.user.String()
	for what, a := range map[string]answer{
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

// Meanwhile a moderator takes down what everybody reads, also if its author has written something newer that waits.
func TestRemovalWhileUpdating(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.state.old.Store(true)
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
