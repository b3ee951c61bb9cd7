package embed

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// An importedThread is a thread from an import, which stores the page's URL as the last line of the body.
type importedThread struct {
	id         domain.ID
	title, url string
	comments   uint32
	hasText    bool // the body is more than the URL
	linked     bool // a page shows the thread by its URL
}

// AttachImported links the threads of earlier imports to their pages.
func (g *Handlers) AttachImported(c *edge.Call) error {
	pages, err := g.importedThreads(c, c.Slug(), g.EmbedSettings(c.Space).Origins)
	if err != nil {
		return err
	}
	attached, err := g.attach(c, c.Slug(), pages)
	return c.Respond(api.AttachedThreads{Attached: attached}, err)
}

// importedThreads returns a space's imported threads on some sites by address.
// It skips posts that members have edited since, because the URL would be theirs.
func (g *Handlers) importedThreads(c *edge.Call, space string, origins []string) (map[string][]importedThread, error) {
	pages := map[string][]importedThread{}
	for request := (domain.Page{Space: space, Limit: domain.MaxLimit, Pages: domain.PagesListed}); ; {
		feed, err := g.Services.Query.Feed(c.Context(), domain.Viewer{}, request)
		if err != nil {
			return nil, domain.Wrap("embed.importedThreads", err)
		}
		for i := range feed.Posts {
			post := &feed.Posts[i].Post
			if !post.ID.Timeless() || (post.Roles != 0 && !post.Roles.Moderates()) {
				continue
			}
			link := post.Body[strings.LastIndexByte(post.Body, '\n')+1:]
			p, err := pageurl.Parse(link)
			if _, allowed := p.On(origins); err != nil || !allowed {
				continue
			}
			links, err := g.links(c, g.Services.Pages.MergedInto(post.ID))
			if err != nil {
				return nil, err
			}
			linked := slices.ContainsFunc(links, func(l domain.PageLink) bool { return l.Name.Address != "" })
			pages[p.Address] = append(pages[p.Address],
				importedThread{post.ID, post.Title, p.URL(), feed.Posts[i].Comments, link != post.Body, linked})
		}
		request.After = feed.Next
		if feed.Next == "" {
			return pages, nil
		}
	}
}

// attach links each page to its largest thread, and merges the page's other threads into that one. Disqus starts a
// thread for each spelling of a URL, and often after a title has changed. It returns the number of pages that changed.
func (g *Handlers) attach(c *edge.Call, space string, byAddress map[string][]importedThread) (int, error) {
	ctx := c.Context()
	pages := slices.Collect(maps.Values(byAddress))
	changed := make([]bool, len(pages))
	errs := g.RunConcurrently(len(pages), func(i int) error {
		threads := pages[i]
		titles := map[string]bool{}
		slices.SortStableFunc(threads, func(a, b importedThread) int { return cmp.Compare(b.comments, a.comments) })
		for _, t := range threads {
			titles[t.title] = true
		}
		for n, t := range threads {
			if t.linked {
				continue
			}
			repeatsTitle := n > 0 && t.title == threads[0].title
			outcome, err := g.content.AttachPage(ctx, content.Attachment{
				Space:    space,
				Thread:   t.id,
				URL:      t.url,
				Separate: !repeatsTitle && (t.hasText || len(titles) > pageurl.MaxTitles),
			})
			changed[i] = changed[i] || outcome != content.PageTaken
			if err != nil {
				return err
			}
		}
		return nil
	})
	return len(slices.DeleteFunc(changed, func(did bool) bool { return !did })),
		domain.Wrap("embed.attach", cmp.Or(errs...))
}
