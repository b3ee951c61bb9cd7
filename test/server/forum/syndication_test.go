package forum_test

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mmcdole/gofeed"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
)

func entryTitles(f *gofeed.Feed) (titles []string) {
	for _, item := range f.Items {
		titles = append(titles, item.Title)
	}
	return titles
}

func TestStoryFeeds(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	assert.Equal(t, "entries of an empty site", len(atomFeed(s, "/feed.atom").Items), 0)

	ada := s.Member("ada")
	const awkward = `Tea & <b>"cake"</b> ]]> for two`
	first := s.Post(ada, "", awkward)
	s.Until("the clock has advanced", func() bool { return time.Since(first.CreatedAt) > 2*time.Millisecond })
	s.Post(ada, "golf", "Putting in the rain")
	comment := s.Comment(ada, first.ID, "Scones \uffff please\nand jam")
	wantInCommentList(s, ada, comment, domain.Approved)
	thread := "/posts/" + first.ID.String()

	site := atomFeed(s, "/feed.atom")
	assert.Equal(t, "the site's feed", entryTitles(site), []string{"Putting in the rain", awkward})
	assert.Equal(t, "the space's feed", entryTitles(atomFeed(s, "/spaces/golf/feed.atom")),
		[]string{"Putting in the rain"})

	replies := atomFeed(s, thread+"/feed.atom")
	assert.Equal(t, "the thread's feed", entryTitles(replies), []string{"Re: " + awkward, awkward})
	post := site.Items[1]
	assert.Equal(t, "the post's link and author", post.Link+" "+post.Author.Name, publicURL+thread+" ada")
	assert.Equal(t, "the post's ID in both feeds", replies.Items[1].GUID, post.GUID)
	assert.Contains(t, "the post", post.Content, "&lt;b&gt;")
	assert.Contains(t, "the comment", replies.Items[0].Content, "Scones \ufffd please<br")
	assert.Contains(t, "the comment's link", replies.Items[0].Link, publicURL+thread+"?comment="+comment.ID.String())

	etag := s.Get("", "/feed.atom").Header.Get("ETag")
	assert.Equal(t, "an unchanged feed", s.Get("", "/feed.atom", "If-None-Match", etag).Status, 304)
	must(ada.EditPost(s.Ctx, first.ID, "*", "Coffee for two", "Coffee instead"))
	assert.Equal(t, "the edited title", atomFeed(s, "/feed.atom").Items[1].Title, "Coffee for two")
	assert.Equal(t, "the ID after an edit", atomFeed(s, "/feed.atom").Items[1].GUID, post.GUID)
	assert.Equal(t, "a changed feed", s.Get("", "/feed.atom", "If-None-Match", etag).Status, 200)
}

func TestCrawlerMetadata(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion,
		client.SiteChange{Name: new("Clubs"), Description: new("Games & sports"), Rules: new("Be kind.")}))
	thread := "/posts/" + s.Post(s.Member("ada"), "golf", `A "hole" in <one>`).ID.String()

	assert.Contains(t, "robots.txt", s.Get("", "/robots.txt").Body, "\nSitemap: "+publicURL+"/sitemap.xml\n")
	var sitemap struct {
		URLs []string `xml:"url>loc"`
	}

	must(0, xml.Unmarshal([]byte(s.Get("", "/sitemap.xml").Body), &sitemap))
	assert.Equal(t, "the sitemap", strings.ReplaceAll(strings.Join(sitemap.URLs, " "), publicURL, "@"),
		"@/ @/spaces/golf @/rules @"+thread)
	for _, url := range sitemap.URLs {
		page := s.Get("", pathOf(url)+"?utm_source=mail", "X-Forwarded-Host", "other.example").Body
		assert.Contains(t, url, page, `<link rel="canonical" href="`+url+`">`, `property="og:url" content="`+url+`"`,
			`title="Clubs" href="`+publicURL+`/feed.atom"`)
		assert.Lacks(t, url, page, "noindex")
	}

	assert.Contains(t, "the home page", s.Get("", "/").Body, `name="description" content="Games &amp; sports"`)
	assert.Contains(t, "the thread", s.Get("", thread).Body, `"og:title" content="A &#34;hole&#34; in &lt;one&gt;"`,
		`"og:type" content="article"`, publicURL+thread+"/feed.atom", publicURL+"/spaces/golf/feed.atom")
	for _, path := range []string{"/search?q=hole", "/login", "/signup", "/posts/nothing"} {
		assert.Contains(t, path, s.Get("", path).Body, `<meta name="robots" content="noindex">`)
	}
}

// previewOf returns the parts of a page that link previews, crawlers and feed readers use.
func previewOf(page string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(page, "\n"), func(line string) bool {
		return !strings.HasPrefix(line, "<meta") && !strings.HasPrefix(line, "<link")
	}), "\n")
}

func TestOpenWebShowsOnlyPublicContent(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	ada := s.MemberOf("ada", "member", "chess")
	public, hidden := hideContent(s, ada)
	thread := "/posts/" + public.String()
	forbidden := []string{secret, "bit.ly", "chess"}
	closed := []string{"/spaces/chess"}

	for _, id := range hidden {
		forbidden = append(forbidden, id.String())
		closed = append(closed, "/posts/"+id.String())
	}

	for _, token := range []string{"", ada.Token(), s.Operator.Token()} {
		for _, path := range []string{"/feed.atom", "/spaces/golf/feed.atom", thread + "/feed.atom", "/sitemap.xml",
			"/sitemap-1-of-1.xml", thread} {
			text := s.Get(token, path).Body
			if path == thread {
				text = previewOf(text)
			}
			assert.Contains(t, path, text, public.String())
			assert.Lacks(t, path, text, forbidden...)
		}
		for _, path := range closed {
			assert.Equal(t, "the feed of "+path, s.Get(token, path+"/feed.atom").Status, 404)
			page := s.Get(token, path)
			assert.Lacks(t, path, previewOf(page.Body), forbidden...)
			if page.Status == 200 {
				assert.Contains(t, path, page.Body, `content="noindex"`)
			}
		}
	}

	assert.Contains(t, "the thread's feed", s.Get("", thread+"/feed.atom").Body, "Bring an umbrella",
		"Putting in the rain")
	must(s.Operator.ChangeSpace(s.Ctx, "golf", domain.SpaceChange{Public: new(false)}))
	forbidden = append(forbidden, "golf", public.String())
	assert.Lacks(t, "the feed after the space became private", s.Get("", "/feed.atom").Body, forbidden...)
	assert.Lacks(t, "the sitemap after the space became private", s.Get("", "/sitemap.xml").Body, forbidden...)
}

func TestFeedsShowPublishedImages(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))

	upload := func(by *client.Client, seed uint64) client.AttachmentRef {
		file := testimage.JPEG(testimage.Photo(seed, 96, 64))
		return client.AttachmentRef{ID: must(by.UploadImage(s.Ctx, file)).ID, Alt: `A "fern"`}
	}

	tag := func(ref client.AttachmentRef) string {
		url := publicURL + "/images/" + ref.ID.String()
		return `<p><a href="` + url + `/full"><img src="` + url +
			`/thumbnail" width="96" height="64" alt="A &#34;fern&#34;"/></a></p>`
	}

	first := upload(s.Operator, 1)
	second := upload(s.Operator, 2)
	post := must(s.Operator.CreatePost(s.Ctx, "", "My garden", "It has ferns.", client.WithImages(first)))
	must(s.Operator.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "", client.WithImages(second)))
	ada := s.Member("ada")
	held := s.Comment(ada, post.ID, "Mine are taller.")
	wantInCommentList(s, ada, held, domain.Approved)
	must(ada.SetCommentImages(s.Ctx, post.ID, held.ID, "*", upload(ada.Client, 3)))

	entries := atomFeed(s, "/posts/"+post.ID.String()+"/feed.atom").Items
	assert.Lacks(t, "a newcomer's held edit shows an image", entries[0].Content, "<img")
	assert.Equal(t, "a comment without text", entries[1].Content, tag(second))
	assert.Contains(t, "the post", entries[2].Content, "It has ferns.", tag(first))
	assert.Contains(t, "the site's feed", atomFeed(s, "/feed.atom").Items[0].Content, tag(first))
}
