package settings

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// setPurpose adds a new purpose to a change. The members of a forum that is in use can still start topics.
func (g *Handlers) setPurpose(cmd *domain.ChangeSite, purpose domain.Purpose) {
	cmd.Purpose = &purpose
	if !purpose.StaffThreads() || !g.Services.Pages.HasForumTopics() {
		cmd.StaffThreads = new(purpose.StaffThreads())
	}
}

// onlyBlog returns the site of a server for one blog, or nil. The general settings show what applies to that site.
func (g *Handlers) onlyBlog(c *edge.Call) *domain.Space {
	spaces, _ := c.Spaces() // the server's own settings are then shown
	if len(spaces) != 1 || !g.IsBlog(c.Context()) {
		return nil
	}
	return &spaces[0]
}

// dropBlogOverrides makes the only blog follow the general settings, which have just been saved.
func (g *Handlers) dropBlogOverrides(c *edge.Call) error {
	blog := g.onlyBlog(c)
	if blog == nil || (blog.AutoLockDays == 0 && blog.InheritImageUploads) {
		return nil
	}

	_, err := g.Services.Spaces.ChangeSpace(c.Context(), domain.ChangeSpace{
		Meta: c.FreshMeta(),
		By:   c.Caller.Principal(),
		Slug: blog.Slug,
		To:   domain.SpaceChange{AutoLockDays: new(0), InheritImageUploads: new(true)},
	})
	return domain.Wrap("settings.dropBlogOverrides", err)
}
