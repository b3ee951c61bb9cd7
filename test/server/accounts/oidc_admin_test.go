package accounts_test

import (
	"fmt"
	"maps"
	"net/url"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/testserver"
)

func TestAdministration(t *testing.T) {
	t.Parallel()
	gone := fakeidp.Start(t)
	gone.Handle("/.well-known/openid-configuration", fakeidp.JSON(503, nil))
	s := testserver.Start(t, testserver.WithIdentityProvider(), testserver.WithConfig(func(c *config.Config) {
		c.OIDCIssuer = gone.URL
		c.OIDCClientID = fakeidp.ClientID
		c.OIDCClientSecret = fakeidp.ClientSecret
	}))

	runWithProvider(t, s, "API", domain.OIDCProvider{}, managesByAPI)
	runWithProvider(t, s, "form", domain.OIDCProvider{}, managesByForm)
	runWithProvider(t, s, "test button", domain.OIDCProvider{
		Disabled: true,
		Roles:    []domain.OIDCRoleMapping{{Group: "mods", Role: "moderator"}},
	}, showsClaims)
}

func managesByAPI(s *testserver.Site) {
	settings := must(s.Operator.OIDCSettings(s.Ctx))
	configured := settings.Providers[0]
	acme := settings.Providers[1]
	if !configured.FromConfig || !acme.HasSecret || acme.RedirectURI != s.URL+"/oidc/acme/callback" {
		s.T.Errorf("%+v", settings)
	}

	stored := s.Node.Services().Site.Site().OIDC.Providers[0].Secret
	assert.Lacks(s.T, "the stored secret", string(stored), fakeidp.ClientSecret)
	s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword).Get("/api/oidc").
		Lacks(fakeidp.ClientSecret)

	put := func(p api.OIDCProvider) error {
		_, err := s.Operator.PutOIDCProvider(s.Ctx, client.NewOIDCProvider{OIDCProvider: p.OIDCProvider})
		return err
	}

	must(0, put(acme))
	providerSession(s, claimsOf("ada")) // with the secret that was kept
	acme.Issuer += "/elsewhere"
	if err := put(acme); !strings.Contains(fmt.Sprint(err), "Enter the client secret again") {
		s.T.Errorf("the secret follows to another issuer: %v", err)
	}

	for _, err := range []error{put(configured), s.Operator.DeleteOIDCProvider(s.Ctx, configured.Name)} {
		if !strings.Contains(fmt.Sprint(err), "defined in the config file") {
			s.T.Errorf("changing a provider from the config file: %v", err)
		}
	}

	must(0, s.Operator.DeleteOIDCProvider(s.Ctx, "acme"))
	s.Browser().Get("/oidc/acme/login").Want(404, "does not exist")
}

func managesByForm(s *testserver.Site) {
	const path = "/admin/sso/edit?type=keycloak"
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	submit := func(page browser.Response, changes url.Values) browser.Response {
		_, form := page.Form("sso-form")
		maps.Copy(form, changes)
		return b.Do("POST", path, form.Encode(), "Content-Type", formType)
	}

	page := submit(b.Get(path), url.Values{
		"issuer":       {"id.example.org"},
		"clientId":     {"<forum>"},
		"secret":       {"hush-hush"},
		"group":        {"/mods", ""},
		"groupRole":    {"moderator", "member"},
		"groupSpace":   {"", ""},
		"emailDomains": {"a.org, b.org"},
	})

	page.WantText(400, "Enter the issuer's https URL").Lacks("hush-hush", "<forum>")
	submit(page, url.Values{"name": {"acme"}}).Want(400, "Another provider has this name")
	submit(page, url.Values{"issuer": {s.IdP.URL}, "secret": {"hush-hush"}}).Want(200, "A secret is set")

	settings := must(s.Operator.OIDCSettings(s.Ctx))
	p := settings.Providers[2]
	assert.Equal(s.T, "the name", p.Name, "keycloak")
	assert.Equal(s.T, "the client ID", p.ClientID, "<forum>")
	assert.Equal(s.T, "the email domains", p.EmailDomains, []string{"a.org", "b.org"})
	assert.Equal(s.T, "the provider is disabled", p.Disabled, false)
	assert.Equal(s.T, "sign-up is disabled", p.DisableSignUp, false)
	assert.Equal(s.T, "the roles", p.Roles, []domain.OIDCRoleMapping{{Group: "/mods", Role: "moderator"}})
}

func showsClaims(s *testserver.Site) {
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	s.Browser().Get("/oidc/acme/login").Want(404, "turned off")
	test := func(name string) browser.Response {
		return b.Submit(b.Get("/admin/sso"), "/admin/sso/"+name+"/test", url.Values{})
	}

	page := visitProvider(s, b, test("acme"), claimsOf("tess", "groups", []string{"mods"}, "motto", "<b>bold</b>"))
	page.WantText(200, `"motto": "<b>bold</b>"`, "moderator on the server", "id-tess").Lacks("<b>bold")

	// The test creates no account, and signs nobody in.
	_, err := s.Node.Services().Users.Credentials(s.Ctx, "tess@example.org")
	assert.Equal(s.T, "looking up the account", domain.KindOf(err), domain.NotFound)
	assert.Equal(s.T, "the signed-in user", currentUser(b).Email, testserver.OperatorEmail)

	visitProvider(s, b, test("acme"), claimsOf("tess", "aud", "other")).Want(424, "expected audience")
	test("oidc").Want(424, "503 Service Unavailable")
}
