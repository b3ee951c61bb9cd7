package content_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestSearchPageHighlightsMatches(t *testing.T) {
	t.Parallel()
	f := forumPages{testserver.Start(t), t}
	body := "> A quoted opening.\n\n" + strings.Repeat("The path goes on through the wood. ", 20) + "Then <b>**Ferns**</b> grow."
	f.submit(f.Operator.Token(), "/new", url.Values{"title": {"A fern & a walk"}, "body": {body}}.Encode())

	page := f.shows("", "/search?q=fern", "A <mark>fern</mark> &amp; a walk",
		"&lt;b&gt;<mark>Ferns</mark>&lt;/b&gt; grow.")
	if !strings.Contains(page, `href="/search?kind=post&amp;q=fern"`) {
		t.Error("the filter links lose the query")
	}
	f.shows("", "/search?q=quoted", `dir="auto">A <mark>quoted</mark> opening. The path`)
}
