package spaces_test

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mmcdole/gofeed"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/widgetauth"
)

const publicURL = "https://forum.example.org"

// newPublicSite has a public URL that differs from its address, and golf is public.
func newPublicSite(t *testing.T) *site {
	s := newSite(t, func(c *config.Config) { c.PublicURL = publicURL })
	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(true)}))
	return s
}

// download requests a path or a public URL from this server, and follows no redirect.
func (s *site) download(token, url string, header ...string) widgetauth.Response {
	return s.Do(s.t, token, "GET", strings.TrimPrefix(url, publicURL), "", header...)
}

// atom parses a feed. gofeed tolerates malformed XML, so the strict decoder reads it first.
func (s *site) atom(path string) *gofeed.Feed {
	s.t.Helper()
	d := s.download("", path)
	s.equal(path, d.Header.Get("Content-Type"), "application/atom+xml; charset=utf-8")
	must(0, xml.Unmarshal([]byte(d.Body), new(struct{})))
	f := must(gofeed.NewParser().ParseString(d.Body))
	s.equal("the feed's own link", f.FeedLink, publicURL+path)
	return f
}

func entryTitles(f *gofeed.Feed) (titles []string) {
	for _, item := range f.Items {
		titles = append(titles, item.Title)
	}
	return titles
}

// decidedComment writes a comment and checks its status in the read model.
func (s *site) decidedComment(by person, post domain.ID, text string, want domain.Status) client.Comment {
	s.t.Helper()
	c := must(by.CreateComment(s.ctx, "", post, domain.ID{}, text))
	s.wantCommentStatus(by, c, want)
	return c
}

func (s *site) wantCommentStatus(by person, c client.Comment, want domain.Status) {
	s.t.Helper()
	listed := slices.ContainsFunc(must(by.Comments(s.ctx, c.PostID, client.Page{})).Items,
		func(got client.Comment) bool { return got.ID == c.ID && got.Status == want })
	s.equal("the comment is listed as "+want.String(), listed, true)
}

func (s *site) wantPostStatus(by person, id domain.ID, want domain.Status) {
	s.t.Helper()
	s.equal("the post's status", must(by.Thread(s.ctx, id, client.Page{})).Post.Status, want)
}

func TestStoryFeeds(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	s.equal("entries of an empty site", len(s.atom("/feed.atom").Items), 0)
	ada := s.person("ada", "")
	const awkward = `Tea & <b>"cake"</b> ]]> for two`
	first := s.post(ada, "", awkward)
	s.until("the clock has advanced", func() bool { return time.Since(first.CreatedAt) > 2*time.Millisecond })
	s.post(ada, "golf", "Putting in the rain")
	comment := s.decidedComment(ada, first.ID, "Scones \uffff please\nand jam", domain.Approved)
	thread := "/posts/" + first.ID.String()

	site := s.atom("/feed.atom")
	s.equal("the site's feed", entryTitles(site), []string{"Putting in the rain", awkward})
	s.equal("the space's feed", entryTitles(s.atom("/spaces/golf/feed.atom")), []string{"Putting in the rain"})
	replies := s.atom(thread + "/feed.atom")
	s.equal("the thread's feed", entryTitles(replies), []string{"Re: " + awkward, awkward})
	post := site.Items[1]
	s.equal("the post's link and author", post.Link+" "+post.Author.Name, publicURL+thread+" ada")
	s.equal("the post's ID in both feeds", replies.Items[1].GUID, post.GUID)
	s.contains("the post", post.Content, "&lt;b&gt;")
	s.contains("the comment", replies.Items[0].Content, "Scones \ufffd please<br")
	s.contains("the comment's link", replies.Items[0].Link, publicURL+thread+"?comment="+comment.ID.String())

	etag := s.download("", "/feed.atom").Header.Get("ETag")
	s.equal("an unchanged feed", s.download("", "/feed.atom", "If-None-Match", etag).Status, 304)
	must(ada.EditPost(s.ctx, first.ID, "*", "Coffee for two", "Coffee instead"))
	s.equal("the edited title", s.atom("/feed.atom").Items[1].Title, "Coffee for two")
	s.equal("the ID after an edit", s.atom("/feed.atom").Items[1].GUID, post.GUID)
	s.equal("a changed feed", s.download("", "/feed.atom", "If-None-Match", etag).Status, 200)
}

func TestCrawlerMetadata(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion,
		client.SiteChange{Name: new("Clubs"), Description: new("Games & sports"), Rules: new("Be kind.")}))
	thread := "/posts/" + s.post(s.person("ada", ""), "golf", `A "hole" in <one>`).ID.String()
	s.contains("robots.txt", s.download("", "/robots.txt").Body, "\nSitemap: "+publicURL+"/sitemap.xml\n")
	var sitemap struct {
		URLs []string `xml:"url>loc"`
	}
	must(0, xml.Unmarshal([]byte(s.download("", "/sitemap.xml").Body), &sitemap))
	s.equal("the sitemap", strings.ReplaceAll(strings.Join(sitemap.URLs, " "), publicURL, "@"),
		"@/ @/spaces/golf @/rules @"+thread)
	for _, url := range sitemap.URLs {
		page := s.download("", url+"?utm_source=mail", "X-Forwarded-Host", "other.example").Body
		s.contains(url, page, `<link rel="canonical" href="`+url+`">`, `property="og:url" content="`+url+`"`,
			`title="Clubs" href="`+publicURL+`/feed.atom"`)
		s.equal("noindex on "+url, strings.Contains(page, "noindex"), false)
	}
	s.contains("the home page", s.download("", "/").Body, `name="description" content="Games &amp; sports"`)
	s.contains("the thread", s.download("", thread).Body, `"og:title" content="A &#34;hole&#34; in &lt;one&gt;"`,
		`"og:type" content="article"`, publicURL+thread+"/feed.atom", publicURL+"/spaces/golf/feed.atom")
	for _, path := range []string{"/search?q=hole", "/login", "/signup", "/posts/nothing"} {
		s.contains(path, s.download("", path).Body, `<meta name="robots" content="noindex">`)
	}
}

// hideContent writes the secret word in every way that anonymous readers must not see. It returns a post that has a
// published revision, and the posts that have none or are private.
func (s *site) hideContent(ada person) (public domain.ID, hidden []domain.ID) {
	public = s.post(ada, "golf", "Putting in the rain").ID
	s.decidedComment(ada, public, secret+" "+shortened, domain.Held)
	removed := s.decidedComment(ada, public, "A remark on "+secret, domain.Approved)
	must(s.Operator.RemoveComment(s.ctx, public, removed.ID, "*", "No."))
	s.wantCommentStatus(ada, removed, domain.Rejected)
	edited := s.decidedComment(ada, public, "Bring an umbrella", domain.Approved)
	must(ada.EditComment(s.ctx, public, edited.ID, "*", shortened+" "+secret))
	s.wantCommentStatus(ada, edited, domain.Held)
	must(ada.EditPost(s.ctx, public, "*", secret, "Edited: "+secret+" "+shortened))
	s.wantPostStatus(ada, public, domain.Held)

	rejected, takenDown := s.held(ada, "golf"), s.post(ada, "", "Once public: "+secret).ID
	must(s.Operator.Decide(s.ctx, rejected.ID, "*", "reject", "No."))
	s.wantPostStatus(ada, rejected.Subject, domain.Rejected)
	must(s.Operator.RemovePost(s.ctx, takenDown, "*", "No."))
	s.wantPostStatus(ada, takenDown, domain.Rejected)
	return public, []domain.ID{rejected.Subject, takenDown, s.post(ada, "", secret+"? "+shortened).ID,
		s.post(ada, "chess", "Members discuss "+secret).ID}
}

// previewOf returns the parts of a page that link previews, crawlers and feed readers use.
func previewOf(page string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(page, "\n"), func(line string) bool {
		return !strings.HasPrefix(line, "<meta") && !strings.HasPrefix(line, "<link")
	}), "\n")
}

func TestOpenWebShowsOnlyPublicContent(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	ada := s.person("ada", "member", "chess")
	public, hidden := s.hideContent(ada)
	thread := "/posts/" + public.String()
	forbidden, closed := []string{secret, "bit.ly", "chess"}, []string{"/spaces/chess"}
	for _, id := range hidden {
		forbidden, closed = append(forbidden, id.String()), append(closed, "/posts/"+id.String())
	}
	clean := func(what, text string) {
		t.Helper()
		if i := slices.IndexFunc(forbidden, func(word string) bool { return strings.Contains(text, word) }); i >= 0 {
			t.Errorf("%s reveals %s: %s", what, forbidden[i], text)
		}
	}
	for _, token := range []string{"", ada.Token(), s.Operator.Token()} {
		for _, path := range []string{"/feed.atom", "/spaces/golf/feed.atom", thread + "/feed.atom", "/sitemap.xml",
			"/sitemap-1-of-1.xml", thread} {
			text := s.download(token, path).Body
			if path == thread {
				text = previewOf(text)
			}
			s.contains(path, text, public.String())
			clean(path, text)
		}
		for _, path := range closed {
			s.equal("the feed of "+path, s.download(token, path+"/feed.atom").Status, 404)
			page := s.download(token, path)
			if clean(path, previewOf(page.Body)); page.Status == 200 {
				s.contains(path, page.Body, `content="noindex"`)
			}
		}
	}
	s.contains("the thread's feed", s.download("", thread+"/feed.atom").Body,
		"Bring an umbrella", "Putting in the rain")
	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(false)}))
	forbidden = append(forbidden, "golf", public.String())
	clean("the feed after the space became private", s.download("", "/feed.atom").Body)
	clean("the sitemap after the space became private", s.download("", "/sitemap.xml").Body)
}

func TestFeedsShowPublishedImages(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	upload := func(by *client.Client, seed uint64) client.AttachmentRef {
		file := testimage.JPEG(testimage.Photo(seed, 96, 64))
		return client.AttachmentRef{ID: must(by.UploadImage(s.ctx, file)).ID, Alt: `A "fern"`}
	}
	tag := func(ref client.AttachmentRef) string {
		url := publicURL + "/images/" + ref.ID.String()
		return `<p><a href="` + url + `/full"><img src="` + url +
			`/thumbnail" width="96" height="64" alt="A &#34;fern&#34;"/></a></p>`
	}
	first, second := upload(s.Operator, 1), upload(s.Operator, 2)
	post := must(s.Operator.CreatePostWithImages(s.ctx, "", "My garden", "It has ferns.", first))
	must(s.Operator.CreateCommentWithImages(s.ctx, "",
		client.NewComment{Post: post.ID, Images: []client.AttachmentRef{second}}))
	ada := s.person("ada", "")
	held := s.decidedComment(ada, post.ID, "Mine are taller.", domain.Approved)
	must(ada.SetCommentImages(s.ctx, post.ID, held.ID, "*", upload(ada.Client, 3)))

	entries := s.atom("/posts/" + post.ID.String() + "/feed.atom").Items
	s.equal("a newcomer's held edit shows an image", strings.Contains(entries[0].Content, "<img"), false)
	s.equal("a comment without text", entries[1].Content, tag(second))
	s.contains("the post", entries[2].Content, "It has ferns.", tag(first))
	s.contains("the site's feed", s.atom("/feed.atom").Items[0].Content, tag(first))
}
