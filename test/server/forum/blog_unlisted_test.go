package forum_test

import (
	"fmt"
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func listPages(s *testserver.Site, space string) {
	s.T.Helper()
	path := "/api/embed/settings?space=" + space
	var settings domain.EmbedSettings
	s.Get(s.Operator.Token(), path).Want(200).Decode(&settings)
	settings.Listed = true
	s.DoJSON(s.Operator.Token(), "PUT", path, settings).Want(200, `"listed":true`)
}

func TestPagesAreListedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ann, bob := s.Member("ann"), s.Member("bob")
	preview := testserver.BlogPage("/p/3f9c1e7a/")
	comment := blog.Send(s.Operator, client.NewEmbedComment{EmbedPage: preview, Title: "Draft", Text: "Walrus first"})
	blog.Comment(ann, preview, "Walrus second")
	page := comment.PostID.String()

	lists := []string{"/", "/spaces/blog", "/categories", "/feed.atom", "/spaces/blog/feed.atom", "/api/topics",
		"/api/feed?space=blog", "/api/feed?space=blog&sort=active", "/search?spaces=all&q=walrus",
		"/api/search?space=blog&q=walrus", "/api/search?spaces=all&q=walrus&sort=relevance", "/u/ann",
		"/api/profiles/ann"}
	for _, path := range lists {
		s.Get("", path).Want(200).Lacks(page, "3f9c1e7a", "Draft", "second")
		s.Get(bob.Token(), path).Want(200).Lacks(page, "3f9c1e7a", "Draft", "second")
		s.Get(s.Operator.Token(), path).Want(200)
	}

	blog.WantTexts(preview, "Walrus first", "Walrus second")
	s.Get("", "/posts/"+page).Want(200, "Walrus second")
	s.Get("", "/api/feed?space=blog&ids="+page).Want(200, "Draft")
	s.Get(ann.Token(), "/dashboard/comments").Want(200, "Walrus second")
	s.Get(ann.Token(), "/u/ann").Want(200, "Walrus second")
	s.Get(s.Operator.Token(), "/api/topics").Want(200, page)
	s.Get(s.Key("blog", "read").Key, "/api/search?space=blog&q=walrus").Want(200, "second")

	listPages(s, "blog")
	for _, path := range lists {
		s.Get("", path).Want(200, page)
	}
}

func TestTopicsBetweenPagesStayListed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	var topics []domain.ID
	for i := range 3 {
		topics = append(topics, s.Post(s.Operator, "blog", fmt.Sprint("Topic ", i)).ID)
		for n := range 4 {
			blog.Comment(s.Operator, testserver.BlogPage(fmt.Sprintf("/%d/%d", i, n)), "Nice.")
		}
	}

	visitor := s.Client("", "blog")
	next := client.Page{Limit: 1}
	for i := len(topics) - 1; i >= 0; i-- {
		list := must(visitor.Feed(s.Ctx, next))
		if len(list.Items) != 1 || list.Items[0].ID != topics[i] {
			t.Fatalf("got %+v, want topic %d", list.Items, i)
		}
		next.Cursor = list.Next
	}
}

func TestHomePageOfServerForBlog(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	s := f.site
	s.Decide(f.send(f.guest("Gil"), onLisbon("How much was it?", "")).ID, "approve", "")
	s.Get("", "/").Want(200, "This server hosts the comments of a website").Lacks("isbon", `role="search"`)
	s.Get("", "/spaces/"+gardenSlug).Want(200).Lacks("isbon", "/search")
	f.owner.Get("/").Want(200, "/admin/pages").Lacks("isbon")
	f.owner.Get("/spaces/"+gardenSlug).Want(200, lisbonTitle)

	listPages(s, gardenSlug)
	s.Get("", "/").Want(200, lisbonTitle)
}

func TestClearedTitleDoesNotReturn(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	s := f.site
	forged := onLisbon("Nice post.", "")
	forged.Title = "Cheap walrus tablets for everyone"
	gil := f.guest("Gil")
	comment := f.send(gil, forged)
	s.Decide(comment.ID, "approve", "")

	f.changePage(comment, url.Values{"do": {"title"}, "title": {""}}).Want(200).Lacks("walrus")
	forged.Text = "Another nice post."
	f.send(gil, forged)
	must(s.Member("ann").Report(s.Ctx, domain.KindComment, comment.ID, "Spam."))

	for _, path := range []string{"/admin", "/queue", "/queue/" + s.TicketAbout(comment.ID).ID.String()} {
		f.owner.Get(path).Want(200).Lacks("walrus")
	}
}
