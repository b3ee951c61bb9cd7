package notifications

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// FollowSpace makes the caller follow the space or the category in the path.
func (g *Handlers) FollowSpace(c *edge.Call) error { return changeSpaceFollow(c, c.FollowSpace) }

// UnfollowSpace makes the caller stop following the space or the category in the path.
func (g *Handlers) UnfollowSpace(c *edge.Call) error { return changeSpaceFollow(c, c.UnfollowSpace) }

func changeSpaceFollow(c *edge.Call, change func(slug string) error) error {
	name, _ := c.UserValue("space").(string)
	if category, ok := c.UserValue("category").(string); ok {
		name = domain.CategoryKey(category)
	}
	err := change(edge.SlugOf(strings.Clone(name)))
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

// FollowSpaceForm follows or unfollows a space or a category, and returns to its topic list.
func (g *Handlers) FollowSpaceForm(c *edge.Call, form *edge.Form) error {
	slug := form.Get("space")
	change := c.UnfollowSpace
	if form.Get("on") == "1" {
		change = c.FollowSpace
	}
	if err := change(slug); err != nil {
		return err
	}
	if err := c.CheckFollowable(slug); err != nil { // the space is gone, or closed to the caller
		return web.RedirectWithFlash(c, settingsPath, "edited")
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(slug), "edited")
}
