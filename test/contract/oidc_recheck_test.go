package contract

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	httpbrowser "ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// An employee has one browser for the server, and one for oidc-provider.
type employee struct{ forum, provider *httpbrowser.Browser }

func signInEmployee(t *testing.T, s *testserver.Site, issuer, name string) employee {
	t.Helper()
	e := employee{s.Browser(), httpbrowser.New(t, issuer, "", "")}
	at := func(r httpbrowser.Response) httpbrowser.Response {
		address := r.Location() + strings.TrimPrefix(r.Header.Get("Refresh"), "0; url=")
		return e.provider.Get(strings.TrimPrefix(address, issuer))
	}
	submit := func(page httpbrowser.Response, fields url.Values) httpbrowser.Response {
		action := strings.TrimPrefix(page.Link("/interaction/"), issuer)
		return at(e.provider.Do("POST", action, fields.Encode(), "Content-Type", "application/x-www-form-urlencoded"))
	}

	login := at(e.forum.Get("/oidc/acme/login?next=/account")).Want(200)
	consent := submit(login, url.Values{"prompt": {"login"}, "login": {name}, "password": {"any"}}).Want(200)
	accept := func(consent httpbrowser.Response) httpbrowser.Response {
		back := submit(consent, url.Values{"prompt": {"consent"}})
		return e.forum.Get(strings.TrimPrefix(back.Location(), s.URL))
	}

	// By default, the provider issues a refresh token only if the client demands the user's consent.
	accept(at(accept(consent)).Want(200, "offline access")).Want(200, "Your account")
	return e
}

func TestRealProviderIsAskedAgain(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	issuer := startOIDCProvider(t, s.URL+"/oidc/acme/callback")
	configure := func(secret string) {
		testserver.Must(s.Operator.PutOIDCProvider(s.Ctx, api.NewOIDCProvider{
			OIDCProvider: domain.OIDCProvider{Name: "acme", Label: "Acme", Issuer: issuer, ClientID: "forum",
				Scopes: []string{"groups"},
				Roles: []domain.OIDCRoleMapping{
					{Group: "team-ann", Role: "moderator"},
					{Group: "team-bob", Role: "moderator"},
					{Group: "team-bea", Role: "moderator"},
				}},
			ClientSecret: &secret,
		}))
	}
	configure("s3cret/with+symbols")
	ann := signInEmployee(t, s, issuer, "ann")
	bob := signInEmployee(t, s, issuer, "bob")
	wantQueue := func(e employee, status int) {
		t.Helper()
		e.forum.Get("/api/tickets/counts").Want(status)
	}
	const pastExpiry = 61 * time.Second

	confirmation := bob.provider.Get("/session/end").Want(200)
	_, form := confirmation.Form("op.logoutForm")
	form.Set("logout", "yes")
	bob.provider.Do("POST", "/session/end/confirm", form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
	wantQueue(bob, 401)
	bea := signInEmployee(t, s, issuer, "bea")

	for range 3 { // the provider would revoke the grant if a replaced refresh token came again
		s.Advance(pastExpiry)
		wantQueue(ann, 200)
	}

	ann.provider.Get("/disable/ann").Want(200)
	configure("a wrong secret")
	s.Advance(pastExpiry)
	wantQueue(ann, 200)

	configure("s3cret/with+symbols")
	s.Advance(pastExpiry)
	wantQueue(ann, 401)
	wantQueue(bea, 200)
}
