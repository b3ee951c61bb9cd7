package embed

import (
	"errors"
	"net/url"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// A page is a page of one of a space's sites. It has a key, a URL, or both.
type page struct {
	space, key string
	pageurl.Page
}

func (p page) byKey() domain.PageName { return domain.PageName{Space: p.space, Key: p.key} }

func (p page) byAddress() domain.PageName { return domain.PageName{Space: p.space, Address: p.Address} }

// name returns the name that identifies the page.
func (p page) name() domain.PageName {
	if p.key != "" {
		return p.byKey()
	}
	return p.byAddress()
}

// query returns the query string that selects the page.
func (p page) query() string {
	q := url.Values{}
	for name, value := range map[string]string{"space": p.space, "key": p.key, "url": p.URL()} {
		if value != "" {
			q.Set(name, value)
		}
	}
	return q.Encode()
}

// requestedPage reads ?url=, ?canonical= and ?key=.
func (g *Handlers) requestedPage(c *edge.Call) (p page, err error) {
	var in api.EmbedPage
	for name, value := range map[string]*string{"url": &in.URL, "canonical": &in.Canonical, "key": &in.Key} {
		if *value, err = c.Query(name); err != nil {
			return p, err
		}
	}
	return g.identify(c, in)
}

// identify finds the page that a request means. It ignores a canonical URL on another site, which syndicated
// articles have.
func (g *Handlers) identify(c *edge.Call, in api.EmbedPage) (p page, err error) {
	if err := g.checkOrigin(c); err != nil {
		return p, err
	}
	p = page{space: c.Slug(), key: strings.TrimSpace(in.Key)}
	if err := domain.CheckPageKey(p.key); err != nil || (p.key != "" && in.URL == "" && in.Canonical == "") {
		return p, err
	}
	origins := g.EmbedSettings(c.Space).Origins
	p.Page, err = parseOn(origins, in.URL)
	if canonical, invalid := parseOn(origins, in.Canonical); invalid == nil {
		p.Page = p.WithCanonical(canonical)
		err = nil
	}
	return p, err
}

func parseOn(origins []string, raw string) (pageurl.Page, error) {
	p, err := pageurl.Parse(raw)
	switch {
	case errors.Is(err, pageurl.ErrTooLong):
		return p, domain.InvalidField("url", "The URL must be at most %d bytes.", pageurl.MaxLength)
	case err != nil:
		return p, domain.InvalidField("url", "Enter the page’s full URL, such as https://blog.example/hello.")
	}
	p, allowed := p.On(origins)
	if !allowed {
		return pageurl.Page{}, domain.InvalidField("url", "This URL is not on a site that may embed this space.")
	}
	return p, nil
}

// threadOf returns the thread that a page shows, or nil if it has none. The thread may be unpublished.
//
// A key decides. But a site may use keys that its import did not have, so a page with a key also shows the thread that
// an import or a moderator has linked to its URL. Visitors choose the key and the URL of the threads that they start.
// Such a thread therefore never appears on a page without its key, and never displaces an older one.
func (g *Handlers) threadOf(c *edge.Call, p page) (*domain.FeedPost, error) {
	link, post, err := g.linked(c, p.name())
	if err != nil || p.key == "" || p.Address == "" || link.Trusted {
		return post, err
	}
	other, otherPost, err := g.linked(c, p.byAddress())
	if other.Trusted && (post == nil || other.CreatedAt.Before(link.CreatedAt)) {
		return otherPost, nil
	}
	return post, err
}

// linked returns a page's link and the thread that it leads to after merges, or zero values if there is none.
func (g *Handlers) linked(c *edge.Call, name domain.PageName) (domain.PageLink, *domain.FeedPost, error) {
	link, err := g.Services.Pages.PageLink(c.Context(), name)
	if err == nil && !link.Thread.IsZero() {
		var listed domain.FeedPage
		listed, err = g.Services.Query.Feed(c.Context(), domain.Viewer{Moderates: true},
			domain.Page{Space: name.Space, IDs: []domain.ID{g.Services.Pages.MergedInto(link.Thread)}})
		if len(listed.Posts) == 1 {
			return link, &listed.Posts[0], nil
		}
	}
	if err != nil || len(c.Request.Header.Peek("Position")) == 0 {
		return domain.PageLink{}, nil, domain.Wrap("embed.linked", err)
	}
	return g.linkedAtLeader(c, name)
}

// linkedAtLeader serves the author of a first comment. Their position covers the comment, but not the new thread.
func (g *Handlers) linkedAtLeader(c *edge.Call, name domain.PageName) (domain.PageLink, *domain.FeedPost, error) {
	link, err := g.Services.PageLinks.PageLink(c.Context(), name)
	if err == nil && !link.Thread.IsZero() {
		var post domain.Post
		if post, err = g.Services.Posts.Post(c.Context(), link.Thread); err == nil && !post.Deleted {
			return link, &domain.FeedPost{Post: post}, nil
		}
	}
	if domain.KindOf(err) == domain.NotFound {
		err = nil
	}
	return domain.PageLink{}, nil, domain.Wrap("embed.linkedAtLeader", err)
}
