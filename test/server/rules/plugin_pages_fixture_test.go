package rules_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/plugins/abi"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

// pluginFixture is the plugin "house" with two versions, of which the first is active.
type pluginFixture struct {
	site          *testserver.Site
	browser       *browser.Browser // the operator's; it follows no redirect
	first, second string           // digests
}

func newPluginFixture(s *testserver.Site) *pluginFixture {
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.DisableRedirects()

	f := &pluginFixture{
		site:    s,
		browser: b,
		first:   uploadModule(s, "house", emptyPlugin("house", "1.0.0")),
		second:  uploadModule(s, "house", emptyPlugin("house", "2.0.0")),
	}
	must(s.Operator.SetRule(s.Ctx, "house", "", client.RuleChange{Active: f.first}))
	return f
}

// emptyPlugin returns a module that accepts any config and objects to nothing.
func emptyPlugin(name, version string) []byte {
	const manifest = `{"name":%q,"version":%q,"abi":%q,"capabilities":["match"],"limits":{"fuel":100000}}`
	return must(abi.AppendManifest(hosttest.Empty, fmt.Appendf(nil, manifest, name, version, abi.Name)))
}

func uploadModule(s *testserver.Site, name string, module []byte) (digest string) {
	version, _, err := s.Operator.Upload(s.Ctx, name, module)
	return must(version, err).Digest.String()
}

func (f *pluginFixture) rule() client.Rule { return must(f.site.Operator.Rule(f.site.Ctx, "house")) }

// version returns the rule's ETag as its forms carry it.
func (f *pluginFixture) version() string { return strings.Trim(f.rule().ETag, `"`) }

func (f *pluginFixture) csrfToken() string {
	return f.browser.Get("/api/csrf").Want(200).Field("csrfToken")
}

// wantPage checks a page below /plugins/house.
func (f *pluginFixture) wantPage(path string, texts ...string) {
	f.site.T.Helper()
	f.browser.Get("/plugins/house"+path).Want(200, texts...)
}

// submit posts a form below /plugins/house for the rule's current version. The fields are pairs of names and values,
// and a later pair replaces an earlier one.
func (f *pluginFixture) submit(path string, fields ...string) browser.Response {
	f.site.T.Helper()
	form := url.Values{"version": {f.version()}, "csrf_token": {f.csrfToken()}}
	for pair := range slices.Chunk(fields, 2) {
		form.Set(pair[0], pair[1])
	}
	return f.browser.Do("POST", "/plugins/house"+path, form.Encode(),
		"Content-Type", "application/x-www-form-urlencoded")
}

// save submits the rule's form.
func (f *pluginFixture) save(config string, fields ...string) browser.Response {
	f.site.T.Helper()
	usual := []string{"active", f.rule().Active, "onFailure", "hold", "scope", "post", "config", config}
	return f.submit("/rule", append(usual, fields...)...)
}

// wantFlash checks that a form has succeeded, and that the plugin's page then has the texts.
func (f *pluginFixture) wantFlash(submitted browser.Response, texts ...string) {
	f.site.T.Helper()
	submitted.WantRedirect()
	f.wantPage("", texts...)
}

// wantCSRFCheck checks that a form below /plugins/house is refused if a browser sends it without its token.
func (f *pluginFixture) wantCSRFCheck(path, body, contentType string) {
	f.site.T.Helper()
	f.browser.Do("POST", "/plugins/house"+path, body, "Content-Type", contentType).Want(403)
}
