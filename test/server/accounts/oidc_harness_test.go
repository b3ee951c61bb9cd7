package accounts_test

import (
	"encoding/json"
	"html"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

type claims = fakeidp.Claims

const (
	operatorEmail    = "operator@example.org"
	operatorPassword = "correct-horse-battery"
)

// world is a server with the provider "acme".
type world struct {
	*testserver.Site
	t   *testing.T
	idp *fakeidp.Server
}

func newWorld(t *testing.T, changes ...func(*config.Config)) *world {
	t.Parallel()
	return &world{Site: testserver.Start(t, changes...), t: t, idp: fakeidp.Start(t)}
}

// run runs one part of a test on the shared server, after resetting the provider's settings.
func (w *world) run(name string, settings domain.OIDCProvider, part func(*world)) {
	w.t.Run(name, func(t *testing.T) {
		sub := &world{w.Site, t, w.idp}
		sub.configure(settings)
		part(sub)
	})
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) configure(p domain.OIDCProvider) {
	w.t.Helper()
	p.Name, p.Label, p.Issuer, p.ClientID = "acme", "Acme", w.idp.URL, fakeidp.ClientID
	_, err := w.Operator.PutOIDCProvider(w.t.Context(),
		client.NewOIDCProvider{OIDCProvider: p, ClientSecret: new(fakeidp.ClientSecret)})
	w.ok(err)
}

// person returns the claims of a user with a verified address, and further pairs of names and values.
func person(name string, more ...any) claims {
	c := claims{"sub": "id-" + name, "name": strings.ToUpper(name[:1]) + name[1:], "email": name + "@example.org",
		"email_verified": true}
	for pair := range slices.Chunk(more, 2) {
		c[pair[0].(string)] = pair[1]
	}
	return c
}

type browser struct {
	*widgetauth.Browser
	w *world
}

func (w *world) browser() browser { return browser{widgetauth.New(w.t, w.URL, "", ""), w} }

func (b browser) get(path string) widgetauth.Response { return b.Do("GET", path, "") }

// visitProvider follows a response to the provider, signs in there, and comes back.
func (b browser) visitProvider(from widgetauth.Response, as claims) widgetauth.Response {
	b.w.t.Helper()
	b.w.idp.SetUser(fakeidp.User{IDToken: as})
	return b.get(b.w.idp.Authorize(b.w.t, from.Header))
}

func (b browser) signIn(as claims) widgetauth.Response {
	b.w.t.Helper()
	return b.visitProvider(b.get("/oidc/acme/login?next=/account"), as)
}

// signedIn returns a new browser in which a provider's user has signed in.
func (w *world) signedIn(as claims) browser {
	w.t.Helper()
	b := w.browser()
	w.want(b.signIn(as), 200, "Your account")
	return b
}

func (b browser) enterPassword(page widgetauth.Response, email, password string) widgetauth.Response {
	b.w.t.Helper()
	return b.Submit(page, "/login", url.Values{"email": {email}, "password": {password}})
}

// member signs up with a password.
func (w *world) member(name string) browser {
	w.t.Helper()
	b := w.browser()
	b.Submit(b.get("/signup"), "/signup", url.Values{"email": {name + "@example.org"}, "password": {password}})
	return b
}

func (b browser) link(as claims) widgetauth.Response {
	b.w.t.Helper()
	const page = "/oidc/acme/link?next=/account"
	return b.visitProvider(b.Submit(b.get(page), page, url.Values{}), as)
}

func (b browser) unlink() widgetauth.Response {
	b.w.t.Helper()
	return b.Submit(b.get("/account"), "/account/identities/unlink", url.Values{})
}

// me returns the zero user if nobody is signed in.
func (b browser) me() (u api.User) {
	if r := b.get("/api/users/me"); r.Status == 200 {
		b.w.ok(json.Unmarshal([]byte(r.Body), &u))
	}
	return u
}

func (w *world) want(r widgetauth.Response, status int, text string) {
	w.t.Helper()
	if r.Status != status || !strings.Contains(html.UnescapeString(r.Body), text) {
		body := r.Body[max(0, strings.Index(r.Body, "<main")):]
		w.t.Fatalf("got %d, want %d with %q\n%.3000s", r.Status, status, text, body)
	}
}

func (b browser) wantSignedOut() {
	b.w.t.Helper()
	if u := b.me(); !u.ID.IsZero() {
		b.w.t.Fatalf("signed in as %+v", u)
	}
}

// wantRoles compares a user's server roles and their role in the space "game", such as "user moderator/member".
func (w *world) wantRoles(user domain.ID, want string) {
	w.t.Helper()
	services := w.Node.Services()
	u, err := services.Users.User(w.t.Context(), user)
	w.ok(err)
	spaces, err := services.Spaces.RolesOf(w.t.Context(), user)
	w.ok(err)
	if got := strings.Join(u.Roles.Names(), " ") + "/" + spaces["game"].SpaceRole(); got != want {
		w.t.Fatalf("roles %q, want %q", got, want)
	}
}
