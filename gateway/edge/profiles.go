package edge

import (
	"slices"

	"ticketing/domain"
)

// Byline returns the caller as the author of new content, for the response. Commands take [Call.Author].
func (c *Call) Byline() domain.Author {
	return domain.Author{
		ID:        c.Caller.User,
		Name:      c.Caller.Name,
		Handle:    c.Caller.Handle,
		Moderator: c.Caller.Roles.Moderates(),
		Guest:     c.Caller.Guest,
	}
}

// Byline sets the current name, handle and Moderator badge of the author of content in a space.
func (g *Edge) Byline(c *Call, a *domain.Author, space string) {
	g.NewestName(c, a)
	if !a.Moderator && space != domain.FirstSpace {
		roles, _ := g.Services.Spaces.RolesOf(c.Context(), a.ID) // the response can do without the badge
		a.Moderator = roles[space].Moderates()
	}
}

// Mutes returns the accounts that the caller has muted.
func (c *Call) Mutes() (domain.Mutes, error) {
	if c.Caller == nil {
		return nil, nil
	}
	return c.Edge.Services.Profiles.Mutes(c.Context(), c.Caller.User)
}

// CanSeeProfile reports whether the caller may learn that an account exists. An account with memberships or content in
// spaces that are closed to the caller is hidden, unless it also has a membership or published content in an open one.
func (c *Call) CanSeeProfile(u *domain.User) (bool, error) {
	g := c.Edge
	self := c.Self()
	switch {
	case u.Removed:
		return false, nil
	case self != nil && (self.User == u.ID || self.Roles.Moderates()):
		return true, nil
	}

	if u.SignUpReview.State != "" {
		return false, nil
	}

	canRead := c.SpaceReader().CanRead
	activity, err := g.Services.Profiles.Activity(c.Context(), u.ID, canRead, 1)
	if err != nil || len(activity.Recent) > 0 {
		return err == nil, err
	}

	memberships, err := g.membershipsOf(c.Context(), &Identity{User: u.ID})
	for space := range memberships {
		if canRead(space) {
			return true, nil
		}
	}

	// With strict sign-up, the profile of an unverified account would reveal that its email address was free.
	hidden := activity.Elsewhere || len(memberships) > 0 || (g.Config.SignUpStrict && !u.Verified)
	return err == nil && !hidden, err
}

// RequireName returns the error of an unknown account unless the caller may look up this one's display name by its ID.
// Names follow the rule for profiles. A deleted account has only a placeholder, which anyone may see.
func (c *Call) RequireName(u *domain.User) error {
	if u.Removed || !c.Edge.AnySpace() {
		return nil
	}
	return c.RequireProfile(u)
}

// RequireProfile returns the error of an unknown account unless the caller may see this one.
func (c *Call) RequireProfile(u *domain.User) error {
	visible, err := c.CanSeeProfile(u)
	if err == nil && !visible {
		return domain.Errorf(domain.NotFound, "User not found.")
	}
	return err
}

// ModeratedSpaces returns the spaces that a user moderates, among those that the caller may read.
func (c *Call) ModeratedSpaces(user domain.ID) ([]domain.Space, error) {
	roles, err := c.Edge.membershipsOf(c.Context(), &Identity{User: user})
	if err != nil || len(roles) == 0 {
		return nil, err
	}
	spaces, err := c.Spaces()
	return slices.DeleteFunc(spaces, func(s domain.Space) bool { return !roles[s.Slug].Moderates() }), err
}

// Bookmarks returns the caller's bookmarks.
func (c *Call) Bookmarks() (domain.Bookmarks, error) {
	if c.Caller == nil {
		return nil, nil
	}
	return c.Edge.Services.Profiles.Bookmarks(c.Context(), c.Caller.User)
}
