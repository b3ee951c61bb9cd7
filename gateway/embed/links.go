package embed

import (
	"log/slog"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// moderatedThread reads the post in the path for a moderator.
func (g *Handlers) moderatedThread(c *edge.Call) (post domain.Post, err error) {
	id, err := c.ID("post")
	if err != nil {
		return post, err
	}
	return g.content.Post(c, id)
}

// withThread returns a handler that changes the thread in the path, and responds with its pages and merges.
func (g *Handlers) withThread(change func(*edge.Call, *domain.Post) error) func(*edge.Call) error {
	return func(c *edge.Call) error {
		post, err := g.moderatedThread(c)
		if err == nil {
			err = change(c, &post)
		}
		if err != nil {
			return err
		}
		out, err := g.pagesOf(c, post.ID)
		if err != nil {
			return err
		}
		return c.Reply(200, &out)
	}
}

// GetPages lists the pages that show a thread, and its merges.
func (g *Handlers) GetPages(c *edge.Call) error {
	return g.withThread(func(*edge.Call, *domain.Post) error { return nil })(c)
}

// AddPage makes another page show a thread.
func (g *Handlers) AddPage(c *edge.Call) error {
	return g.withThread(func(c *edge.Call, post *domain.Post) error {
		var in api.EmbedPage
		if err := c.JSON(&in); err != nil {
			return err
		}
		return g.addPage(c, post, in)
	})(c)
}

// RemovePage makes a page stop showing a thread.
func (g *Handlers) RemovePage(c *edge.Call) error {
	return g.withThread(func(c *edge.Call, post *domain.Post) error {
		id, err := c.ID("id")
		if err != nil {
			return err
		}
		return g.removePage(c, post, id)
	})(c)
}

// Merge merges the thread in the path into another.
func (g *Handlers) Merge(c *edge.Call) error {
	return g.withThread(func(c *edge.Call, post *domain.Post) error {
		var in api.ThreadMerge
		if err := c.JSON(&in); err != nil {
			return err
		}
		return g.merge(c, post, in.Into)
	})(c)
}

// Unmerge undoes Merge.
func (g *Handlers) Unmerge(c *edge.Call) error {
	return g.withThread(func(c *edge.Call, post *domain.Post) error { return g.unmerge(c, post.ID) })(c)
}

// links returns the links to a thread and to those merged into it.
func (g *Handlers) links(c *edge.Call, thread domain.ID) (all []domain.PageLink, err error) {
	for _, id := range append([]domain.ID{thread}, g.Services.Pages.MergedFrom(thread)...) {
		links, err := g.Services.Pages.PageLinksTo(c.Context(), id)
		if err != nil {
			return nil, domain.Wrap("embed.links", err)
		}
		all = append(all, links...)
	}
	return all, nil
}

func (g *Handlers) pagesOf(c *edge.Call, thread domain.ID) (out api.ThreadPages, err error) {
	links, err := g.links(c, thread)
	for _, link := range links {
		out.Pages = append(out.Pages, api.PageLink{ID: link.Name.ID(), Key: link.Name.Key, URL: link.URL})
	}
	if into := g.Services.Pages.MergedInto(thread); into != thread {
		out.MergedInto = into
	}
	out.Merged = g.Services.Pages.MergedFrom(thread)
	return out, err
}

// addPage links a page's key and its URL to a thread. If the page has another thread, that is merged into this one.
func (g *Handlers) addPage(c *edge.Call, post *domain.Post, in api.EmbedPage) error {
	p, err := g.identify(c, in)
	if err != nil {
		return err
	}
	if !post.Visible() {
		return domain.Errorf(domain.Conflict, "Only published topics can be linked or merged.")
	}
	for _, name := range []domain.PageName{p.byKey(), p.byAddress()} {
		if name.Key == "" && name.Address == "" {
			continue
		}
		link := domain.PageLink{Name: name, Thread: post.ID, URL: p.URL(), Trusted: true}
		if err := g.link(c, post.ID, link); err != nil {
			return err
		}
	}
	g.Audit(c, slog.LevelInfo, "page linked", c.Caller.User, slog.String("post", post.ID.String()))
	return nil
}

func (g *Handlers) link(c *edge.Call, thread domain.ID, want domain.PageLink) error {
	link, pos, err := g.content.LinkPage(c.Context(), domain.LinkPage{Link: want, Replaces: thread})
	if err != nil {
		return domain.Wrap("embed.link", err)
	}
	committed(c, pos)
	root := g.Services.Pages.MergedInto(thread)
	other := g.Services.Pages.MergedInto(link.Thread)
	if root == other {
		return nil
	}
	post, err := g.content.Post(c, other)
	if err != nil {
		return err
	}
	return g.merge(c, &post, root)
}

func (g *Handlers) removePage(c *edge.Call, post *domain.Post, page domain.ID) error {
	links, err := g.links(c, post.ID)
	i := slices.IndexFunc(links, func(l domain.PageLink) bool { return l.Name.ID() == page })
	if err != nil || i < 0 {
		return err
	}
	_, pos, err := g.Services.PageLinks.LinkPage(c.Context(),
		domain.LinkPage{Meta: c.FreshMeta(), Link: domain.PageLink{Name: links[i].Name}, Replaces: links[i].Thread})
	if err != nil {
		return domain.Wrap("embed.removePage", err)
	}
	committed(c, pos)
	g.Audit(c, slog.LevelInfo, "page unlinked", c.Caller.User, slog.String("post", post.ID.String()))
	return nil
}

func (g *Handlers) merge(c *edge.Call, post *domain.Post, into domain.ID) error {
	target, err := g.content.Post(c, g.Services.Pages.MergedInto(into))
	switch {
	case domain.KindOf(err) == domain.NotFound, err == nil && target.Space != post.Space:
		return domain.InvalidField("into", "There is no such topic on this site.")
	case err != nil:
		return err
	case target.ID == post.ID:
		return domain.InvalidField("into", "A topic cannot be merged into itself.")
	case !post.Visible() || !target.Visible():
		return domain.Errorf(domain.Conflict, "Only published topics can be linked or merged.")
	}
	pos, err := g.content.MergeThread(c, post, target.ID)
	return g.mergeChanged(c, "thread merged", post.ID, pos, err)
}

func (g *Handlers) unmerge(c *edge.Call, thread domain.ID) error {
	pos, err := g.Services.PageLinks.MergeThread(c.Context(), domain.MergeThread{Meta: c.FreshMeta(), Thread: thread})
	return g.mergeChanged(c, "thread unmerged", thread, pos, err)
}

func (g *Handlers) mergeChanged(c *edge.Call, event string, thread domain.ID, pos domain.Position, err error) error {
	if err == nil {
		committed(c, pos)
		g.Audit(c, slog.LevelInfo, event, c.Caller.User, slog.String("post", thread.String()))
	}
	return domain.Wrap("embed.merge", err)
}

// committed waits until this node's read model has a change, and passes its position on to the client.
func committed(c *edge.Call, pos domain.Position) {
	c.AwaitVisible(pos)
	c.SetPosition(pos)
}
