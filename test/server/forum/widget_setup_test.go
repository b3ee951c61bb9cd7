package forum_test

import (
	"fmt"
	"net/url"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestSetupPageReportsRequests(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()
	const shop = "https://shop.example"

	s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=ftp://x").Want(400, "Enter a site’s URL", "ftp://x")
	setup := s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=shop.example/blog/").Location()
	assert.Equal(t, "the new space", setup, "/admin/embed?space=shop-example")
	assert.Equal(t, "adding it again", s.Do(s.Operator.Token(), "POST", "/admin/embed", "site="+shop).Location(), setup)
	s.Get(s.Operator.Token(), setup).Want(200, s.URL+"/embed.js", "site=&#34;shop.example&#34;", "Waiting",
		"canonical link")

	from := func(origin, route, space string) browser.Response {
		return s.Get("", "/api/embed/"+route+"?space="+space+"&url="+url.QueryEscape(shop+"/a"), "Origin", origin)
	}

	allowed := from(shop, "thread", "shop-example").Want(200)
	assert.Equal(t, "the allowed origin", allowed.Header.Get("Access-Control-Allow-Origin"), shop)
	for _, route := range []string{"thread", "counts", "fragment"} {
		assert.Equal(t, route+" from another space's site",
			from(testserver.BlogOrigin, route, "shop-example").Status, 403)
	}

	assert.Equal(t, "a misspelled space", from(shop, "thread", "shpo").Status, 404)
	s.Get(s.Operator.Token(), setup).Want(200, "Working", testserver.BlogOrigin, "not allowed to show", "shpo")

	s.Do(s.Operator.Token(), "POST", setup, "guests=held")
	assert.Contains(t, "the thread", from(shop, "thread", "shop-example").Body, `"guests":"held"`)
	s.Do(s.Operator.Token(), "POST", setup, "remove="+shop)
	assert.Equal(t, "a removed site", from(shop, "thread", "shop-example").Status, 403)
}

// TestSetupAttachesEarlierImports stores threads as released versions did: in the default space, with the URL as body.
func TestSetupAttachesEarlierImports(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()
	services := s.Node.Services()
	me := must(s.Operator.Me(s.Ctx))
	author := domain.Author{ID: me.ID, Name: me.Name}
	approved := &domain.Standing{By: me.ID, Status: domain.Approved}
	for i, link := range []string{"http://old.example/a/", "https://www.old.example/a?utm_source=x",
		"http://old.example/?p=7", "http://old.example/index.php?p=7"} {
		title := "Title"
		body := "Intro\n\n" + link
		if i >= 2 { // a page whose title was corrected
			title, body = fmt.Sprint("Title ", i), link
		}
		id := domain.ImportedID(domain.KindPost, 1, link)
		must(services.Posts.CreatePost(s.Ctx, domain.CreatePost{
			ID:       id,
			Author:   author,
			Title:    title,
			Body:     body,
			Import:   true,
			Standing: approved,
		}))
		must(s.Operator.CreateComment(s.Ctx, "", id, domain.ID{}, fmt.Sprint("Old comment ", i)))
	}

	must(s.Operator.CreatePost(s.Ctx, "", "Not imported", "https://old.example/b"))
	assert.Equal(t, "listed threads", len(must(s.Operator.Feed(s.Ctx, client.Page{})).Items), 5)

	setup := s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=https://old.example").Location()
	assert.Equal(t, "the space", setup, "/admin/embed?space=-")
	assert.Lacks(t, "the snippet", s.Get(s.Operator.Token(), setup).Body, "site=&#34;")

	visitor := s.Client("", "")
	pages := []client.EmbedPage{{URL: "https://old.example/a"}, {URL: "https://old.example/?p=7", Key: "7"}}
	s.Until("the pages have their comments", func() bool {
		return slices.Equal(must(visitor.EmbedCounts(s.Ctx, pages...)), []int{2, 2})
	})
	notImported := must(visitor.EmbedThread(s.Ctx, client.EmbedPage{URL: "https://old.example/b"}, client.Page{}))
	assert.Equal(t, "the thread of a page that a member's post links to", notImported.Thread, nil)
}
