package web

import (
	"cmp"
	"html"
	"net/http"
	"net/url"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
)

// metadata describes a page to search engines, link previews and feed readers. It is the same for every viewer, and
// holds only what an anonymous reader can see.
type metadata struct {
	SiteName           string
	Canonical          string
	Title, Description string
	Published          time.Time // zero unless the page is a thread
	Image              *api.Logo
	Feeds              []feedLink
}

type feedLink struct{ Title, URL string }

// Tags returns the metadata's part of the page's head.
func (m *metadata) Tags() []Fragment {
	key := struct {
		texts     [4]string
		published time.Time
		image     api.Logo
		feeds     [3]feedLink // of the thread, the space and the site
	}{texts: [...]string{m.SiteName, m.Canonical, m.Title, m.Description}, published: m.Published}
	copy(key.feeds[:], m.Feeds)
	if m.Image != nil {
		key.image = *m.Image
	}
	return []Fragment{{Template: "metadata", Data: m, Key: key, Bytes: len(m.Canonical) + len(m.Description)}}
}

// FeedPath returns the path of the Atom feed of a page: the home page, a category, a space or a thread.
func FeedPath(page string) string {
	path, _, _ := strings.Cut(page, "?")
	return strings.TrimSuffix(path, "/") + "/feed.atom" + page[len(path):]
}

// SiteName returns the site's name, or the product's if none is set.
func (g *Web) SiteName() string { return cmp.Or(g.Site().Name, Product) }

// metadataOf returns nil for a page that must not be indexed, which is every page that is not listed here.
func (g *Web) metadataOf(c *edge.Call, status int, v *View) *metadata {
	if status != http.StatusOK || c.IsPost() || !g.IsPublic(c.Space) {
		return nil
	}
	m := &metadata{SiteName: g.SiteName(), Title: v.Title}
	m.addFeed(m.SiteName, g.Home()+FeedPath("/"))
	path := c.Route.Pattern
	if c.Space != nil {
		m.addFeed(c.Space.Name, g.Home()+FeedPath(LinkToSpace(c.Space.Slug)))
	}
	switch path {
	case "/categories", "/spaces":
	case "/":
		m.Title = g.SiteName()
		if category, err := c.CategoryInQuery(); err == nil && category.Slug != "" {
			m.Title = category.Name
			m.Description = category.Description
			m.addFeed(category.Name, g.Home()+FeedPath(LinkToSpace(domain.CategoryKey(category.Slug))))
		}
	case "/spaces/{space}":
		path = LinkToSpace(c.Space.Slug)
		m.Title = c.Space.Name
	case "/rules":
		m.Description = g.Summary(domain.PlainText, g.Site().Rules)
	case "/privacy":
		m.Description = g.Summary(domain.PlainText, g.Site().Privacy)
	case "/posts/{post}":
		found := g.publishedPost(c, v.Post)
		if found == nil || found.Post.Embedded || found.Unlisted() { // an embedded thread is indexed on its own page
			return nil
		}
		post := &found.Post
		path = "/posts/" + post.ID.String()
		m.Title, m.Description, m.Published = post.Title, g.Summary(post.Format, post.Body), post.AppearedAt()
		m.addFeed(post.Title, g.Home()+FeedPath(path))
	default:
		return nil
	}
	m.Description = cmp.Or(m.Description, g.Site().Description)
	m.Canonical, m.Image = g.Home()+path+pagingQuery(c), g.previewImageOf(c.Space)
	return m
}

// addFeed puts a feed first, because feed readers subscribe to the first one by default.
func (m *metadata) addFeed(title, url string) { m.Feeds = append([]feedLink{{title, url}}, m.Feeds...) }

// publishedPost returns the page's post as an anonymous reader sees it, or nil. A signed-in viewer may have been shown
// an unpublished revision, so then it reads the post again.
func (g *Web) publishedPost(c *edge.Call, shown *domain.FeedPost) *domain.FeedPost {
	if c.Caller == nil || shown == nil {
		return shown
	}
	page, err := g.Services.Query.Feed(c.Context(), domain.Viewer{},
		domain.Page{IDs: []domain.ID{shown.Post.ID}, Space: c.Slug()})
	if err != nil || len(page.Posts) == 0 {
		return nil
	}
	return &page.Posts[0]
}

// pagingQuery keeps the parameters that select a category or a later page of a list, neither of which is a duplicate.
func pagingQuery(c *edge.Call) string {
	args := c.QueryArgs()
	kept := url.Values{}
	if category := args.Peek("category"); len(category) > 0 && c.Route.Pattern == "/" {
		kept.Set("category", string(category))
	}
	for _, name := range [...]string{"cursor", "sort", "space"} {
		if value := args.Peek(name); len(value) > 0 && len(args.Peek("cursor")) > 0 {
			kept.Set(name, string(value))
		}
	}
	if len(kept) == 0 {
		return ""
	}
	return "?" + kept.Encode()
}

// Summary returns the first visible words of a text, on one line.
func (g *Web) Summary(format domain.TextFormat, text string) string {
	const enough = 1200 // bytes; more than any excerpt needs
	words := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	if format == domain.Markdown && g.Reevaluating() {
		words = markdown.LegacyWords
	} else if format == domain.Markdown {
		words = markdown.Words
	}

	// A cut inside a link would expose its target, and a cut inside a spoiler its text.
	if len(text) > enough && !strings.Contains(text, "](") && !strings.Contains(text, "||") {
		text = strings.ToValidUTF8(text[:enough], "")
	}
	return Excerpt(words(text))
}

// ContentHTML renders a post or comment for use outside the pages, which have a stylesheet to keep line breaks
// and to cover spoilers.
func (g *Web) ContentHTML(format domain.TextFormat, text string) string {
	switch {
	case format != domain.Markdown:
		return "<p>" + strings.ReplaceAll(html.EscapeString(text), "\n", "<br>\n") + "</p>"
	case g.Reevaluating():
		return markdown.LegacyCoveredHTML(text)
	}
	return markdown.AbsoluteLinks(markdown.CoveredHTML(text), g.Home())
}

// SendCompressed sends a generated document, with gzip if the client accepts it.
func SendCompressed(c *edge.Call, mediaType string, document []byte) {
	c.SetContentType(mediaType)
	sendPage(c, document)
}
