package accounts_test

import (
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

// providerTokenLife is shorter than that of this server's access tokens.
const providerTokenLife = 5 * time.Minute

var moderatorGroup = domain.OIDCProvider{Roles: []domain.OIDCRoleMapping{{Group: "mods", Role: "moderator"}}}

func startWithRefreshTokens(t *testing.T, p domain.OIDCProvider, options ...testserver.Option) *testserver.Site {
	s := testserver.Start(t, append(options, testserver.WithIdentityProvider())...)
	s.IdP.IssueRefreshTokens(providerTokenLife)
	configureProvider(s, p)
	return s
}

// startCompanyForum returns a private forum that its provider's users can join.
func startCompanyForum(t *testing.T, options ...testserver.Option) *testserver.Site {
	s := startWithRefreshTokens(t, domain.OIDCProvider{}, options...)
	setPrivate(s, true)
	setSignUpMode(s, domain.SignUpsOpen)
	return s
}

func wantSignedIn(s *testserver.Site, b *browser.Browser) {
	s.T.Helper()
	if currentUser(b).ID.IsZero() {
		s.T.Fatal("signed out")
	}
}

// staysSignedIn uses a session for a while, often enough that it does not become idle.
func staysSignedIn(s *testserver.Site, b *browser.Browser, d time.Duration) {
	s.T.Helper()
	for ; d > 0; d -= domain.SessionIdle / 2 {
		s.Advance(min(d, domain.SessionIdle/2))
		wantSignedIn(s, b)
	}
}

func TestProviderIsAskedAgainAboutModerator(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t, moderatorGroup)
	mia := claimsOf("mia", "groups", []string{"mods"})
	laptop, phone := providerSession(s, mia), providerSession(s, mia)

	for round := range 3 { // each check replaces the refresh token
		s.Advance(providerTokenLife + time.Second)
		var requests sync.WaitGroup
		for _, b := range []*browser.Browser{laptop, phone} {
			requests.Go(func() { b.Get("/api/tickets/counts") })
		}
		requests.Wait()
		assert.Equal(t, "the refreshes", s.IdP.Refreshes(), round+1)
	}
	laptop.Get("/api/tickets/counts").Want(200)

	s.IdP.Disable("id-mia")
	s.Advance(providerTokenLife + time.Second)
	laptop.Get("/api/tickets/counts").Want(401)
	wantSignedOut(s, phone)

	providerSession(s, mia).Get("/api/tickets/counts").Want(200) // it was an ordinary expiry
}

func TestRefreshUpdatesMappedRoles(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t, moderatorGroup)
	b := providerSession(s, claimsOf("mia", "groups", []string{"mods"}))
	s.IdP.SetUser(fakeidp.User{IDToken: claimsOf("mia", "groups", []string{"staff"})})

	s.Advance(providerTokenLife + time.Second)
	wantRoles(s, currentUser(b).ID, "user/")
	b.Get("/api/tickets/counts").Want(403)
}

func TestProviderIsAskedAtLeastHourly(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	s.IdP.IssueRefreshTokens(30 * 24 * time.Hour)
	b := providerSession(s, claimsOf("ann"))
	s.IdP.Disable("id-ann")

	s.Advance(59 * time.Minute)
	wantSignedIn(s, b)
	s.Advance(2 * time.Minute)
	wantSignedOut(s, b)
}

func TestFailedCheckSignsNobodyOut(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	b := providerSession(s, claimsOf("ann"))
	for _, failure := range []http.HandlerFunc{
		fakeidp.JSON(503, nil),
		fakeidp.JSON(429, fakeidp.Claims{"error": "slow_down"}),
		fakeidp.JSON(401, fakeidp.Claims{"error": "invalid_client"}),
		fakeidp.JSON(400, fakeidp.Claims{"error": "unauthorized_client"}),
		fakeidp.JSON(200, "not a token"),
	} {
		s.IdP.Handle("/token", failure)
		staysSignedIn(s, b, domain.ConfirmationLife+time.Hour)
	}

	s.IdP.Handle("/token", nil)
	s.IdP.Disable("id-ann")
	s.Advance(2 * time.Minute)
	wantSignedOut(s, b)
}

func TestSessionWithoutRefreshTokenLastsADay(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	s.IdP.IssueRefreshTokens(0)
	b := providerSession(s, claimsOf("ann"))

	staysSignedIn(s, b, domain.ConfirmationLife-time.Hour)
	s.Advance(2 * time.Hour)
	wantSignedOut(s, b)
}

func TestConsentIsRequestedOnlyForMissingRefreshToken(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	metadata := s.IdP.Metadata(s.IdP.URL)
	metadata["scopes_supported"] = []string{"openid", "offline_access"}
	s.IdP.Handle("/.well-known/openid-configuration", fakeidp.JSON(200, metadata))
	target := func(r browser.Response) string { return r.Location() + r.Header.Get("Refresh") }

	s.IdP.IssueRefreshTokens(0)
	b := s.Browser()
	again := signInWithProvider(s, b, claimsOf("ann"))
	assert.Contains(t, "the second visit", target(again), "prompt=consent", "offline_access")
	s.IdP.IssueRefreshTokens(providerTokenLife)
	visitProvider(s, b, again, claimsOf("ann")).Want(200, "Your account")

	s.IdP.IssueRefreshTokens(0)
	providerSession(s, claimsOf("ann")) // her first token is still stored

	b = s.Browser()
	again = signInWithProvider(s, b, claimsOf("bob"))
	declined := strings.Replace(s.IdP.Authorize(t, again.Header), "code=", "error=access_denied&x=", 1)
	again = b.Get(declined)
	assert.Lacks(t, "the third visit", target(again), "prompt=consent", "offline_access")
	visitProvider(s, b, again, claimsOf("bob")).Want(200, "Your account")
}

func TestMemberOfOpenForumIsNotChecked(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t, moderatorGroup)
	b := providerSession(s, claimsOf("ann", "groups", []string{"staff"}))
	s.IdP.Disable("id-ann")

	staysSignedIn(s, b, 3*24*time.Hour)
	assert.Equal(t, "the refreshes", s.IdP.Refreshes(), 0)

	s.RenewSessions()
	setSignUpMode(s, domain.SignUpsClosed) // from now on, the provider decides
	wantSignedOut(s, b)
}

func TestEmailIsNoWayAroundProvider(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t, domain.OIDCProvider{}, testserver.WithEmail())
	ann := currentUser(providerSession(s, claimsOf("ann")))
	requestReset := func() { s.DoJSON("", "POST", "/api/users/reset", map[string]any{"email": ann.Email}).WantSuccess() }
	confirm := func(token string) browser.Response {
		return s.DoJSON("", "POST", "/api/users/reset/confirm",
			map[string]any{"token": token, "password": testserver.Password})
	}

	requestReset()
	confirm(s.EmailedToken(ann.Email, "/reset")).WantSuccess()
	requestReset()
	earlierLink := s.EmailedToken(ann.Email, "/reset")

	setSignUpMode(s, domain.SignUpsClosed)
	confirm(earlierLink).Want(403)
	s.IdP.Disable("id-ann")
	s.Advance(domain.ConfirmationLife + time.Hour)
	s.DoJSON("", "POST", "/api/token", credentials(ann.Email, testserver.Password)).
		Want(403, string(domain.CodeProviderRequired), "Sign in with Acme")
	b := s.Browser()
	b.Submit(b.Get("/login"), "/login", url.Values{"email": {ann.Email}, "password": {testserver.Password}}).
		Want(403, "Sign in with Acme", "/oidc/acme/login")
	requestReset()
	awaitEmail(s, ann.Email, "uses single sign-on")

	s.RenewSessions()
	configureProvider(s, domain.OIDCProvider{Disabled: true})
	s.SignIn(credentials(ann.Email, testserver.Password))
}

func TestPasskeyIsNoWayAroundProvider(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	b := providerSession(s, claimsOf("ann"))
	unlinkIdentity(b).Want(409)

	device := passkeytest.NewBrowser(t, s.URL)
	for _, cookie := range b.Client.Jar.Cookies(must(url.Parse(s.URL))) {
		device.Cookies[cookie.Name] = cookie.Value
	}
	passkey, _ := enrollPasskey(device)
	signIn := func() *passkeytest.Browser { return passkeytest.NewBrowser(t, s.URL).Open("/login").Present(passkey) }
	signIn().Open("/api/topics").Want(200, "")

	s.IdP.Disable("id-ann")
	s.Advance(providerTokenLife + time.Second)
	signIn().Want(403, "Sign in with Acme")
	device.Open("/api/topics").Want(401, "")
}

func TestLastOperatorIsNotLockedOut(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t,
		domain.OIDCProvider{Roles: []domain.OIDCRoleMapping{{Group: "admins", Role: "operator"}}})
	first := providerSession(s, claimsOf("olga", "groups", []string{"admins"}))
	second := providerSession(s, claimsOf("otto", "groups", []string{"admins"}))
	postWithCookies(first, "/api/users/"+s.Owner().ID.String()+"/roles", map[string]any{"roles": []string{"user"}}).
		Want(200)

	s.IdP.Disable("id-olga")
	s.IdP.Disable("id-otto")
	s.Advance(providerTokenLife + time.Second)
	wantSignedOut(s, first)
	second.Get("/api/oidc").Want(200)
}

func TestBackChannelLogout(t *testing.T) {
	t.Parallel()
	s := startWithRefreshTokens(t, domain.OIDCProvider{})
	logOut := func(token string) browser.Response {
		return s.Do("", "POST", "/oidc/acme/logout", url.Values{"logout_token": {token}}.Encode())
	}
	laptop := providerSession(s, claimsOf("ann", "sid", "one"))
	phone := providerSession(s, claimsOf("ann", "sid", "two"))
	bob := providerSession(s, claimsOf("bob", "sid", "three"))

	for name, claims := range map[string]fakeidp.Claims{
		"another client": {"sub": "id-ann", "aud": "shop"},
		"another issuer": {"sub": "id-ann", "iss": "https://other.example"},
		"an ID token":    {"sub": "id-ann", "events": nil},
		"a nonce":        {"sub": "id-ann", "nonce": "n"},
		"expired":        {"sub": "id-ann", "exp": 1},
		"nobody":         {},
	} {
		assert.Equal(t, name, logOut(s.IdP.LogoutToken(claims)).Status, 400)
	}
	logOut(fakeidp.Start(t).LogoutToken(fakeidp.Claims{"sub": "id-ann", "iss": s.IdP.URL})).Want(400)
	logOut("").Want(400)
	wantSignedIn(s, laptop)

	logOut(s.IdP.LogoutToken(fakeidp.Claims{"sid": "one"})).Want(200)
	wantSignedOut(s, laptop)
	wantSignedIn(s, phone)

	everywhere := s.IdP.LogoutToken(fakeidp.Claims{"sub": "id-ann"})
	assert.Contains(t, "Cache-Control", logOut(everywhere).Want(200).Header.Get("Cache-Control"), "no-store")
	wantSignedOut(s, phone)
	wantSignedIn(s, bob)

	s.Advance(10 * time.Minute)
	later := providerSession(s, claimsOf("ann", "sid", "four"))
	logOut(everywhere).Want(200)
	wantSignedIn(s, later)
	logOut(s.IdP.LogoutToken(fakeidp.Claims{"sub": "id-unknown"})).Want(200)
}

func TestProviderSecretsStayInTheServer(t *testing.T) {
	t.Parallel()
	s := startCompanyForum(t)
	b := providerSession(s, claimsOf("ann"))
	s.Advance(providerTokenLife + time.Second)
	ann := currentUser(b).ID.String()
	assert.Equal(t, "the refreshes", s.IdP.Refreshes(), 1)

	secrets := []string{fakeidp.RefreshTokenPrefix, fakeidp.ClientSecret}
	for _, path := range []string{"/account", "/api/users/me/export", "/api/users/me/identities"} {
		b.Get(path).Want(200).Lacks(secrets...)
	}
	for _, path := range []string{"/api/export", "/api/audit", "/api/oidc", "/admin/sso/edit?name=acme",
		"/people/" + ann} {
		s.Get(s.Operator.Token(), path).Want(200).Lacks(secrets...)
	}
	s.WantNotInBackup(secrets...)
}
