package content

import (
	"cmp"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// MovePost moves the thread in the path to another space or category.
func (g *Handlers) MovePost(c *edge.Call) error {
	var in api.PostMove
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Space == "" && in.Category == "" {
		return domain.InvalidField("space", "Name a space, or %s for the default space.", edge.FirstSpaceName)
	}
	post, err := g.editablePost(c)
	if err != nil {
		return err
	}
	to := edge.SlugOf(in.Space)
	category := edge.SlugOf(in.Category)
	if in.Category == "" && to == post.Space { // naming only the thread's own space changes nothing
		category = post.Category
	}
	moved, err := g.move(c, &post, to, category)
	if err != nil {
		return err
	}
	g.Byline(c, &moved.Author, moved.Space)
	return g.sendPost(c, &moved)
}

// MovePage shows the form that moves a thread.
func (g *Handlers) MovePage(c *edge.Call) error {
	post, err := g.editablePost(c)
	if err != nil {
		return err
	}
	return g.showMove(c, http.StatusOK, &post, "", nil)
}

// MoveForm moves a thread.
func (g *Handlers) MoveForm(c *edge.Call) error {
	post, err := g.editablePost(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	to, category := parsePlaceKey(edge.SlugOf(f.Get("space")))
	if _, err := g.move(c, &post, to, category); err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showMove(c, status, &post, f.Get("space"), faults)
		})
	}
	return web.RedirectWithFlash(c, "/posts/"+post.ID.String(), "edited")
}

// moveView is the data of move.html.
type moveView struct {
	Post   *domain.Post
	Spaces *spacePicker
}

func (g *Handlers) showMove(c *edge.Call, status int, post *domain.Post, chosen string, f *web.FormErrors) error {
	reach, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return err
	}
	picker, err := pickSpaces(c, func(s *domain.Space) bool { return reach.Has(cmp.Or(s, &domain.Space{}).Slug) })
	if err != nil {
		return err
	}
	category, _ := g.Categories().Find(post.Category)
	here := placeKey(post.Space, category.Slug)
	picker.Options = slices.DeleteFunc(picker.Options, func(l spaceLabel) bool { return l.Slug == here })
	picker.Chosen = chosen
	return g.Render(c, status, "move.html",
		web.View{Title: "Move this topic", Tab: "feed", Errors: f, Data: &moveView{post, picker}})
}

// move returns when this node's read model has the post in its new space and category.
func (g *Handlers) move(c *edge.Call, post *domain.Post, to, category string) (domain.Post, error) {
	if err := checkDestination(c, to); err != nil {
		return domain.Post{}, err
	}
	if category != post.Category {
		if err := c.CheckCategory(category); err != nil {
			return domain.Post{}, err
		}
	}
	if to != post.Space {
		if err := g.checkMovable(c, post); err != nil {
			return domain.Post{}, err
		}
	}

	who, err := c.In(post.Space)
	if err != nil {
		return domain.Post{}, err
	}
	cmd := domain.MovePost{By: who.Principal(), ID: post.ID, From: post.Space, To: to, Category: category}
	if cmd.Meta, err = c.Meta(); err != nil {
		return domain.Post{}, err
	}
	c.AuditDetail("from", cmp.Or(cmd.From, edge.FirstSpaceName))
	c.AuditDetail("to", cmp.Or(cmd.To, edge.FirstSpaceName))
	c.AuditDetail("fromCategory", post.Category)
	c.AuditDetail("toCategory", category)
	changed, err := g.Services.Posts.MovePost(c.Context(), cmd)
	if err != nil {
		return domain.Post{}, domain.Wrap("gateway.move", err)
	}
	c.SetPosition(changed.Position)
	c.AwaitVisible(changed.Position)
	return changed.Post, nil
}

func checkDestination(c *edge.Call, slug string) error {
	who, err := c.In(slug)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return domain.InvalidField("space", "Space not found.")
	case err == nil && !who.Viewer().Moderates:
		return domain.Errorf(domain.Forbidden, "You can only move a topic to a site that you moderate.")
	}
	return err
}

// checkMovable makes the checks that need the read model. The posts service makes the others.
func (g *Handlers) checkMovable(c *edge.Call, post *domain.Post) error {
	if len(g.ThreadOf(post.ID).Merged) > 0 {
		return domain.Errorf(domain.Conflict,
			"This topic is merged with another one. Undo the merge before you move it.")
	}
	links, err := g.Services.Pages.PageLinksTo(c.Context(), post.ID)
	if err != nil {
		return domain.Wrap("gateway.checkMovable", err)
	}
	if len(links) > 0 {
		return domain.Errorf(domain.Conflict,
			"This topic holds the comments of a page on another site. Unlink the page before you move it.")
	}
	listed, err := g.Services.Query.Feed(c.Context(), c.Viewer(),
		domain.Page{Space: post.Space, IDs: []domain.ID{post.ID}})
	if err == nil && len(listed.Posts) == 1 && listed.Posts[0].Comments > domain.MaxMovedComments {
		return domain.Errorf(domain.Conflict, "A topic with more than %d comments cannot be moved.",
			domain.MaxMovedComments)
	}
	return domain.Wrap("gateway.checkMovable", err)
}
