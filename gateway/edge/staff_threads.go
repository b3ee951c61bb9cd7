package edge

import "ticketing/domain"

// StaffThreads reports whether only moderators and operators can start threads in a space. Nil is the default space.
func (g *Edge) StaffThreads(space *domain.Space) bool {
	if space != nil {
		return space.StaffThreads
	}
	return g.Services.Site.Site().StaffThreads
}

// MayStartThread reports whether a space's "Who can start threads" setting includes the caller. Nil is the default
// space. The setting does not apply to the thread that the widget creates for a page's first comment.
func (c *Call) MayStartThread(space *domain.Space) bool {
	if !c.Edge.StaffThreads(space) {
		return true
	}
	slug := domain.FirstSpace
	if space != nil {
		slug = space.Slug
	}
	return c.moderates(slug)
}

// CheckNewThread returns Forbidden if the caller cannot start a thread in the request's space.
func (c *Call) CheckNewThread() error {
	if c.MayStartThread(c.Space) {
		return nil
	}
	return domain.Errorf(domain.Forbidden, "Only moderators can start topics here.")
}

// MayStartThreadIn is [Call.MayStartThread] for a category of the main forum.
func (c *Call) MayStartThreadIn(category domain.Category) bool {
	return c.MayStartThread(nil) && (!category.StaffThreads || c.moderates(domain.FirstSpace))
}

// CheckStaffCategory returns Forbidden if only staff can put topics into a category, and the caller is not staff.
func (c *Call) CheckStaffCategory(slug string) error {
	if category, _ := c.Edge.Categories().Find(slug); category.StaffThreads && !c.moderates(domain.FirstSpace) {
		return domain.Errorf(domain.Forbidden, "Only moderators can start topics in this category.")
	}
	return nil
}

func (c *Call) moderates(space string) bool {
	who, err := c.In(space)
	return err == nil && who.Viewer().Moderates
}
