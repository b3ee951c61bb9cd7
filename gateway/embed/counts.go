package embed

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// GetCounts responds with the number of published comments for a list of pages. A page that cannot have a thread, such
// as one on another site, counts 0 and does not fail the others.
func (g *Handlers) GetCounts(c *edge.Call) error {
	if err := g.checkOrigin(c); err != nil {
		return err
	}
	pages, err := requestedPages(c)
	if err != nil {
		return err
	}
	c.Request.Header.Del("Position") // which would cost a call to a leader for each page without a thread
	out := api.EmbedCounts{Counts: make([]int, len(pages))}
	for i := range pages {
		p, err := g.identify(c, pages[i])
		if err != nil {
			continue
		}
		post, err := g.threadOf(c, p)
		if err != nil {
			return err
		}
		if post != nil && post.Post.Visible() {
			out.Counts[i] = int(post.Comments)
		}
	}
	allowCaching(c)
	return c.Reply(200, &out)
}

// requestedPages pairs the repeated parameters url and key.
func requestedPages(c *edge.Call) ([]api.EmbedPage, error) {
	urls := c.QueryAll("url")
	keys := c.QueryAll("key")
	pages := make([]api.EmbedPage, max(len(urls), len(keys)))
	switch {
	case len(pages) == 0 || len(pages) > domain.MaxLimit:
		return nil, domain.InvalidField("url", "Specify 1 to %d pages.", domain.MaxLimit)
	case len(urls) > 0 && len(keys) > 0 && len(urls) != len(keys):
		return nil, domain.InvalidField("key", "Specify one key for each URL. A key may be empty.")
	}
	for i := range urls {
		pages[i].URL = urls[i]
	}
	for i := range keys {
		pages[i].Key = keys[i]
	}
	return pages, nil
}

// allowCaching is for responses that are the same for all readers of a space.
func allowCaching(c *edge.Call) {
	if c.Caller == nil {
		c.Response.Header.Set("Cache-Control", "public, max-age=60")
	} else {
		c.Response.Header.Set("Cache-Control", "private, max-age=60")
	}
}
