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
	Canonical          string
	Title, Description string
	Published          time.Time // zero unless the page is a thread
	Image              *api.Logo
	Feeds              []feedLink
}

type feedLink struct{ Title, URL string }

// FeedPath returns the path of the Atom feed of a page: the home page, a space or a thread.
func FeedPath(page string) string { return strings.TrimSuffix(page, "/") + "/feed.atom" }

// SiteName returns the site's name, or the product's if none is set.
func (g *Web) SiteName() string { return cmp.Or(g.Site().Name, Product) }

// metadataOf returns nil for a page that must not be indexed, which is every page that is not listed here.
func (g *Web) metadataOf(c *edge.Call, status int, title string) *metadata {
	if status != http.StatusOK || c.IsPost() || c.Space != nil && !c.Space.Public {
		return nil
	}
	m := &metadata{Title: title, Feeds: []feedLink{{g.SiteName(), g.Home() + FeedPath("/")}}}
	path := c.Route.Pattern
	if c.Space != nil {
		m.addFeed(c.Space.Name, g.Home()+FeedPath(LinkToSpace(c.Space.Slug)))
	}
	switch path {
	case "/spaces":
	case "/":
		m.Title = g.SiteName()
	case "/spaces/{space}":
		path, m.Title = LinkToSpace(c.Space.Slug), c.Space.Name
	case "/rules":
		m.Description = g.Summary(domain.PlainText, g.Site().Rules)
	case "/privacy":
		m.Description = g.Summary(domain.PlainText, g.Site().Privacy)
	case "/posts/{post}":
		post, ok := g.publishedPost(c)
		if !ok {
			return nil
		}
		path = "/posts/" + post.ID.String()
		m.Title, m.Description, m.Published = post.Title, g.Summary(post.Format, post.Body), post.AppearedAt()
		m.addFeed(post.Title, g.Home()+FeedPath(path))
	default:
		return nil
	}
	m.Description = cmp.Or(m.Description, g.Site().Description)
	m.Canonical, m.Image = g.Home()+path+pagingQuery(c), g.PublicLogoOf(c.Space)
	return m
}

// addFeed puts a feed first, because feed readers subscribe to the first one by default.
func (m *metadata) addFeed(title, url string) { m.Feeds = append([]feedLink{{title, url}}, m.Feeds...) }

// publishedPost reads the request's post as an anonymous reader, because the viewer may see an unpublished revision.
func (g *Web) publishedPost(c *edge.Call) (*domain.Post, bool) {
	id, err := c.ID("post")
	if err != nil {
		return nil, false
	}
	page, err := g.Services.Query.Feed(c.Context(), domain.Viewer{}, domain.Page{IDs: []domain.ID{id}, Space: c.Slug()})
	if err != nil || len(page.Posts) == 0 {
		return nil, false
	}
	found := &page.Posts[0] // an embedded thread is indexed on its own page
	return &found.Post, !found.Post.Embedded && !found.Unlisted()
}

// pagingQuery keeps the parameters that select a later page of a list. Such a page is not a duplicate of the first.
func pagingQuery(c *edge.Call) string {
	args := c.QueryArgs()
	if len(args.Peek("cursor")) == 0 {
		return ""
	}
	kept := url.Values{}
	for _, name := range [...]string{"cursor", "sort", "space"} {
		if value := args.Peek(name); len(value) > 0 {
			kept.Set(name, string(value))
		}
	}
	return "?" + kept.Encode()
}

// Summary returns the beginning of a text on one line, without formatting.
func (g *Web) Summary(format domain.TextFormat, text string) string {
	const enough = 1200 // bytes; more than any excerpt needs
	if format == domain.Markdown && g.Reevaluating() {
		format, text = domain.PlainText, markdown.LegacyText(text)
	}
	if len(text) > enough {
		text = strings.ToValidUTF8(text[:enough], "")
	}
	return Excerpt(strings.Join(strings.Fields(markdown.Plain(format, text)), " "))
}

// ContentHTML renders a post or comment for use outside the pages, which have a stylesheet to keep line breaks.
func (g *Web) ContentHTML(format domain.TextFormat, text string) string {
	switch {
	case format != domain.Markdown:
		return "<p>" + strings.ReplaceAll(html.EscapeString(text), "\n", "<br>\n") + "</p>"
	case g.Reevaluating():
		return markdown.LegacyHTML(text)
	}
	return markdown.HTML(text)
}

// SendCompressed sends a generated document, with gzip if the client accepts it.
func SendCompressed(c *edge.Call, mediaType string, document []byte) {
	c.SetContentType(mediaType)
	sendPage(c, document)
}
