package accounts_test

import (
	"testing"
	"time"

	"ticketing/test/testutil/testserver"
)

const reauthenticate = "/api/users/me/reauthenticate"

func TestReauthenticationByAPI(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	move := map[string]any{"email": "ann@example.net"}

	// A recent sign-in does not replace the password.
	s.DoJSON(ann.Token(), "POST", "/api/users/me/email", move).Want(400)
	s.DoJSON(ann.Token(), "POST", reauthenticate, map[string]any{}).Want(400)
	s.DoJSON(ann.Token(), "POST", reauthenticate, map[string]any{"password": newPassword}).Want(400)
	s.DoJSON(ann.Token(), "POST", reauthenticate, map[string]any{"code": "123456"}).Want(400)

	fresh := s.DoJSON(ann.Token(), "POST", reauthenticate, passwordProof).Want(200)
	wantCode(t, s.Get(ann.Token(), "/api/users/me").Want(401), "session_ended")
	s.DoJSON(fresh.Field("accessToken"), "POST", "/api/users/me/email", move).Want(202)

	s.Advance(16 * time.Minute)
	token := s.DoJSON("", "POST", "/api/token",
		map[string]any{"refreshToken": fresh.Field("refreshToken")}).Field("accessToken")
	s.DoJSON(token, "POST", "/api/users/me/email", move).Want(400)
	wantCode(t, s.Do(token, "DELETE", "/api/users/me/password", "").Want(401), "recent_password_required")
}

func TestSessionFromBeforeEnrollmentNeedsTheSecondFactor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	old := passwordSignIn(s, ann)
	key, codes := enrollPasskey(passwordSignIn(s, ann))

	wantCode(t, s.DoJSON(ann.Token(), "DELETE", "/api/users/me", passwordProof).Want(401), "second_factor_required")
	wantCode(t, s.DoJSON(ann.Token(), "POST", reauthenticate, passwordProof).Want(401), "second_factor_required")
	wantCode(t, changePassword(s, ann.Token()).Want(401), "second_factor_required")

	token := s.DoJSON(ann.Token(), "POST", reauthenticate, map[string]any{"code": codes[0]}).
		Want(200).Field("accessToken")
	s.DoJSON(token, "POST", reauthenticate, map[string]any{"code": codes[0]}).Want(400)
	s.DoJSON(token, "POST", reauthenticate, passwordProof).Want(200)

	old.Open("/account").Want(200, "began without your second factor").
		Open("/account/passkeys/add").Want(200, "Use your second factor").
		Submit("/login/confirm", "password", testserver.Password).Want(401, "uses two-factor authentication").
		Present(key).Want(200, "Create passkey")
}

func TestAppSessionCannotAddSignInMethods(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	u := s.SignIn(s.Assertion(app, "7", nil))
	s.DoJSON(u.Token(), "POST", reauthenticate, passwordProof).Want(403)
	s.Get(u.Token(), "/account/passkeys/add").Want(403)
	s.DoJSON(u.Token(), "POST", "/api/users/me/password", map[string]any{"new": newPassword}).Want(400)
}
