package rules_test

import (
	"html"
	"net/url"
	"regexp"
	"strings"

	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// A browserTab keeps the page that a user has open, for tests that go from form to form without JavaScript. Each step
// must lead to a page with status 200 that contains the given texts.
type browserTab struct {
	site  *testserver.Site
	token string
	page  browser.Response
}

func newTab(s *testserver.Site, user testserver.Caller) *browserTab {
	return &browserTab{site: s, token: user.Token()}
}

func (tab *browserTab) open(path string, texts ...string) {
	tab.site.T.Helper()
	tab.page = tab.site.Follow(tab.token, "GET", path, "").Want(200, texts...)
}

// find returns the first group of a pattern in the page.
func (tab *browserTab) find(pattern string) string {
	tab.site.T.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(tab.page.Body)
	if m == nil {
		tab.site.T.Fatalf("the page lacks %s: %s", pattern, tab.page.Body)
	}
	return html.UnescapeString(m[1])
}

// submit sends the first form that contains a text, with its hidden fields and the given ones.
func (tab *browserTab) submit(containing, fields string, texts ...string) {
	tab.site.T.Helper()
	hidden := regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)
	forms := regexp.MustCompile(`(?s)<form[^>]* action="([^"]*)".*?</form>`)
	for _, form := range forms.FindAllStringSubmatch(tab.page.Body, -1) {
		if strings.Contains(form[0], containing) {
			for _, f := range hidden.FindAllStringSubmatch(form[0], -1) {
				fields += "&" + f[1] + "=" + url.QueryEscape(html.UnescapeString(f[2]))
			}
			tab.page = tab.site.Follow(tab.token, "POST", html.UnescapeString(form[1]), fields).Want(200, texts...)
			return
		}
	}
	tab.site.T.Fatalf("no form contains %q: %s", containing, tab.page.Body)
}

// try presses the button of "Try a comment" with the given fields, without changing the page's other choices.
func (tab *browserTab) try(fields string, texts ...string) {
	tab.site.T.Helper()
	path := tab.find(`id="try" form="choices" formaction="([^"#]*)`)
	tab.page = tab.site.Follow(tab.token, "POST", path, fields).Want(200, texts...)
}
