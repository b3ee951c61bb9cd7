package accounts_test

import (
	"net/url"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestProviderIsNotBypassed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithIdentityProvider())
	runWithProvider(t, s, "wildcard group", domain.OIDCProvider{
		EmailDomains: []string{"example.org"},
		Roles:        []domain.OIDCRoleMapping{{Group: "*", Role: "moderator"}, {Group: "admins", Role: "operator"}},
	}, limitsWildcardToDomains)
	runWithProvider(t, s, "reset by email", domain.OIDCProvider{
		Roles: []domain.OIDCRoleMapping{{Group: "mods", Role: "moderator"}},
	}, refusesFirstPasswordForStaff)
	runWithProvider(t, s, "pending sign-in", domain.OIDCProvider{}, endsPendingSignInWithIdentity)
}

// Anyone can sign up with a password and link an identity, which skips the check of email domains at sign-up.
func limitsWildcardToDomains(s *testserver.Site) {
	wantRoles(s, currentUser(providerSession(s, claimsOf("ann"))).ID, "user moderator/")
	outsider := signUpInBrowser(s, "out")
	linkIdentity(s, outsider, claimsOf("out", "email", "out@example.com")).Want(200, "linked")
	wantRoles(s, currentUser(outsider).ID, "user/")
	providerSession(s, claimsOf("out", "email", "out@example.com", "groups", []string{"admins"}))
	wantRoles(s, currentUser(outsider).ID, "user operator/")
}

func refusesFirstPasswordForStaff(s *testserver.Site) {
	must(0, resetByEmail(s, currentUser(providerSession(s, claimsOf("bo"))).ID))
	mod := currentUser(providerSession(s, claimsOf("mod", "groups", []string{"mods"})))
	if err := resetByEmail(s, mod.ID); domain.KindOf(err) != domain.Conflict {
		s.T.Errorf("a moderator's mailbox replaced the provider: %v", err)
	}
	must(s.Node.Rescue(s.Ctx, mod.Email, testserver.Password)) // uses an operator's link
}

// An intruder passes the first step with a linked identity, and waits while the owner recovers the account.
func endsPendingSignInWithIdentity(s *testserver.Site) {
	b := signUpInBrowser(s, "cy")
	id := currentUser(b).ID
	linkIdentity(s, b, claimsOf("intruder")).Want(200, "linked")
	secret := postWithCookies(b, "/api/users/me/totp", passwordProof).Want(200).Field("secret")
	code := func(ahead time.Duration) string {
		return must(totp.GenerateCode(secret, s.Now().Add(ahead)))
	}
	postWithCookies(b, "/api/users/me/totp/confirm", map[string]any{"code": code(0)}).Want(200)

	b = s.Browser()
	page := signInWithProvider(s, b, claimsOf("intruder")).Want(200, "Two-factor authentication")
	must(0, resetByEmail(s, id))
	b.Submit(page, "/login/verify", url.Values{"code": {code(30 * time.Second)}})
	wantSignedOut(s, b)
}
