package content_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/widgetauth"
)

func TestSetupPageReportsRequests(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	const shop = "https://shop.example"
	s.contains(s.request(s.operator, "POST", "/admin/embed", "site=ftp://x").Body, "Enter a site’s URL", "ftp://x")
	setup := s.request(s.operator, "POST", "/admin/embed", "site=shop.example/blog/").Header.Get("Location")
	s.equal("the new space", setup, "/admin/embed?space=shop-example")
	s.equal("adding it again", s.request(s.operator, "POST", "/admin/embed", "site="+shop).Header.Get("Location"),
		setup)
	s.contains(s.request(s.operator, "GET", setup, "").Body, s.URL+"/embed.js", "site=&#34;shop.example&#34;",
		"Waiting", "canonical link")

	from := func(origin, route, space string) widgetauth.Response {
		return s.request(s.visitor, "GET", "/api/embed/"+route+"?space="+space+"&url="+url.QueryEscape(shop+"/a"), "",
			"Origin", origin)
	}
	allowed := from(shop, "thread", "shop-example")
	s.equal("an allowed site", []any{allowed.Status, allowed.Header.Get("Access-Control-Allow-Origin")},
		[]any{200, shop})
	for _, route := range []string{"thread", "counts", "fragment"} {
		s.equal(route+" from another space's site", from(blog, route, "shop-example").Status, 403)
	}
	s.equal("a misspelled space", from(shop, "thread", "shpo").Status, 404)
	s.contains(s.request(s.operator, "GET", setup, "").Body, "Working", blog, "not allowed to show", "shpo")

	s.request(s.operator, "POST", setup, "guests=held")
	s.contains(from(shop, "thread", "shop-example").Body, `"guests":"held"`)
	s.request(s.operator, "POST", setup, "remove="+shop)
	s.equal("a removed site", from(shop, "thread", "shop-example").Status, 403)
}

// TestSetupAttachesEarlierImports stores threads as released versions did: in the default space, with the URL as body.
func TestSetupAttachesEarlierImports(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	services, me := s.Node.Services(), must(s.Operator.Me(s.ctx))
	author, approved := domain.Author{ID: me.ID, Name: me.Name}, &domain.Standing{By: me.ID, Status: domain.Approved}
	for i, link := range []string{"http://old.example/a/", "https://www.old.example/a?utm_source=x",
		"http://old.example/?p=7", "http://old.example/index.php?p=7"} {
		title, body := "Title", "Intro\n\n"+link
		if i >= 2 { // a page whose title was corrected
			title, body = fmt.Sprint("Title ", i), link
		}
		id := domain.ImportedID(domain.KindPost, 1, link)
		must(services.Posts.CreatePost(s.ctx, domain.CreatePost{ID: id, Author: author, Title: title,
			Body: body, Import: true, Standing: approved}))
		must(s.Operator.CreateComment(s.ctx, "", id, domain.ID{}, fmt.Sprint("Old comment ", i)))
	}
	must(s.Operator.CreatePost(s.ctx, "", "Not imported", "https://old.example/b"))
	s.equal("listed threads", len(must(s.Operator.Feed(s.ctx, client.Page{})).Items), 5)

	setup := s.request(s.operator, "POST", "/admin/embed", "site=https://old.example").Header.Get("Location")
	s.equal("the space", setup, "/admin/embed?space=-")
	s.equal("a space in the snippet", strings.Contains(s.request(s.operator, "GET", setup, "").Body, "site=&#34;"),
		false)
	s.visitor = s.Client("", "")
	poll.Until(t, "the pages have their comments", func() bool {
		return fmt.Sprint(must(s.visitor.EmbedCounts(s.ctx, client.EmbedPage{URL: "https://old.example/a"},
			client.EmbedPage{URL: "https://old.example/?p=7", Key: "7"}))) == "[2 2]"
	})
	s.equal("a member's post", s.thread(s.visitor, client.EmbedPage{URL: "https://old.example/b"}).Thread == nil, true)
}
