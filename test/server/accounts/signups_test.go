package accounts_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestSignUpsCannotFloodAMailbox(t *testing.T) {
	s := newServer(t)
	var last user
	for i := range 6 {
		last = s.signUp(fmt.Sprintf("victim+%d@example.org", i))
	}
	for range 5 {
		s.do(last.token, "POST", "/api/users/verify", object{}).want(202)
	}
	s.do(last.token, "POST", "/api/users/verify", object{}).want(429)
	s.do(last.token, "POST", "/api/users/me/email", object{"email": "victim@example.org", "password": password}).want(429)
	s.link(s.signUp("other@example.org").email, "/verify")
	for _, m := range s.unread {
		if m.To == "victim+3@example.org" || m.To == "victim+4@example.org" {
			t.Errorf("%s got an email", m.To)
		}
	}
}

func TestSignUpModesApplyToApps(t *testing.T) {
	s := newServer(t)
	mode := func(m domain.SignUpMode) {
		must(s.Operator.ChangeSite(t.Context(), client.AnyVersion, client.SiteChange{SignUps: &m}))
	}
	s.signIn(s.assertion("old", nil))
	mode(domain.SignUpsClosed)
	s.signIn(s.assertion("old", nil))
	s.do("", "POST", "/api/token", s.assertion("new", nil)).want(403)
	mode(domain.SignUpsApproval)
	u := s.signIn(s.assertion("new", nil))
	s.equal("the approval", s.do(u.token, "GET", "/api/users/me", nil).Field("approval"), "pending")
}

func TestSignUpModesApplyToProviders(t *testing.T) {
	w := newWorld(t)
	w.configure(domain.OIDCProvider{})
	mode := func(m domain.SignUpMode) {
		must(w.Operator.ChangeSite(t.Context(), client.AnyVersion, client.SiteChange{SignUps: &m}))
	}
	mode(domain.SignUpsInvitation)
	b := w.browser()
	w.want(b.signIn(person("ann")), 403, "You need an invitation")
	b.get(strings.TrimPrefix(must(w.Operator.CreateInvitation(t.Context(), client.NewInvitation{})).URL, w.URL)).Want(200)
	b.signIn(person("ann"))
	mode(domain.SignUpsApproval)
	if ann, bob := b.me(), w.signedIn(person("bob")).me(); ann.Name != "Ann" || ann.Approval != "" ||
		bob.Approval != domain.ApprovalPending {
		t.Errorf("the accounts are %+v and %+v", ann, bob)
	}
}
