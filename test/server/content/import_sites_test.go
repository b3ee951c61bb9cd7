package content_test

import (
	"html"
	"net/url"
	"path"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

const disqusExport = `<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
<thread dsq:id="1"><link>https://blog.example/roses/</link><title>Roses</title></thread>
<post dsq:id="2"><message>@tom:disqus thank you</message><createdAt>2015-03-01T10:00:00Z</createdAt>
<author><name>Ann</name></author><thread dsq:id="1"/></post></disqus>`

func TestPreviewOffersTheSiteAndItsSpace(t *testing.T) {
	t.Parallel()
	b := signIn(t, testserver.Start(t))
	accept := func(action string) {
		t.Helper()
		b.await(`action="` + action + `"`)
		form := url.Values{"site": {"https://blog.example"}, "import": {path.Base(b.path)},
			"csrf_token": {html.UnescapeString(hiddenField.FindStringSubmatch(b.page)[2])}}
		b.show(b.Do("POST", action, form.Encode(), "Content-Type", "application/x-www-form-urlencoded",
			"Origin", b.Server))
		if b.await("<bdi>blog.example</bdi> <span>", "tom thank you"); strings.Contains(b.page, "will not show") {
			t.Error("the preview still warns about the site")
		}
	}
	b.open("/admin/imports")
	b.submit("/admin/imports", []byte(disqusExport), "format", "disqus")
	b.await("Add https://blog.example")
	accept("/admin/embed")
	b.submit(b.path, nil, "do", "discard")
	b.await(`<option value="blog-example" selected>`)

	b.submit("/admin/imports", []byte(disqusExport), "format", "disqus")
	b.await("Import into <bdi>blog.example</bdi> instead")
	accept("/admin/embed?space=blog-example")
	b.submit(b.path, nil, "do", "confirm")
	b.await("finished", `See the imported comments on <a href="https://blog.example/roses`)
}
