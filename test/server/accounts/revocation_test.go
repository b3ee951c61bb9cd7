package accounts_test

import (
	"strings"
	"testing"
)

func (s *server) operatorLink(u user) object {
	link := s.do(s.Operator.Token(), "POST", "/api/users/"+u.id+"/password-link", nil).want(200).Field("link")
	_, token, _ := strings.Cut(link, "token=")
	return object{"token": token, "password": newPassword}
}

func (s *server) resetLink(u user) object {
	s.do("", "POST", "/api/users/reset", object{"email": u.email}).want(202)
	return object{"token": s.link(u.email, "/reset"), "password": newPassword}
}

func TestStoryNewPasswordRevokesPendingLinks(t *testing.T) {
	s := newServer(t)
	const confirm = "/api/users/reset/confirm"
	for _, way := range []string{"change", "reset", "handover"} {
		u := s.signUp(way + "@example.org")
		move := s.requestEmailChange(u, way+"@example.net")
		links := map[string]object{"reset": s.resetLink(u), "handover": s.operatorLink(u)}
		if way == "change" {
			s.do(u.token, "POST", "/api/users/me/password", object{"current": password, "new": newPassword}).want(200)
		} else {
			s.do("", "POST", confirm, links[way]).want(200)
		}
		s.do(u.token, "GET", "/api/users/me", nil).want(401)
		if s.do("", "POST", "/api/users/email/confirm", move).Status != 400 {
			t.Errorf("%s: the pending email change still works", way)
		}
		for name, link := range links {
			if s.do("", "POST", confirm, link).Status != 400 {
				t.Errorf("%s: the %s link still works", way, name)
			}
		}
	}

	for name, signOut := range map[string]func(user) response{
		"all":    func(u user) response { return s.do(u.token, "DELETE", "/api/users/me/sessions", nil) },
		"others": func(u user) response { return s.do(u.token, "DELETE", "/api/users/me/sessions?others=true", nil) },
		"forced": func(u user) response {
			return s.do(s.Operator.Token(), "DELETE", "/api/users/"+u.id+"/sessions",
				nil)
		},
	} {
		u := s.signUp(name + "@example.org")
		move := s.requestEmailChange(u, name+"@example.net")
		signOut(u).want(204)
		if s.do("", "POST", "/api/users/email/confirm", move).Status != 400 {
			t.Errorf("sign out %s: the pending email change still works", name)
		}
	}

	// The owner's undo link outlives whatever the new holder of the account does, and revokes that holder's links.
	u := s.signUp("owner@example.org")
	s.verify(u)
	moved := s.changeEmail(u, "second@example.net")
	s.do(moved.token, "POST", "/api/users/me/password", object{"current": password, "new": newPassword}).want(200)
	reset := s.resetLink(moved)
	reset["password"] = password
	s.do("", "POST", confirm, reset).want(200)
	move := s.requestEmailChange(s.signIn(object{"email": moved.email, "password": password}), "third@example.net")
	undo := object{"token": s.link(u.email, "/address/undo"), "password": newPassword}
	s.do("", "POST", "/api/users/email/undo", undo).want(200)
	s.do("", "POST", "/api/users/email/confirm", move).want(400)
	s.signIn(object{"email": u.email, "password": newPassword})
}
