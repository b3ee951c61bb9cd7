package forum_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestStoryFirstCommentCreatesOneThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	page := testserver.BlogPage("/hello/")

	assert.Equal(t, "before the first comment", blog.Thread(ada, page).Thread, nil)
	for what, in := range map[string]client.NewEmbedComment{
		"no text":           {EmbedPage: page},
		"another site":      {EmbedPage: client.EmbedPage{URL: "https://blog.example.evil.example/"}, Text: "Hi"},
		"a key without URL": {EmbedPage: client.EmbedPage{Key: "k"}, Text: "Hi"},
	} {
		assert.Equal(t, what, testserver.StatusOf(ada.CommentOnPage(s.Ctx, in)), 400)
	}

	made := make([]client.Comment, 8)
	var wg sync.WaitGroup
	enable := s.DisableBarrier()
	for i := range made {
		wg.Go(func() {
			made[i] = must(ada.CommentOnPage(s.Ctx, client.NewEmbedComment{
				Title:     "Hello",
				Text:      fmt.Sprint("Reply ", i),
				EmbedPage: client.EmbedPage{URL: fmt.Sprint("http://www.blog.example//hello/?fbclid=", i)},
			}))
		})
	}
	wg.Wait()
	enable()
	for _, m := range made {
		assert.Equal(t, "the thread of a concurrent comment", m.PostID, made[0].PostID)
	}

	posts := must(blog.Operator.Feed(s.Ctx, client.Page{})).Items
	if len(posts) == 0 {
		t.Fatal("the thread is not listed")
	}

	assert.Equal(t, "threads", len(posts), 1)
	assert.Equal(t, "the title", posts[0].Title, "Hello")
	assert.Equal(t, "the author", posts[0].Author.Name, "blog.example")
	assert.Equal(t, "the commenter deleting it", testserver.StatusOf(ada.DeletePost(s.Ctx, posts[0].ID, "*")), 403)

	for want, page := range map[bool][]client.EmbedPage{
		true: {{URL: testserver.BlogOrigin + "/amp/1", Canonical: testserver.BlogOrigin + "/hello"},
			{URL: testserver.BlogOrigin + "/hello", Canonical: "https://x.example/"}},
		false: {testserver.BlogPage("/hello?p=2"), testserver.BlogPage("/Hello"),
			{URL: testserver.BlogOrigin + "/hello", Key: "second-widget"}},
	} {
		for _, p := range page {
			assert.Equal(t, fmt.Sprintf("%+v has the thread", p), blog.Thread(blog.Visitor, p).Thread != nil, want)
		}
	}

	must(blog.Operator.RemovePost(s.Ctx, posts[0].ID, "*", "Off topic."))
	assert.Equal(t, "the removed thread is closed", blog.Thread(ada, page).Closed != "", true)
	assert.Equal(t, "a comment there",
		testserver.StatusOf(ada.CommentOnPage(s.Ctx, client.NewEmbedComment{EmbedPage: page, Text: "Hi"})), 403)
}

func TestVisitorsCannotPublishTitlesOrTakeOverPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")

	for i, in := range []client.NewEmbedComment{
		{EmbedPage: testserver.BlogPage("/a"), Title: testserver.HeldText},
		{EmbedPage: testserver.BlogPage("/see%20%62it.ly/abc%"), Title: "Harmless"},
	} {
		in.Text = fmt.Sprint("A fine article, part ", i)
		post := must(blog.Visitor.Post(s.Ctx, blog.Send(ada, in).PostID))
		assert.Equal(t, "a thread that the rules object to", []string{post.Title, post.Body},
			[]string{"blog.example", testserver.BlogOrigin})
	}

	blog.Send(ada, client.NewEmbedComment{
		EmbedPage: testserver.BlogPage("/b"),
		Title:     "Only held comments",
		Text:      testserver.HeldText,
	})
	listPages(s, "blog")
	assert.Equal(t, "listed threads", len(must(blog.Visitor.Topics(s.Ctx, client.Page{})).Items), 2)

	blog.Comment(ada, client.EmbedPage{URL: testserver.BlogOrigin + "/a", Key: "mine"}, "Under my own key")
	blog.WantTexts(testserver.BlogPage("/a"), "A fine article, part 0")
	blog.WantTexts(client.EmbedPage{URL: testserver.BlogOrigin + "/moved", Key: "mine"}, "Under my own key")

	linked := blog.Comment(ada, testserver.BlogPage("/old"), "On the linked page")
	must(blog.Operator.LinkPage(s.Ctx, linked.PostID, testserver.BlogPage("/old")))
	keyed := client.EmbedPage{URL: testserver.BlogOrigin + "/old", Key: "post-7"}
	blog.WantTexts(keyed, "On the linked page")
	blog.Comment(ada, client.EmbedPage{URL: testserver.BlogOrigin + "/elsewhere", Key: keyed.Key},
		"Squatting on the key")
	blog.WantTexts(keyed, "On the linked page")
}

func TestLaterCommentCompletesTheTitle(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	must(blog.Operator.SetEmbedSettings(s.Ctx,
		domain.EmbedSettings{Origins: []string{testserver.BlogOrigin}, Guests: domain.GuestsAllowed}))
	token, _ := browser.New(t, s.URL, testserver.BlogOrigin, "blog").Tokens("guestName", "Robin")
	guest := s.Client(token, "blog")
	ada := s.MemberIn("ada", "blog").Client

	for i, step := range []struct {
		by                *client.Client
		path, title, want string
	}{
		{guest, "/a", "By a guest", "blog.example"}, {guest, "/a", "By a guest", "blog.example"},
		{ada, "/a", testserver.HeldText, "blog.example"}, {ada, "/a", "Tomatoes", "Tomatoes"},
		{blog.Operator, "/a", "Changed", "Tomatoes"},
		{blog.Operator, "/b", "", "blog.example/b"}, {blog.Operator, "/b", "Compost", "Compost"},
	} {
		m := must(step.by.CommentOnPage(s.Ctx, client.NewEmbedComment{
			EmbedPage: testserver.BlogPage(step.path),
			Title:     step.title,
			Text:      fmt.Sprint("Remark ", i),
		}))
		post := must(s.Node.Services().Posts.Post(s.Ctx, m.PostID))
		assert.Equal(t, fmt.Sprint("step ", i, ": the title"), post.Title, step.want)
		assert.Equal(t, fmt.Sprint("step ", i, ": visible"), post.Visible(), true)
		assert.Equal(t, fmt.Sprint("step ", i, ": not marked as edited"), post.EditedAt.IsZero(), true)
		assert.Equal(t, "the thread is listed",
			blog.Thread(blog.Visitor, testserver.BlogPage(step.path)).Thread != nil, true)
	}

	listPages(s, "blog")
	titles := titlesOf(blog.Visitor.Topics(s.Ctx, client.Page{}))
	assert.Equal(t, "the topic list has the completed title", slices.Contains(titles, "Compost"), true)
}

func TestThreadShowsEachViewerTheirOwn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	page := testserver.BlogPage("/hello")
	shown := blog.Send(ada, client.NewEmbedComment{
		EmbedPage: page,
		Format:    domain.Markdown,
		Text:      "**Hi** @ada <script>{{x}}</script> [gallery]",
	})

	blog.Send(ada, client.NewEmbedComment{EmbedPage: page, ParentID: shown.ID, Text: "Plain <b>text</b>\nin two lines"})
	held := blog.Comment(ada, page, testserver.HeldText)
	rows := blog.Thread(blog.Visitor, page).Rows
	assert.Equal(t, "a visitor's rows", len(rows), 2)
	assert.Contains(t, "Markdown", rows[0].HTML, "<strong>Hi</strong>", `href="`+s.URL+`/u/ada"`, "&lt;script&gt;")
	assert.Equal(t, "plain text", rows[1].HTML, "<p>Plain &lt;b&gt;text&lt;/b&gt;<br>\nin two lines</p>")

	query := "?space=blog&url=" + url.QueryEscape(page.URL)
	own := s.Do("", "POST", "/api/embed/thread"+query+"&lang=de-AT", "access_token="+ada.Token(),
		"Content-Type", "application/x-www-form-urlencoded")
	assert.Contains(t, "the author's view", own.Body, `"status":"held"`, `"reason":"`, `"language":"de"`, `"viewer":{`)

	fragment := must(ada.EmbedFragment(s.Ctx, page))
	assert.Contains(t, "the fragment", fragment, "2 comments", "<strong>Hi</strong>",
		s.URL+"/posts/"+shown.PostID.String())
	assert.Lacks(t, "the fragment", fragment, "bit.ly", "<script", "{{", "[gallery]", " id=")
	assert.Equal(t, "counts",
		must(ada.EmbedCounts(s.Ctx, testserver.BlogPage("/none"), page, client.EmbedPage{URL: "mailto:a"})),
		[]int{0, 2, 0})
	assert.Equal(t, "caching", s.Get("", "/api/embed/counts"+query).Header.Get("Cache-Control"), "public, max-age=60")

	wantAppeal := func(want string) {
		t.Helper()
		assert.Equal(t, "the appeal", blog.Thread(ada, page).Rows[2].Appeal, want)
	}

	must(blog.Operator.RemoveComment(s.Ctx, held.PostID, held.ID, "*", "Spam."))
	wantAppeal("available")
	s.Do(ada.Token(), "POST", "/api/tickets", `{"kind":"appeal","subjectKind":"comment","subject":"`+
		held.ID.String()+`","text":"Please look again."}`).Want(201)
	wantAppeal("open")

	must(blog.Operator.LockPost(s.Ctx, shown.PostID))
	assert.Equal(t, "the lock shows", blog.Thread(ada, page).Closed != "", true)

	must(s.Operator.ChangeSpace(s.Ctx, "blog", domain.SpaceChange{Public: new(false)}))
	for _, route := range []string{"thread", "counts", "fragment"} {
		assert.Equal(t, route+" of a private space", s.Get(ada.Token(), "/api/embed/"+route+query).Status, 404)
	}
}

func TestCommentingWithoutScripts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	link := "/embed/thread?space=blog&url=" + url.QueryEscape(testserver.BlogOrigin+"/hello")

	assert.Contains(t, "the fragment", must(blog.Visitor.EmbedFragment(s.Ctx, testserver.BlogPage("/hello"))),
		strings.ReplaceAll(s.URL+link, "&", "&amp;"))
	s.Get("", link).Want(200, "Sign in to comment")
	s.Do(ada.Token(), "POST", link, "text=Kept%07").Want(400, "Kept", "control characters")

	posted := s.Do(ada.Token(), "POST", link, "text=First!")
	blog.WantTexts(testserver.BlogPage("/hello"), "First!")
	thread := "/posts/" + blog.Thread(ada, testserver.BlogPage("/hello")).Thread.ID.String()
	assert.Contains(t, "the redirect", posted.Location(), thread+"?comment=")
	assert.Equal(t, "the link afterwards", s.Get("", link).Location(), thread)
}
