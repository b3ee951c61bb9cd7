package integrations_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"time"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// An uploadTab is the operator's browser with the page that it shows. It submits forms that have a file.
type uploadTab struct {
	site    *testserver.Site
	browser *browser.Browser
	page    browser.Response
}

func newUploadTab(s *testserver.Site) *uploadTab {
	return &uploadTab{site: s, browser: s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)}
}

func (tab *uploadTab) open(path string) { tab.page = tab.browser.Get(path) }

var hiddenField = regexp.MustCompile(`type="hidden" name="(csrf_token|preview)" value="([^"]*)"`)

// submit posts the page's hidden fields, pairs of names and values that override them, and a file unless it is nil.
func (tab *uploadTab) submit(path string, file []byte, fields ...string) {
	tab.site.T.Helper()
	values := map[string]string{}
	for _, m := range hiddenField.FindAllStringSubmatch(tab.page.Body, -1) {
		values[m[1]] = html.UnescapeString(m[2])
	}

	for pair := range slices.Chunk(fields, 2) {
		values[pair[0]] = pair[1]
	}

	var form []string
	for name, value := range values {
		form = append(form, name, value)
	}

	body, contentType := testserver.Multipart("<i>garden.csv", file, form...)
	tab.page = tab.browser.Do("POST", path, body, "Content-Type", contentType, "Origin", tab.site.URL)
}

// await reloads the page until no job is running. It checks that the page has the texts, and that neither the file's
// name nor its content has become markup.
func (tab *uploadTab) await(texts ...string) {
	t := tab.site.T
	t.Helper()
	reload := time.Tick(50 * time.Millisecond) // rendering the page more often would slow the job down
	tab.site.Until("the import's job ends", func() bool {
		running := strings.Contains(tab.page.Body, "<progress")
		if running {
			<-reload
			tab.open(tab.page.Path)
		}
		return !running
	})

	if !assert.Contains(t, tab.page.Path, tab.page.Body, texts...) {
		t.FailNow()
	}
	tab.page.Lacks("<i>garden", "<script>alert")
}
