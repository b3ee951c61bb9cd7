package content_test

import (
	"fmt"
	"net/url"
	"strings"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/widgetauth"
)

func TestStoryFirstCommentCreatesOneThread(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada, page := s.member("ada"), at("/hello/")
	s.equal("before the first comment", s.thread(ada, page).Thread == nil, true)
	for what, in := range map[string]client.NewEmbedComment{
		"no text":           {EmbedPage: page},
		"another site":      {EmbedPage: client.EmbedPage{URL: "https://blog.example.evil.example/"}, Text: "Hi"},
		"a key without URL": {EmbedPage: client.EmbedPage{Key: "k"}, Text: "Hi"},
	} {
		s.equal(what, statusOf(ada.CommentOnPage(s.ctx, in)), 400)
	}
	made := make([]client.Comment, 8)
	var wg sync.WaitGroup
	enable := s.DisableBarrier()
	for i := range made {
		wg.Go(func() {
			made[i] = must(ada.CommentOnPage(s.ctx,
				client.NewEmbedComment{Title: "Hello", Text: fmt.Sprint("Reply ", i),
					EmbedPage: client.EmbedPage{URL: fmt.Sprint("http://www.blog.example//hello/?fbclid=", i)}}))
		})
	}
	wg.Wait()
	enable()
	for _, m := range made {
		s.equal("the thread of a concurrent comment", m.PostID, made[0].PostID)
	}
	posts := must(s.operator.Feed(s.ctx, client.Page{})).Items
	if len(posts) == 0 {
		t.Fatal("the thread is not listed")
	}
	s.equal("threads", []any{len(posts), posts[0].Title, posts[0].Author.Name}, []any{1, "Hello", "blog.example"})
	s.equal("the commenter deleting it", statusOf(ada.DeletePost(s.ctx, posts[0].ID, "*")), 403)

	for want, page := range map[bool][]client.EmbedPage{
		true: {{URL: blog + "/amp/1", Canonical: blog + "/hello"},
			{URL: blog + "/hello", Canonical: "https://x.example/"}},
		false: {at("/hello?p=2"), at("/Hello"), {URL: blog + "/hello", Key: "second-widget"}},
	} {
		for _, p := range page {
			s.equal(fmt.Sprintf("%+v has the thread", p), s.thread(s.visitor, p).Thread != nil, want)
		}
	}
	must(s.operator.RemovePost(s.ctx, posts[0].ID, "*", "Off topic."))
	s.equal("the removed thread is closed", s.thread(ada, page).Closed != "", true)
	s.equal("a comment there", statusOf(ada.CommentOnPage(s.ctx, client.NewEmbedComment{EmbedPage: page, Text: "Hi"})),
		403)
}

func TestVisitorsCannotPublishTitlesOrTakeOverPages(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada := s.member("ada")
	for i, in := range []client.NewEmbedComment{
		{EmbedPage: at("/a"), Title: heldText}, {EmbedPage: at("/see%20%62it.ly/abc%"), Title: "Harmless"},
	} {
		in.Text = fmt.Sprint("A fine article, part ", i)
		post := must(s.visitor.Post(s.ctx, s.send(ada, in).PostID))
		s.equal("a thread that the rules object to", []string{post.Title, post.Body}, []string{"blog.example", blog})
	}
	s.send(ada, client.NewEmbedComment{EmbedPage: at("/b"), Title: "Only held comments", Text: heldText})
	s.equal("listed threads", len(must(s.visitor.Topics(s.ctx, client.Page{})).Items), 2)

	s.comment(ada, client.EmbedPage{URL: blog + "/a", Key: "mine"}, "Under my own key")
	s.shows(at("/a"), "A fine article, part 0")
	s.shows(client.EmbedPage{URL: blog + "/moved", Key: "mine"}, "Under my own key")

	linked := s.comment(ada, at("/old"), "On the linked page")
	must(s.operator.LinkPage(s.ctx, linked.PostID, at("/old")))
	keyed := client.EmbedPage{URL: blog + "/old", Key: "post-7"}
	s.shows(keyed, "On the linked page")
	s.comment(ada, client.EmbedPage{URL: blog + "/elsewhere", Key: keyed.Key}, "Squatting on the key")
	s.shows(keyed, "On the linked page")
}

func TestLaterCommentCompletesTheTitle(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	must(s.operator.SetEmbedSettings(s.ctx,
		domain.EmbedSettings{Origins: []string{blog}, Guests: domain.GuestsAllowed}))
	token, _ := widgetauth.New(t, s.URL, blog, "blog").Tokens("guestName", "Robin")
	guest, ada := s.Client(token, "blog"), s.member("ada")
	for i, step := range []struct {
		by                *client.Client
		path, title, want string
	}{
		{guest, "/a", "By a guest", "blog.example"}, {guest, "/a", "By a guest", "blog.example"},
		{ada, "/a", heldText, "blog.example"}, {ada, "/a", "Tomatoes", "Tomatoes"},
		{s.operator, "/a", "Changed", "Tomatoes"},
		{s.operator, "/b", "", "blog.example/b"}, {s.operator, "/b", "Compost", "Compost"},
	} {
		m := must(step.by.CommentOnPage(s.ctx,
			client.NewEmbedComment{EmbedPage: at(step.path), Title: step.title, Text: fmt.Sprint("Remark ", i)}))
		post := must(s.Node.Services().Posts.Post(s.ctx, m.PostID))
		s.equal(fmt.Sprint("step ", i), []any{post.Title, post.Visible(), post.EditedAt.IsZero()},
			[]any{step.want, true, true})
		s.equal("the thread is listed", s.thread(s.visitor, at(step.path)).Thread != nil, true)
	}
	s.contains(fmt.Sprint(must(s.visitor.Topics(s.ctx, client.Page{})).Items), "Compost")
}

func TestThreadShowsEachViewerTheirOwn(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada, page := s.member("ada"), at("/hello")
	shown := s.send(ada, client.NewEmbedComment{EmbedPage: page, Format: domain.Markdown,
		Text: "**Hi** @ada <script>{{x}}</script> [gallery]"})
	s.send(ada, client.NewEmbedComment{EmbedPage: page, ParentID: shown.ID, Text: "Plain <b>text</b>\nin two lines"})
	held := s.comment(ada, page, heldText)
	rows := s.thread(s.visitor, page).Rows
	s.equal("a visitor's rows", len(rows), 2)
	s.contains(rows[0].HTML, "<strong>Hi</strong>", `href="`+s.URL+`/u/ada"`, "&lt;script&gt;")
	s.equal("plain text", rows[1].HTML, "<p>Plain &lt;b&gt;text&lt;/b&gt;<br>\nin two lines</p>")

	query := "?space=blog&url=" + url.QueryEscape(page.URL)
	own := s.request(s.visitor, "POST", "/api/embed/thread"+query+"&lang=de-AT", "access_token="+ada.Token())
	s.contains(own.Body, `"status":"held"`, `"reason":"`, `"language":"de"`, `"viewer":{`)
	fragment := must(ada.EmbedFragment(s.ctx, page))
	s.contains(fragment, "2 comments", "<strong>Hi</strong>", s.URL+"/posts/"+shown.PostID.String())
	for _, unsafe := range []string{"bit.ly", "<script", "{{", "[gallery]", " id="} {
		s.equal("the fragment has "+unsafe, strings.Contains(fragment, unsafe), false)
	}
	s.equal("counts", must(ada.EmbedCounts(s.ctx, at("/none"), page, client.EmbedPage{URL: "mailto:a"})),
		[]int{0, 2, 0})
	s.equal("caching", s.request(s.visitor, "GET", "/api/embed/counts"+query, "").Header.Get("Cache-Control"),
		"public, max-age=60")

	appealIs := func(want string) {
		t.Helper()
		s.equal("the appeal", s.thread(ada, page).Rows[2].Appeal, want)
	}
	must(s.operator.RemoveComment(s.ctx, held.PostID, held.ID, "*", "Spam."))
	appealIs("available")
	appeal := s.request(ada, "POST", "/api/tickets", `{"kind":"appeal","subjectKind":"comment","subject":"`+
		held.ID.String()+`","text":"Please look again."}`, "Content-Type", "application/json")
	s.equal(appeal.Body, appeal.Status, 201)
	appealIs("open")
	must(s.operator.LockPost(s.ctx, shown.PostID))
	s.equal("the lock shows", s.thread(ada, page).Closed != "", true)

	must(s.Operator.ChangeSpace(s.ctx, "blog", domain.SpaceChange{Public: new(false)}))
	for _, route := range []string{"thread", "counts", "fragment"} {
		s.equal(route+" of a private space", s.request(ada, "GET", "/api/embed/"+route+query, "").Status, 404)
	}
}

func TestCommentingWithoutScripts(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada, link := s.member("ada"), "/embed/thread?space=blog&url="+url.QueryEscape(blog+"/hello")
	s.contains(must(s.visitor.EmbedFragment(s.ctx, at("/hello"))), strings.ReplaceAll(s.URL+link, "&", "&amp;"))
	s.contains(s.request(s.visitor, "GET", link, "").Body, "Sign in to comment")
	s.contains(s.request(ada, "POST", link, "text=Kept%07").Body, "Kept", "control characters")
	posted := s.request(ada, "POST", link, "text=First!")
	s.shows(at("/hello"), "First!")
	thread := "/posts/" + s.thread(ada, at("/hello")).Thread.ID.String()
	s.contains(posted.Header.Get("Location"), thread+"?comment=")
	s.equal("the link afterwards", s.request(s.visitor, "GET", link, "").Header.Get("Location"), thread)
}
