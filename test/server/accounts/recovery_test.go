package accounts_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/passkeytest"
)

// Someone who has signed up with another person's address must stay out after its owner has reset the password.
func TestRepeatedSignUpNeedsTheCurrentPassword(t *testing.T) {
	const email = "ann@example.org"
	s := newTOTPServer(t)
	signsIn := func() bool { return strings.Contains(s.keyedSignUp(email).Body, "accessToken") }
	for _, attempt := range []string{"the sign-up", "its retry"} {
		if !signsIn() {
			t.Fatalf("%s returned no tokens", attempt)
		}
	}
	s.do("", "POST", "/api/users/reset", object{"email": email}).want(202)
	s.do("", "POST", "/api/users/reset/confirm", object{"token": s.link(email, "/reset"), "password": newPassword}).
		want(200)
	if signsIn() {
		t.Error("the old password signed in after a reset")
	}
}

// A backup without keys contains the encrypted secret. The setup page must not decrypt it.
func TestSetupPageDoesNotShowTheStoredSecret(t *testing.T) {
	s := newTOTPServer(t)
	ann := s.signUp("ann@example.org")
	b := s.withPassword(ann)
	e := s.enroll(ann)
	stored := must(s.Node.Services().Factors.Factors(t.Context(), must(domain.ParseID(ann.id)))).TOTP
	b.Cookies["totp"] = base64.RawURLEncoding.EncodeToString(stored)
	if strings.Contains(b.Open("/account/totp").Want(200, "QR code").Body, e.secret) {
		t.Error("the page shows the active secret")
	}
}

func TestRescueLeavesAWayIn(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	b := s.withPassword(ann)
	key, _ := enrollPasskey(b)
	b.Open("/account").Submit("/password/remove").Want(200, "Your password was removed")

	if _, err := s.Node.Rescue(t.Context(), ann.email, ""); domain.KindOf(err) != domain.Conflict {
		t.Fatalf("rescue without a password: %v", err)
	}
	passkeytest.NewBrowser(t, s.URL).Open("/login").Present(key).Want(200, signedInText)
	must(s.Node.Rescue(t.Context(), ann.email, newPassword))
	s.signIn(object{"email": ann.email, "password": newPassword})
}
