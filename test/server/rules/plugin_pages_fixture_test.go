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
	first, second string // digests
}

func newPluginFixture(s *testserver.Site) *pluginFixture {
	f := &pluginFixture{
		site:   s,
		first:  uploadModule(s, "house", emptyPlugin("house", "1.0.0")),
		second: uploadModule(s, "house", emptyPlugin("house", "2.0.0")),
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

// wantPage checks a page below /plugins/house.
func (f *pluginFixture) wantPage(path string, texts ...string) {
	f.site.T.Helper()
	f.site.Get(f.site.Operator.Token(), "/plugins/house"+path).Want(200, texts...)
}

// submit posts a form below /plugins/house for the rule's current version. The fields are pairs of names and values,
// and a later pair replaces an earlier one.
func (f *pluginFixture) submit(path string, fields ...string) browser.Response {
	f.site.T.Helper()
	form := url.Values{"version": {f.version()}}
	for pair := range slices.Chunk(fields, 2) {
		form.Set(pair[0], pair[1])
	}
	return f.site.Do(f.site.Operator.Token(), "POST", "/plugins/house"+path, form.Encode())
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
	var cookies []string
	for _, line := range submitted.Want(303).Header.Values("Set-Cookie") {
		cookie, _, _ := strings.Cut(line, ";")
		cookies = append(cookies, cookie)
	}
	f.site.Get(f.site.Operator.Token(), "/plugins/house", "Cookie", strings.Join(cookies, "; ")).Want(200, texts...)
}

// wantCSRFCheck checks that a form below /plugins/house is refused if a browser sends it without its token.
func (f *pluginFixture) wantCSRFCheck(path, body, contentType string) {
	f.site.T.Helper()
	b := f.site.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.Do("POST", "/plugins/house"+path, body, "Content-Type", contentType).Want(403)
}
