package edge

import "ticketing/domain"

// StaffThreads reports whether only moderators and operators can start threads in a space. Nil is the default space.
func (g *Edge) StaffThreads(space *domain.Space) bool {
	if space != nil {
		return space.StaffThreads
	}
	return g.Services.Site != nil && g.Services.Site.Site().StaffThreads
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
	who, err := c.In(slug)
	return err == nil && who.Viewer().Moderates
}

// CheckNewThread returns Forbidden if the caller cannot start a thread in the request's space.
func (c *Call) CheckNewThread() error {
	if c.MayStartThread(c.Space) {
		return nil
	}
	return domain.Errorf(domain.Forbidden, "Only moderators can start topics here.")
}
