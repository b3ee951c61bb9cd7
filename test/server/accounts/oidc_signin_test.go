package accounts_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/testserver"
)

func TestStorySignIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithIdentityProvider())
	none := domain.OIDCProvider{}

	runWithProvider(t, s, "identity is issuer plus subject", none, identifiesBySubject)
	runWithProvider(t, s, "unverified address", none, ignoresUnverifiedAddress)
	runWithProvider(t, s, "existing address", none, neverLinksByAddress)
	runWithProvider(t, s, "link and unlink", none, linksAndUnlinks)
	runWithProvider(t, s, "password reset", none, resetDropsSquattersIdentity)
	runWithProvider(t, s, "callback", none, bindsCallbackToBrowser)
	runWithProvider(t, s, "failures", none, explainsFailures)
	runWithProvider(t, s, "email domains", domain.OIDCProvider{EmailDomains: []string{"example.org"}}, limitsSignUp)
	runWithProvider(t, s, "step-up", none, stepsUpAtProvider)
	runWithProvider(t, s, "second factor", domain.OIDCProvider{TrustedAMR: []string{"hwk"}}, asksForSecondFactor)
	runWithProvider(t, s, "deletion and suspension", none, erasesIdentity)
	runWithProvider(t, s, "roles", domain.OIDCProvider{
		Roles: []domain.OIDCRoleMapping{
			{Group: "mods", Role: "moderator"},
			{Group: "admins", Role: "operator"},
			{Group: "mods", Space: "game", Role: "moderator"},
			{Group: "*", Space: "missing", Role: "member"},
		},
	}, mapsGroups)

	everyone := []domain.OIDCRoleMapping{{Group: "*", Role: "moderator"}}
	runWithProvider(t, s, "trusted address", domain.OIDCProvider{
		TrustEmail:   true,
		EmailDomains: []string{"example.org"},
		Roles:        everyone,
	}, usesTrustedAddressUnconfirmed)
	runWithProvider(t, s, "userinfo outage", domain.OIDCProvider{
		EmailDomains: []string{"example.org"},
		Roles:        everyone,
	}, signsInWithoutUserInfo)
	runWithProvider(t, s, "passwords off", domain.OIDCProvider{TrustEmail: true}, turnsPasswordsOff)
}

func identifiesBySubject(s *testserver.Site) {
	s.Browser().Get("/login").Want(200, `href="/oidc/acme/login?next=`)
	ada := currentUser(providerSession(s, claimsOf("ada")))
	if ada.Email != "ada@example.org" || !ada.Verified || ada.Name != "Ada" || ada.Handle == "" {
		s.T.Fatalf("%+v", ada)
	}

	s.IdP.RotateKey()
	if again := currentUser(providerSession(s, claimsOf("ada", "email", "new@example.org"))); again.ID != ada.ID {
		s.T.Errorf("another address gives another account: %+v", again)
	}

	other := s.For(s.T)
	other.IdP = fakeidp.Start(s.T)
	configureProvider(other, domain.OIDCProvider{})
	if u := currentUser(providerSession(other, claimsOf("ada", "email", "elsewhere@example.org"))); u.ID == ada.ID {
		s.T.Error("the same subject of another issuer gives the same account")
	}
}

func ignoresUnverifiedAddress(s *testserver.Site) {
	u := currentUser(providerSession(s,
		claimsOf("eve", "email", testserver.OperatorEmail, "email_verified", false, "name", "Administrator")))
	if u.Verified || !strings.HasSuffix(u.Email, ".invalid") || len(u.Roles) != 1 || u.Name != domain.PlainName(u.ID) {
		s.T.Errorf("%+v", u)
	}
}

func usesTrustedAddressUnconfirmed(s *testserver.Site) {
	u := currentUser(providerSession(s, claimsOf("tess", "email_verified", false)))
	if u.Email != "tess@example.org" || u.Verified {
		s.T.Errorf("%+v", u)
	}
	wantRoles(s, u.ID, "user/")
	b := s.Browser()
	signInWithProvider(s, b, claimsOf("mallory", "email", testserver.OperatorEmail, "email_verified", false)).
		Want(409, "Sign in to it first")
	wantSignedOut(s, b)
}

func signsInWithoutUserInfo(s *testserver.Site) {
	uma := currentUser(providerSession(s, claimsOf("uma")))
	s.IdP.Handle("/userinfo", fakeidp.JSON(503, nil))
	defer s.IdP.Handle("/userinfo", nil)

	again := currentUser(providerSession(s, fakeidp.Claims{"sub": "id-uma", "groups": []string{"any"}}))
	assert.Equal(s.T, "the account", again.ID, uma.ID)
	wantRoles(s, uma.ID, "user moderator/")
	signInWithProvider(s, s.Browser(), fakeidp.Claims{"sub": "id-new"}).Want(424, "Acme is not responding")
}

func neverLinksByAddress(s *testserver.Site) {
	bob := currentUser(signUpInBrowser(s, "bob"))
	b := s.Browser()
	page := signInWithProvider(s, b, claimsOf("bob")).Want(409, "Sign in to it first")
	wantSignedOut(s, b)

	page = enterPassword(b, page, bob.Email, testserver.Password).Want(200, "Link an account")
	page = visitProvider(s, b, b.Submit(page, "/oidc/acme/link?next=%2Faccount", url.Values{}), claimsOf("bob"))
	page.Want(200, "The account was linked.")
	if u := currentUser(providerSession(s, claimsOf("bob"))); u.ID != bob.ID {
		s.T.Errorf("signed in as %+v", u)
	}
}

func linksAndUnlinks(s *testserver.Site) {
	cy := signUpInBrowser(s, "cy")
	di := signUpInBrowser(s, "di")
	work := claimsOf("work")
	linkIdentity(s, cy, work).Want(200, "work@example.org")
	cy.Get("/api/users/me/export").Want(200, `"subject":"id-work"`)
	linkIdentity(s, di, work).Want(409, "already linked to another user")
	unlinkIdentity(cy).Want(200, "The account was unlinked.")
	linkIdentity(s, di, work).Want(200, "The account was linked.")
	if u := currentUser(providerSession(s, work)); u.ID != currentUser(di).ID {
		s.T.Errorf("signed in as %+v", u)
	}

	configureProvider(s, domain.OIDCProvider{Disabled: true})
	di.Submit(di.Get("/account"), "/account/password/remove", url.Values{}).Want(409, "your only way to sign in")
	configureProvider(s, domain.OIDCProvider{})
	unlinkIdentity(providerSession(s, claimsOf("only"))).Want(409, "your only way to sign in")

	// A link that one user has started must not end in the session of the next.
	const page = "/oidc/acme/link?next=/account"
	started := cy.Submit(cy.Get(page), page, url.Values{})
	cy.Submit(cy.Get("/account"), "/logout", url.Values{})
	enterPassword(cy, cy.Get("/login"), "di@example.org", testserver.Password)
	visitProvider(s, cy, started, claimsOf("late")).Want(400, "has expired")
}

func resetDropsSquattersIdentity(s *testserver.Site) {
	squatter := signUpInBrowser(s, "victim")
	id := currentUser(squatter).ID
	linkIdentity(s, squatter, claimsOf("squatter")).Want(200, "linked")
	must(0, resetByEmail(s, id))

	b := s.Browser()
	signInWithProvider(s, b, claimsOf("squatter"))
	if currentUser(b).ID == id {
		s.T.Error("the identity outlives the reset of an unverified account")
	}
}

func bindsCallbackToBrowser(s *testserver.Site) {
	b := s.Browser()
	other := s.Browser()
	s.IdP.SetUser(fakeidp.User{IDToken: claimsOf("flo")})
	callback := s.IdP.Authorize(s.T, b.Get("/oidc/acme/login?next=https://elsewhere.example/").Header)
	other.Get(callback).Want(400, "started in another browser")
	other.Get("/oidc/acme/login")
	other.Get(callback).Want(400, "started in another browser")
	wantSignedOut(s, other)

	b.Get(strings.Replace(callback, "state=", "state=x", 1)).Want(400, "has expired")
	b.Get(callback).Want(200, "Flo") // at the dashboard, not elsewhere
	b.Get(callback).Want(400, "has expired")
	b.Get("/oidc/nobody/login").Want(404, "does not exist")
}

func explainsFailures(s *testserver.Site) {
	b := s.Browser()
	callback := s.IdP.Authorize(s.T, b.Get("/oidc/acme/login").Header)
	b.Get(callback+"&error=access_denied&error_description=Call+this+number").Want(403, "with Acme was canceled")
	signInWithProvider(s, b, claimsOf("gus", "nonce", "another")).
		Want(424, "The response from Acme could not be verified")
	s.IdP.Handle("/token", fakeidp.JSON(401, fakeidp.Claims{"error": "invalid_client"}))
	signInWithProvider(s, b, claimsOf("gus")).Want(424, "Acme returned an error")
	s.IdP.Handle("/token", nil)
	wantSignedOut(s, b)

	s.IdP.Handle("/.well-known/openid-configuration", func(http.ResponseWriter, *http.Request) {
		panic(http.ErrAbortHandler)
	})
	defer s.IdP.Handle("/.well-known/openid-configuration", nil)
	page := b.Get("/oidc/acme/login?next=/account").Want(424, "Acme is not responding")
	enterPassword(b, page, testserver.OperatorEmail, testserver.OperatorPassword).Want(200, "Your account")
}

func limitsSignUp(s *testserver.Site) {
	const refusal = "you need a verified email address at example.org"
	signInWithProvider(s, s.Browser(), claimsOf("hal", "email", "hal@example.com")).Want(403, refusal)
	signInWithProvider(s, s.Browser(), claimsOf("hal", "email_verified", false)).Want(403, refusal)
	hal := currentUser(providerSession(s, claimsOf("hal")))
	configureProvider(s, domain.OIDCProvider{DisableSignUp: true})
	signInWithProvider(s, s.Browser(), claimsOf("ivy")).Want(403, "No account on this site is linked")
	providerSession(s, claimsOf("hal"))

	must(s.Node.Services().Users.SetDisabled(s.Ctx,
		domain.SetDisabled{By: domain.Principal{Roles: domain.RoleOperator}, User: hal.ID, Disabled: true}))
	signInWithProvider(s, s.Browser(), claimsOf("hal")).Want(403, "has been disabled")
}

func stepsUpAtProvider(s *testserver.Site) {
	const sensitive, again = "/oidc/acme/link", "/oidc/acme/reauthenticate?next=/oidc/acme/link"
	earlier := claimsOf("jo", "auth_time", s.Now().Add(-time.Hour).Unix())
	b := providerSession(s, earlier)
	b.Get(sensitive).Want(200, `href="/oidc/acme/reauthenticate?next=`)

	kept := unlinkIdentity(b).Want(401, `name="kept"`)
	input := url.Values{}
	b.Submit(kept, "/login/resume", input).Want(200, "Confirm your identity")
	visitProvider(s, b, b.Get(again), earlier).Want(403, "did not confirm that you signed in again")
	visitProvider(s, b, b.Get(again), claimsOf("ada")).Want(403, "is not linked to your account")
	b.Get(sensitive).Want(200, "Confirm your identity")

	visitProvider(s, b, b.Get(again), claimsOf("jo")).Want(200, "Link an account")
	b.Submit(kept, "/login/resume", input).Want(409, "your only way to sign in") // the form has reached its route
}

func asksForSecondFactor(s *testserver.Site) {
	b := providerSession(s, claimsOf("kim"))
	secret := postWithCookies(b, "/api/users/me/totp", map[string]any{}).Want(200).Field("secret")
	code := must(totp.GenerateCode(secret, s.Now()))
	postWithCookies(b, "/api/users/me/totp/confirm", map[string]any{"code": code}).Want(200)

	b = s.Browser()
	signInWithProvider(s, b, claimsOf("kim", "amr", []string{"pwd", "otp"})).Want(200, "Two-factor authentication")
	wantSignedOut(s, b)
	b = providerSession(s, claimsOf("kim", "amr", []string{"hwk"}))

	configureProvider(s, domain.OIDCProvider{Type: "google"})
	visitProvider(s, b, b.Get("/oidc/acme/reauthenticate"), claimsOf("kim")).Want(403, "Use your second factor")
}

func erasesIdentity(s *testserver.Site) {
	services := s.Node.Services()
	remove := func(b *browser.Browser) {
		b.Submit(b.Get("/account"), "/account/remove", url.Values{}).Want(200, "was deleted")
	}

	b := providerSession(s, claimsOf("lee"))
	first := currentUser(b)
	remove(b)
	if left, err := services.Identities.Identities(s.Ctx, first.ID); err != nil || len(left.Identities) > 0 {
		s.T.Errorf("after the deletion: %+v, %v", left, err)
	}

	b = providerSession(s, claimsOf("lee"))
	second := currentUser(b)
	if second.ID == first.ID {
		s.T.Fatal("the deleted account is back")
	}

	must(services.Users.Suspend(s.Ctx, domain.Suspend{
		By:     domain.Principal{Roles: domain.RoleOperator},
		User:   second.ID,
		Until:  s.Now().Add(time.Hour),
		Reason: "Spam.",
	}))
	remove(b)
	signInWithProvider(s, s.Browser(), claimsOf("lee", "email", "fresh@example.org")).Want(200, "You are banned")
}

func mapsGroups(s *testserver.Site) {
	services := s.Node.Services()
	operator := domain.Principal{Roles: domain.RoleOperator}
	s.CreateSpace("game")
	in := func(groups ...string) fakeidp.Claims { return claimsOf("max", "groups", groups) }
	b := providerSession(s, in("mods", "admins"))
	id := currentUser(b).ID
	wantRoles(s, id, "user moderator operator/moderator")

	b.Get("/people/"+id.String()).Want(200, "Acme")
	b.Get("/spaces/game/members").Want(200, "through acme")

	s.IdP.Handle("/userinfo", fakeidp.JSON(500, nil))
	providerSession(s, claimsOf("max"))
	s.IdP.Handle("/userinfo", nil)
	wantRoles(s, id, "user moderator operator/moderator") // the groups are unknown

	providerSession(s, claimsOf("max"))
	wantRoles(s, id, "user/")
	b.Get("/people").Want(403)

	must(services.Users.SetRoles(s.Ctx, domain.SetRoles{By: operator, User: id, Roles: domain.RoleModerator}))
	must(services.Spaces.SetMembership(s.Ctx,
		domain.SetMembership{By: operator, Space: "game", User: id, Roles: domain.RoleUser}))
	providerSession(s, in("mods", "admins"))
	wantRoles(s, id, "user moderator operator/moderator")

	providerSession(s, claimsOf("max"))
	wantRoles(s, id, "user moderator/member") // as granted by hand

	ned := signUpInBrowser(s, "ned")
	linkIdentity(s, ned, claimsOf("ned", "groups", []string{"mods"}))
	wantRoles(s, currentUser(ned).ID, "user moderator/moderator")

	unlinkIdentity(ned)
	wantRoles(s, currentUser(ned).ID, "user/")
}

func turnsPasswordsOff(s *testserver.Site) {
	signUpInBrowser(s, "old")
	signUpInBrowser(s, "pat")
	must(s.Operator.ChangeOIDCSettings(s.Ctx, api.OIDCSettingsChange{PasswordSignIn: new(false)}))
	b := s.Browser()
	for _, path := range []string{"/login", "/signup"} {
		b.Get(path).Want(200, "Acme").Lacks(`type="password"`)
	}

	c := s.Client("", "")
	assert.Equal(s.T, "signing up",
		testserver.StatusOf(c.SignUp(s.Ctx, "new2@example.org", testserver.Password, "New")), 403)
	err := c.SignIn(s.Ctx, "old@example.org", testserver.Password)
	assert.Contains(s.T, "the error of the token endpoint", fmt.Sprint(err), "Only operators")

	enterPassword(b, b.Get("/login?local=1"), "old@example.org", testserver.Password).Want(401, "Only operators")
	enterPassword(b, b.Get("/login?local=1"), testserver.OperatorEmail, testserver.OperatorPassword).Want(200)

	b = s.Browser()
	unverified := signInWithProvider(s, b, claimsOf("old", "email_verified", false))
	enterPassword(b, unverified, "old@example.org", testserver.Password).Want(401, "Only operators")

	// A verified address lets the owner of an older account use its password once more, to link it.
	b = s.Browser()
	page := signInWithProvider(s, b, claimsOf("old"))
	enterPassword(b, page, "pat@example.org", testserver.Password).Want(401, "Only operators")
	enterPassword(b, page, "old@example.org", testserver.Password).Want(200, "Link an account")
	linkIdentity(s, b, claimsOf("old"))
	unlinkIdentity(b).Want(409, "your only way to sign in")
}
