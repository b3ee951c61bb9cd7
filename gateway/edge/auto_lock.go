package edge

import "ticketing/domain"

// AutoLockDays returns the age in days at which a space's threads lock, or 0 if they do not.
func (c *Call) AutoLockDays(slug string) int {
	services := &c.Edge.Services
	switch {
	case slug == c.Slug():
		return services.Site.Site().AutoLockDaysIn(c.Space)
	case slug != domain.FirstSpace:
		if space, err := services.Spaces.Space(c.Context(), slug); err == nil {
			return services.Site.Site().AutoLockDaysIn(&space)
		}
	}
	return services.Site.Site().AutoLockDaysIn(nil)
}

// ApplyAutoLock gives a post the lock and the pin of its whole thread, including the lock by age.
func (c *Call) ApplyAutoLock(p *domain.Post) {
	c.Edge.ThreadOf(p.ID).ApplyState(p, c.AutoLockDays(p.Space), c.At)
}

// ThreadOf returns the thread that a post is part of, according to this node's read model.
func (g *Edge) ThreadOf(post domain.ID) domain.Thread {
	return g.Services.Pages.ThreadOf(post)
}
