package syndication

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The number of entries in a feed.
const (
	feedPosts    = 30
	feedComments = 50
)

// SiteFeed serves the newest posts of all public spaces, or of the category that ?category= names.
func (g *Handlers) SiteFeed(c *edge.Call) error {
	category, err := c.CategoryInQuery()
	if err != nil {
		return err
	}
	if category.Slug != "" {
		return g.categoryFeed(c, category)
	}

	spaces, err := g.publicSpaces(c)
	if err != nil {
		return err
	}
	posts, err := g.newestPosts(c, spaces)
	if err != nil {
		return err
	}
	f := feed{ID: g.Home() + web.FeedPath("/"), Title: g.SiteName(), Subtitle: g.Site().Description, Entries: posts}
	return g.sendFeed(c, &f, "/", nil)
}

func (g *Handlers) categoryFeed(c *edge.Call, category domain.Category) error {
	posts, err := g.newestAcross(c, []domain.SpaceAccess{g.PublicAccess(nil)}, category.Slug)
	if err != nil {
		return domain.Wrap("syndication.categoryFeed", err)
	}

	page := web.LinkToSpace(domain.CategoryKey(category.Slug))
	f := feed{ID: g.Home() + web.FeedPath(page), Title: category.Name, Subtitle: category.Description}
	for i := range posts {
		f.Entries = append(f.Entries, g.postEntry(&posts[i].Post))
	}
	return g.sendFeed(c, &f, page, nil)
}

// SpaceFeed serves the newest posts of a public space.
func (g *Handlers) SpaceFeed(c *edge.Call) error {
	name, _ := c.UserValue("space").(string)
	space, err := g.publicSpace(c, strings.Clone(name))
	if err != nil || space == nil {
		return cmp.Or(err, edge.NotFound())
	}
	posts, err := g.newestPosts(c, []domain.SpaceAccess{g.PublicAccess(space)})
	if err != nil {
		return err
	}
	f := feed{ID: atomID(feedKind, space.ID), Title: space.Name, Entries: posts}
	return g.sendFeed(c, &f, web.LinkToSpace(space.Slug), space)
}

// ThreadFeed serves the newest comments on a published post, followed by the opening posts. The feed of a
// merged post is that of its whole thread, so that subscriptions survive the merge and its undo.
func (g *Handlers) ThreadFeed(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	thread, err := g.Services.Query.Thread(c.Context(), domain.Viewer{}, g.ThreadOf(id).Root,
		domain.Page{Limit: feedComments, Newest: true})
	if err != nil || thread.Post.Unlisted() {
		return cmp.Or(lookupError(err), edge.NotFound())
	}
	post := &thread.Post.Post
	space, err := g.publicSpace(c, post.Space)
	if err != nil {
		return err
	}
	f := feed{ID: atomID(feedKind, id), Title: post.Title}
	for i := range thread.Comments {
		f.Entries = append(f.Entries, g.commentEntry(&thread, &thread.Comments[i]))
	}
	for _, merged := range slices.Backward(thread.MergedPosts) {
		f.Entries = append(f.Entries, g.postEntry(&merged))
	}
	f.Entries = append(f.Entries, g.postEntry(post))
	return g.sendFeed(c, &f, postPath(id), space)
}

// publicSpace returns nil for the default space, and NotFound for a private one.
func (g *Handlers) publicSpace(c *edge.Call, slug string) (*domain.Space, error) {
	if _, err := c.In(slug); err != nil || slug == domain.FirstSpace {
		return nil, lookupError(err)
	}
	space, err := g.Services.Spaces.Space(c.Context(), slug)
	if err == nil && !space.Public {
		return nil, edge.NotFound()
	}
	return &space, lookupError(err)
}

// lookupError gives private, unpublished and missing things the same response.
func lookupError(err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return edge.NotFound()
	}
	return domain.Wrap("syndication.lookup", err)
}

// newestPosts returns the entries for the newest posts of some spaces. Pins do not affect the order.
func (g *Handlers) newestPosts(c *edge.Call, spaces []domain.SpaceAccess) (entries []entry, err error) {
	var page domain.FeedPage
	if len(spaces) == 1 {
		page, err = g.Services.Query.Feed(c.Context(), domain.Viewer{},
			domain.Page{Limit: feedPosts, Space: spaces[0].Slug, Pages: spaces[0].Pages})
	} else {
		page.Posts, err = g.newestAcross(c, spaces, "")
	}
	for i := range page.Posts {
		entries = append(entries, g.postEntry(&page.Posts[i].Post))
	}
	return entries, domain.Wrap("syndication.newestPosts", err)
}

func (g *Handlers) newestAcross(c *edge.Call, spaces []domain.SpaceAccess,
	category string) (posts []domain.FeedPost, err error) {
	page, err := g.Services.Forum.Topics(c.Context(), domain.Scope{Spaces: spaces},
		domain.Page{Limit: feedPosts + domain.MaxPinnedAcrossSpaces, Category: category})
	for i := range page.Topics {
		posts = append(posts, page.Topics[i].FeedPost)
	}
	slices.SortStableFunc(posts, func(a, b domain.FeedPost) int { return b.Post.CreatedAt.Compare(a.Post.CreatedAt) })
	return posts[:min(len(posts), feedPosts)], err
}

func postPath(id domain.ID) string { return "/posts/" + id.String() }

func (g *Handlers) postEntry(p *domain.Post) entry {
	return entry{
		ID:        atomID(entryKind, p.ID),
		Title:     p.Title,
		Author:    p.Author.Name,
		Published: p.AppearedAt().UTC(),
		Updated:   p.ModifiedAt().UTC(),
		Link:      pageLink(g.Home() + postPath(p.ID)),
		Content:   g.entryContent(p.Format, p.Body, web.Thumbnails(p.Author, p.Images)),
	}
}

func (g *Handlers) commentEntry(t *domain.ThreadPage, m *domain.Comment) entry {
	p := &t.Post.Post
	answers := p.ID
	if slices.ContainsFunc(t.MergedPosts, func(merged domain.Post) bool { return merged.ID == m.Post }) {
		answers = m.Post
	}
	return entry{
		ID:        atomID(entryKind, m.ID),
		Title:     "Re: " + p.Title,
		Author:    m.Author.Name,
		Published: m.AppearedAt().UTC(),
		Updated:   m.ModifiedAt().UTC(),
		Link:      pageLink(g.Home() + postPath(p.ID) + "?comment=" + m.ID.String() + "#c-" + m.ID.String()),
		InReplyTo: &parent{atomID(entryKind, cmp.Or(m.Parent, answers))},
		Content:   g.entryContent(m.Format, m.Text, web.Thumbnails(m.Author, m.Images)),
	}
}

// entryContent returns a text followed by thumbnails that link to their images.
func (g *Handlers) entryContent(format domain.TextFormat, text string, images []api.Attachment) content {
	var b strings.Builder
	if text != "" {
		b.WriteString(g.ContentHTML(format, text))
	}
	home := html.EscapeString(g.Home()) // many feed readers ignore xml:base
	for _, image := range images {
		fmt.Fprintf(&b, `<p><a href="%s"><img src="%s" width="%d" height="%d" alt="%s"></a></p>`, home+image.URL,
			home+image.ThumbnailURL, image.Width, image.Height, html.EscapeString(image.Alt))
	}
	return content{"html", b.String()}
}

// sendFeed completes and sends the feed of the page at a path.
func (g *Handlers) sendFeed(c *edge.Call, f *feed, path string, space *domain.Space) error {
	f.Base = g.Home() + "/"
	f.Links = []link{pageLink(g.Home() + path), {"self", atomType, g.Home() + web.FeedPath(path)}}
	if logo := g.PublicLogoOf(space); logo != nil {
		f.Logo = logo.URL
	}
	f.Updated = time.Unix(0, 0).UTC() // a constant for an empty feed, so that its ETag is stable
	for i := range f.Entries {
		if updated := f.Entries[i].Updated; updated.After(f.Updated) {
			f.Updated = updated
		}
	}
	return sendXML(c, atomType, f)
}
