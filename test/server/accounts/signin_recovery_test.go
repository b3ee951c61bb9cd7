package accounts_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

// Someone who has signed up with another person's address must stay out after its owner has reset the password.
func TestRepeatedSignUpNeedsTheCurrentPassword(t *testing.T) {
	const email = "ann@example.org"
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	signsIn := func() bool { return strings.Contains(keyedSignUp(s, email).Body, "accessToken") }

	for _, attempt := range []string{"the sign-up", "its retry"} {
		if !signsIn() {
			t.Fatalf("%s returned no tokens", attempt)
		}
	}

	confirmReset(s, requestReset(s, email), newPassword).Want(200)
	if signsIn() {
		t.Error("the old password signed in after a reset")
	}
}

// A backup without keys contains the encrypted secret. The setup page must not decrypt it.
func TestSetupPageDoesNotShowTheStoredSecret(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	b := passwordSignIn(s, ann)
	e := enrollTOTP(s, ann)
	stored := must(s.Node.Services().Factors.Factors(s.Ctx, ann.ID)).TOTP
	b.Cookies["totp"] = base64.RawURLEncoding.EncodeToString(stored)
	if strings.Contains(b.Open("/account/totp").Want(200, "QR code").Body, e.secret) {
		t.Error("the page shows the active secret")
	}
}

func TestRescueLeavesAWayIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	b := passwordSignIn(s, ann)
	key, _ := enrollPasskey(b)

	b.Open("/account").Submit("/password/remove").Want(200, "Your password was removed")

	if _, err := s.Node.Rescue(s.Ctx, ann.Email, ""); domain.KindOf(err) != domain.Conflict {
		t.Fatalf("rescue without a password: %v", err)
	}

	passkeytest.NewBrowser(t, s.URL).Open("/login").Present(key).Want(200, signedInText)
	must(s.Node.Rescue(s.Ctx, ann.Email, newPassword))
	s.SignIn(credentials(ann.Email, newPassword))
}
