package edge

import "ticketing/domain"

// AutoLockDays returns the age in days at which a space's threads lock, or 0 if they do not.
func (c *Call) AutoLockDays(slug string) int {
	services := &c.Edge.Services
	switch {
	case services.Site == nil:
		return 0
	case slug == c.Slug():
		return services.Site.Site().AutoLockDaysIn(c.Space)
	case slug != domain.FirstSpace:
		if space, err := services.Spaces.Space(c.Context(), slug); err == nil {
			return services.Site.Site().AutoLockDaysIn(&space)
		}
	}
	return services.Site.Site().AutoLockDaysIn(nil)
}

// ApplyAutoLock marks a post as locked if its thread has reached the age at which it locks.
func (c *Call) ApplyAutoLock(p *domain.Post) { p.ApplyAutoLock(c.AutoLockDays(p.Space), c.At) }
