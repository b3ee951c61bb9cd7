package accounts_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/htmlform"
	"ticketing/test/testutil/widgetauth"
)

func TestAdministration(t *testing.T) {
	gone := fakeidp.Start(t)
	gone.Handle("/.well-known/openid-configuration", fakeidp.JSON(503, nil))
	w := newWorld(t, func(c *config.Config) {
		c.OIDCIssuer, c.OIDCClientID, c.OIDCClientSecret = gone.URL, fakeidp.ClientID, fakeidp.ClientSecret
	})
	w.run("API", domain.OIDCProvider{}, managesByAPI)
	w.run("form", domain.OIDCProvider{}, managesByForm)
	w.run("test button", domain.OIDCProvider{Disabled: true,
		Roles: []domain.OIDCRoleMapping{{Group: "mods", Role: "moderator"}}}, showsClaims)
}

func (w *world) operator() browser {
	b := w.browser()
	b.enterPassword(b.get("/login"), operatorEmail, operatorPassword)
	return b
}

func managesByAPI(w *world) {
	ctx := w.t.Context()
	s, err := w.Operator.OIDCSettings(ctx)
	w.ok(err)
	configured, acme := s.Providers[0], s.Providers[1]
	if !configured.FromConfig || !acme.HasSecret || acme.RedirectURI != w.URL+"/oidc/acme/callback" {
		w.t.Errorf("%+v", s)
	}
	stored := w.Node.Services().Site.Site().OIDC.Providers[0].Secret
	if text := w.operator().get("/api/oidc").Body + string(stored); strings.Contains(text, fakeidp.ClientSecret) {
		w.t.Errorf("the secret is readable: %s", text)
	}
	put := func(p api.OIDCProvider) error {
		_, err := w.Operator.PutOIDCProvider(ctx, client.NewOIDCProvider{OIDCProvider: p.OIDCProvider})
		return err
	}
	w.ok(put(acme))
	w.signedIn(person("ada")) // with the secret that was kept
	acme.Issuer += "/elsewhere"
	if err := put(acme); !strings.Contains(fmt.Sprint(err), "Enter the client secret again") {
		w.t.Errorf("the secret follows to another issuer: %v", err)
	}
	for _, err := range []error{put(configured), w.Operator.DeleteOIDCProvider(ctx, configured.Name)} {
		if !strings.Contains(fmt.Sprint(err), "defined in the config file") {
			w.t.Errorf("changing a provider from the config file: %v", err)
		}
	}
	w.ok(w.Operator.DeleteOIDCProvider(ctx, "acme"))
	w.want(w.browser().get("/oidc/acme/login"), 404, "does not exist")
}

func managesByForm(w *world) {
	const path = "/admin/sso/edit?type=keycloak"
	b := w.operator()
	submit := func(page widgetauth.Response, changes url.Values) widgetauth.Response {
		_, form := htmlform.Parse(w.t, strings.NewReader(page.Body), "sso-form")
		for name, values := range changes {
			form[name] = values
		}
		return b.Do("POST", path, form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
	}
	page := submit(b.get(path), url.Values{"issuer": {"id.example.org"}, "clientId": {"<forum>"},
		"secret": {"hush-hush"},
		"group":  {"/mods", ""}, "groupRole": {"moderator", "member"}, "groupSpace": {"", ""},
		"emailDomains": {"a.org, b.org"}})
	w.want(page, 400, "Enter the issuer's https URL")
	if strings.Contains(page.Body, "hush-hush") || strings.Contains(page.Body, "<forum>") {
		w.t.Error("the page repeats the secret, or does not escape a value")
	}
	w.want(submit(page, url.Values{"name": {"acme"}}), 400, "Another provider has this name")
	w.want(submit(page, url.Values{"issuer": {w.idp.URL}, "secret": {"hush-hush"}}), 200, "A secret is set")
	s, err := w.Operator.OIDCSettings(w.t.Context())
	w.ok(err)
	if p := s.Providers[2]; p.Name != "keycloak" || p.ClientID != "<forum>" || len(p.EmailDomains) != 2 || p.Disabled ||
		p.DisableSignUp || len(p.Roles) != 1 || p.Roles[0] != (domain.OIDCRoleMapping{Group: "/mods",
		Role: "moderator"}) {
		w.t.Errorf("%+v", p)
	}
}

func showsClaims(w *world) {
	b := w.operator()
	w.want(w.browser().get("/oidc/acme/login"), 404, "turned off")
	test := func(name string) widgetauth.Response {
		return b.Submit(b.get("/admin/sso"), "/admin/sso/"+name+"/test", url.Values{})
	}
	page := b.visitProvider(test("acme"), person("tess", "groups", []string{"mods"}, "motto", "<b>bold</b>"))
	for _, text := range []string{`"motto": "<b>bold</b>"`, "moderator on the server", "id-tess"} {
		w.want(page, 200, text)
	}
	_, err := w.Node.Services().Users.Credentials(w.t.Context(), "tess@example.org")
	if strings.Contains(page.Body, "<b>bold") || domain.KindOf(err) != domain.NotFound ||
		b.me().Email != operatorEmail {
		w.t.Error("a claim is not escaped, or the test has signed somebody in")
	}
	w.want(b.visitProvider(test("acme"), person("tess", "aud", "other")), 424, "expected audience")
	w.want(test("oidc"), 424, "503 Service Unavailable")
}
