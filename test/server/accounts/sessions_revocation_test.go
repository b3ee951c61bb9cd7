package accounts_test

import (
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestStoryNewPasswordRevokesPendingLinks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())

	for _, way := range []string{"change", "reset", "handover"} {
		u := s.MemberWithEmail("", way+"@example.org")
		move := s.RequestEmailChange(u, way+"@example.net")
		links := map[string]string{"reset": requestReset(s, u.Email), "handover": operatorResetToken(s, u.ID)}
		if way == "change" {
			changePassword(s, u.Token()).Want(200)
		} else {
			confirmReset(s, links[way], newPassword).Want(200)
		}

		s.Get(u.Token(), "/api/users/me").Want(401)
		assert.Equal(t, "the pending email change after a "+way, confirmEmailChange(s, move).Status, 400)
		for name, token := range links {
			assert.Equal(t, "the "+name+" link after a "+way, confirmReset(s, token, newPassword).Status, 400)
		}
	}

	for name, signOut := range map[string]func(testserver.Member) browser.Response{
		"all": func(u testserver.Member) browser.Response {
			return s.Do(u.Token(), "DELETE", "/api/users/me/sessions", "")
		},
		"others": func(u testserver.Member) browser.Response {
			return s.Do(u.Token(), "DELETE", "/api/users/me/sessions?others=true", "")
		},
		"forced": func(u testserver.Member) browser.Response {
			return s.Do(s.Operator.Token(), "DELETE", "/api/users/"+u.ID.String()+"/sessions", "")
		},
	} {
		u := s.MemberWithEmail("", name+"@example.org")
		move := s.RequestEmailChange(u, name+"@example.net")
		signOut(u).Want(204)
		assert.Equal(t, name+": the pending email change", confirmEmailChange(s, move).Status, 400)
	}

	// The owner's undo link outlives whatever the new holder of the account does, and revokes that holder's links.
	u := s.Verify(s.MemberWithEmail("", "owner@example.org"))
	moved := s.ChangeEmail(u, "second@example.net")
	changePassword(s, moved.Token()).Want(200)
	confirmReset(s, requestReset(s, moved.Email), testserver.Password).Want(200)
	move := s.RequestEmailChange(s.SignIn(credentials(moved.Email, testserver.Password)), "third@example.net")

	undo := map[string]any{"token": s.EmailedToken(u.Email, "/address/undo"), "password": newPassword}
	s.DoJSON("", "POST", "/api/users/email/undo", undo).Want(200)
	confirmEmailChange(s, move).Want(400)
	s.SignIn(credentials(u.Email, newPassword))
}
