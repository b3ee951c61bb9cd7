package accounts_test

import (
	"testing"
	"time"
)

const reauthenticate = "/api/users/me/reauthenticate"

func TestReauthenticationByAPI(t *testing.T) {
	s := newTOTPServer(t)
	ann := s.signUp("ann@example.org")
	move := object{"email": "ann@example.net"}
	s.do(ann.token, "POST", "/api/users/me/email", move).want(400) // a recent sign-in does not replace the password
	s.do(ann.token, "POST", reauthenticate, object{}).want(400)
	s.do(ann.token, "POST", reauthenticate, object{"password": newPassword}).want(400)
	s.do(ann.token, "POST", reauthenticate, object{"code": "123456"}).want(400)

	fresh := s.do(ann.token, "POST", reauthenticate, object{"password": password}).want(200)
	s.do(ann.token, "GET", "/api/users/me", nil).wantCode(401, "session_ended")
	s.do(fresh.Field("accessToken"), "POST", "/api/users/me/email", move).want(202)

	s.advance(16 * time.Minute)
	token := s.do("", "POST", "/api/token", object{"refreshToken": fresh.Field("refreshToken")}).Field("accessToken")
	s.do(token, "POST", "/api/users/me/email", move).want(400)
	s.do(token, "DELETE", "/api/users/me/password", nil).wantCode(401, "recent_password_required")
}

func TestSessionFromBeforeEnrollmentNeedsTheSecondFactor(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	old := s.withPassword(ann)
	key, codes := enrollPasskey(s.withPassword(ann))

	proof := object{"password": password}
	s.do(ann.token, "DELETE", "/api/users/me", proof).wantCode(401, "second_factor_required")
	s.do(ann.token, "POST", reauthenticate, proof).wantCode(401, "second_factor_required")
	s.do(ann.token, "POST", "/api/users/me/password", object{"current": password, "new": newPassword}).
		wantCode(401, "second_factor_required")
	token := s.do(ann.token, "POST", reauthenticate, object{"code": codes[0]}).want(200).Field("accessToken")
	s.do(token, "POST", reauthenticate, object{"code": codes[0]}).want(400)
	s.do(token, "POST", reauthenticate, proof).want(200)

	old.Open("/account").Want(200, "began without your second factor").
		Open("/account/passkeys/add").Want(200, "Use your second factor").
		Submit("/login/confirm", "password", password).Want(401, "uses two-factor authentication").
		Present(key).Want(200, "Create passkey")
}

func TestAppSessionCannotAddSignInMethods(t *testing.T) {
	s := newServer(t)
	u := s.signIn(s.assertion("7", nil))
	s.do(u.token, "POST", reauthenticate, object{"password": password}).want(403)
	s.do(u.token, "GET", "/account/passkeys/add", nil).want(403)
	s.do(u.token, "POST", "/api/users/me/password", object{"new": newPassword}).want(400)
}
