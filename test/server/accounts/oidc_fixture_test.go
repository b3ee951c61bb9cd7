package accounts_test

import (
	"crypto/sha256"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/testserver"
)

// runWithProvider runs a subtest on a shared server, after replacing the provider's settings.
func runWithProvider(t *testing.T, s *testserver.Site, name string, p domain.OIDCProvider, run func(*testserver.Site)) {
	t.Run(name, func(t *testing.T) {
		s := s.For(t)
		configureProvider(s, p)
		run(s)
	})
}

// configureProvider registers the site's identity provider under the name "acme".
func configureProvider(s *testserver.Site, p domain.OIDCProvider) {
	s.T.Helper()
	p.Name = "acme"
	p.Label = "Acme"
	p.Issuer = s.IdP.URL
	p.ClientID = fakeidp.ClientID
	must(s.Operator.PutOIDCProvider(s.Ctx,
		client.NewOIDCProvider{OIDCProvider: p, ClientSecret: new(fakeidp.ClientSecret)}))
}

// claimsOf returns the claims of a user with a verified address, and further pairs of names and values.
func claimsOf(name string, more ...any) fakeidp.Claims {
	c := fakeidp.Claims{
		"sub":            "id-" + name,
		"name":           strings.ToUpper(name[:1]) + name[1:],
		"email":          name + "@example.org",
		"email_verified": true,
	}
	for pair := range slices.Chunk(more, 2) {
		c[pair[0].(string)] = pair[1]
	}
	return c
}

// visitProvider follows a response to the provider, signs in there, and comes back.
func visitProvider(s *testserver.Site, b *browser.Browser, from browser.Response, as fakeidp.Claims) browser.Response {
	s.T.Helper()
	s.IdP.SetUser(fakeidp.User{IDToken: as})
	return b.Get(s.IdP.Authorize(s.T, from.Header))
}

func signInWithProvider(s *testserver.Site, b *browser.Browser, as fakeidp.Claims) browser.Response {
	s.T.Helper()
	return visitProvider(s, b, b.Get("/oidc/acme/login?next=/account"), as)
}

// providerSession returns a new browser in which a provider's user has signed in.
func providerSession(s *testserver.Site, as fakeidp.Claims) *browser.Browser {
	s.T.Helper()
	b := s.Browser()
	signInWithProvider(s, b, as).Want(200, "Your account")
	return b
}

// signUpInBrowser returns a new browser that has submitted the sign-up form.
func signUpInBrowser(s *testserver.Site, name string) *browser.Browser {
	s.T.Helper()
	b := s.Browser()
	b.Submit(b.Get("/signup"), "/signup",
		url.Values{"email": {name + "@example.org"}, "password": {testserver.Password}})
	return b
}

func linkIdentity(s *testserver.Site, b *browser.Browser, as fakeidp.Claims) browser.Response {
	s.T.Helper()
	const page = "/oidc/acme/link?next=/account"
	return visitProvider(s, b, b.Submit(b.Get(page), page, url.Values{}), as)
}

func unlinkIdentity(b *browser.Browser) browser.Response {
	return b.Submit(b.Get("/account"), "/account/identities/unlink", url.Values{})
}

// currentUser returns the zero user if nobody is signed in.
func currentUser(b *browser.Browser) (u api.User) {
	if r := b.Get("/api/users/me"); r.Status == 200 {
		r.Decode(&u)
	}
	return u
}

func wantSignedOut(s *testserver.Site, b *browser.Browser) {
	s.T.Helper()
	if u := currentUser(b); !u.ID.IsZero() {
		s.T.Fatalf("signed in as %+v", u)
	}
}

// wantRoles compares a user's server roles and their role in the space "game", such as "user moderator/member".
func wantRoles(s *testserver.Site, user domain.ID, want string) {
	s.T.Helper()
	services := s.Node.Services()
	u := must(services.Users.User(s.Ctx, user))
	spaces := must(services.Spaces.RolesOf(s.Ctx, user))
	if got := strings.Join(u.Roles.Names(), " ") + "/" + spaces["game"].SpaceRole(); got != want {
		s.T.Fatalf("roles %q, want %q", got, want)
	}
}

func resetByEmail(s *testserver.Site, user domain.ID) error {
	token := sha256.Sum256([]byte("mailed token"))
	users := s.Node.Services().Users
	must(users.StartProof(s.Ctx, domain.StartProof{User: user, Kind: domain.ProveReset, Token: token[:]}))
	_, err := users.ResetPassword(s.Ctx, domain.ResetPassword{User: user, Token: token[:], PasswordHash: "new"})
	return err
}

// postWithCookies calls the API in a browser's session.
func postWithCookies(b *browser.Browser, path string, body map[string]any) browser.Response {
	token := b.Get("/api/csrf").Field("csrfToken")
	return b.Do("POST", path, testserver.JSON(body), "Content-Type", "application/json", "X-CSRF-Token", token)
}
