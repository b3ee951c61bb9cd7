package notifications

import (
	"context"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// GetFollow reports whether the caller follows a thread.
func (g *Handlers) GetFollow(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	following, err := c.Following(post)
	if err != nil {
		return err
	}
	return c.Reply(200, &api.FollowState{Following: following})
}

// Follow makes the caller follow a thread.
func (g *Handlers) Follow(c *edge.Call) error { return changeFollow(c, c.Follow) }

// Unfollow makes the caller stop following a thread.
func (g *Handlers) Unfollow(c *edge.Call) error { return changeFollow(c, c.Unfollow) }

func changeFollow(c *edge.Call, change func(post domain.ID) error) error {
	post, err := c.ID("post")
	if err == nil {
		err = change(post)
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

// ListFollows lists the threads that the caller follows.
func (g *Handlers) ListFollows(c *edge.Call) error {
	follows, err := FollowedThreads(c)
	if err != nil {
		return err
	}
	return c.Reply(200, &api.Follows{Items: follows})
}

// FollowedThreads lists the threads that the caller follows and can still read, newest follow first.
func FollowedThreads(c *edge.Call) ([]api.Follow, error) {
	follows, err := c.Follows()
	if err != nil {
		return nil, err
	}
	threads := []api.Follow{}
	listed := map[domain.ID]bool{}
	for _, f := range follows { // oldest first, so the first follow of a merged thread counts
		root := c.Edge.ThreadOf(f.Post).Root
		if f.OfSpace() || listed[root] {
			continue
		}
		listed[root] = true
		switch title, err := threadTitle(c, root); {
		case err == nil:
			threads = append(threads, api.Follow{PostID: root, Title: title, Since: f.Since})
		case domain.KindOf(err) != domain.NotFound:
			return nil, domain.Wrap("gateway.FollowedThreads", err)
		}
	}
	slices.Reverse(threads)
	return threads, nil
}

func threadTitle(c *edge.Call, post domain.ID) (string, error) {
	space, _, err := c.Edge.Services.Query.SpaceOf(post)
	if err != nil {
		return "", err
	}
	who, err := c.In(space)
	if err != nil {
		return "", err
	}
	thread, err := c.Edge.Services.Query.Thread(c.Context(), who.Viewer(), post, domain.Page{Limit: 1})
	return thread.Post.Post.Title, err
}

// followCategories are the email categories that depend on a follow.
const followCategories = domain.EmailThreads | domain.EmailSpaces

// followed returns the email categories under which a user follows a thread: directly, through its space or forum
// category, or both.
func (g *Handlers) followed(ctx context.Context, u *domain.User, post domain.ID,
	root *domain.Post) (categories domain.EmailCategories, err error) {
	follows, err := g.Services.Follows.Follows(ctx, u.ID)
	if err != nil {
		return 0, err
	}
	if len(g.FollowsOfThread(follows, post)) > 0 {
		categories |= domain.EmailThreads
	}
	if !edge.FollowsSpace(follows, root.Space) && !edge.FollowsSpace(follows, domain.CategoryKey(root.Category)) {
		return categories, nil
	}

	listed, err := g.IsListedFor(ctx, u, root)
	if listed {
		categories |= domain.EmailSpaces
	}
	return categories, err
}
