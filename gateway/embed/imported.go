package embed

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pageurl"
)

// An importedThread is a thread from an import that stored the page's URL only as the last line of the body.
type importedThread struct {
	id         domain.ID
	title, url string
	comments   uint32
}

// AttachImported links the threads of earlier imports to their pages.
func (g *Handlers) AttachImported(c *edge.Call) error {
	if err := g.available(c); err != nil {
		return err
	}
	pages, err := g.importedThreads(c, c.Slug(), g.EmbedSettings(c.Space).Origins)
	if err == nil {
		err = g.attach(c, c.Slug(), pages)
	}
	if err != nil {
		return err
	}
	return c.Reply(200, api.AttachedThreads{Attached: len(pages)})
}

// importedThreads returns a space's imported threads on some sites by address, except those that have a page already.
// It skips posts that members have edited since, because the URL would be theirs.
func (g *Handlers) importedThreads(c *edge.Call, space string, origins []string) (map[string][]importedThread, error) {
	pages := map[string][]importedThread{}
	for request := (domain.Page{Space: space, Limit: domain.MaxLimit}); ; {
		feed, err := g.Services.Query.Feed(c.Context(), domain.Viewer{}, request)
		if err != nil {
			return nil, domain.Wrap("embed.importedThreads", err)
		}
		for i := range feed.Posts {
			post := &feed.Posts[i].Post
			if !post.ID.Timeless() || post.Roles != 0 && !post.Roles.Moderates() {
				continue
			}
			p, err := pageurl.Parse(post.Body[strings.LastIndexByte(post.Body, '\n')+1:])
			if _, allowed := p.On(origins); err != nil || !allowed {
				continue
			}
			if links, err := g.Services.Pages.PageLinksTo(c.Context(), post.ID); err != nil {
				return nil, domain.Wrap("embed.importedThreads", err)
			} else if len(links) == 0 {
				pages[p.Address] = append(pages[p.Address],
					importedThread{post.ID, post.Title, p.URL(), feed.Posts[i].Comments})
			}
		}
		if request.After = feed.Next; feed.Next == "" {
			return pages, nil
		}
	}
}

// attach links each page to its largest thread. Disqus starts a thread for each spelling of a URL, so the page's other
// threads are merged into that one. Their titles must match: a misconfigured site reports one URL for many pages.
func (g *Handlers) attach(c *edge.Call, space string, byAddress map[string][]importedThread) error {
	ctx, pages := c.Context(), slices.Collect(maps.Values(byAddress))
	errs := g.SideBySide(len(pages), func(i int) error {
		largest := slices.MaxFunc(pages[i],
			func(a, b importedThread) int { return cmp.Compare(a.comments, b.comments) })
		for _, other := range pages[i] {
			if other.id == largest.id || other.title != largest.title {
				continue
			}
			cmd := domain.MergeThread{Meta: c.FreshMeta(), Thread: other.id, Into: largest.id}
			if _, err := g.Services.PageLinks.MergeThread(ctx, cmd); err != nil {
				return err
			}
		}
		return g.content.AttachPage(ctx, space, largest.id, largest.url)
	})
	return domain.Wrap("embed.attach", cmp.Or(errs...))
}
