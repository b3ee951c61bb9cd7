package integrations_test

import (
	"html"
	"net/url"
	"path"
	"testing"

	"ticketing/test/testutil/testserver"
)

const disqusExport = `<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
<thread dsq:id="1"><link>https://blog.example/roses/</link><title>Roses</title></thread>
<post dsq:id="2"><message>@tom:disqus thank you</message><createdAt>2015-03-01T10:00:00Z</createdAt>
<author><name>Ann</name></author><thread dsq:id="1"/></post></disqus>`

func TestPreviewOffersTheSiteAndItsSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	tab := newUploadTab(s)
	accept := func(action string) {
		t.Helper()
		tab.await(`action="` + action + `"`)
		form := url.Values{
			"site":       {"https://blog.example"},
			"import":     {path.Base(tab.page.Path)},
			"csrf_token": {html.UnescapeString(hiddenField.FindStringSubmatch(tab.page.Body)[2])},
		}
		tab.page = tab.browser.Do("POST", action, form.Encode(), "Content-Type", "application/x-www-form-urlencoded",
			"Origin", s.URL)
		tab.await("<bdi>blog.example</bdi> <span>", "tom thank you")
		tab.page.Lacks("will not show")
	}

	tab.open("/admin/imports")
	tab.submit("/admin/imports", []byte(disqusExport), "format", "disqus")
	tab.await("Add https://blog.example")

	accept("/admin/embed")
	tab.submit(tab.page.Path, nil, "do", "discard")
	tab.await(`<option value="blog-example" selected>`)

	tab.submit("/admin/imports", []byte(disqusExport), "format", "disqus")
	tab.await("Import into <bdi>blog.example</bdi> instead")

	accept("/admin/embed?space=blog-example")
	tab.submit(tab.page.Path, nil, "do", "confirm")
	tab.await("finished", `See the imported comments on <a href="https://blog.example/roses`)
}
