package edge

import "ticketing/domain"

// StaffInWidget reports whether the caller uses the widget, and currently moderates the request's space. The token has
// no roles, so they are looked up, and a demotion takes effect at once. It is false if a lookup fails.
//
// The host page can read the token, so the result must never authorize an action on other people's content.
func (c *Call) StaffInWidget() bool {
	g := c.Edge
	id := c.Self()
	if !id.InWidget() || id.Guest {
		return false
	}

	inSpace := false
	if c.Slug() != domain.FirstSpace {
		roles, err := g.Services.Spaces.RolesOf(c.Context(), id.User)
		inSpace = err == nil && roles[c.Slug()].Moderates()
	}
	isStaff := func(u domain.User, err error) bool {
		// A widget's session does not record how its user signed in, so the staff policy goes by the account.
		meetsPolicy := u.Methods.MultiFactor() || !g.RequiresStaffSecondFactor()
		return err == nil && meetsPolicy && (inSpace || u.Roles.Moderates())
	}

	// The read model rules out most callers cheaply, but may not know of a demotion yet.
	return isStaff(g.Services.Query.User(c.Context(), id.User)) && isStaff(g.Services.Users.User(c.Context(), id.User))
}
