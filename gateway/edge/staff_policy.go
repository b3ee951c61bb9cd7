package edge

import (
	"maps"
	"slices"

	"ticketing/domain"
)

// The staff policy is enforced in the two places that roles come from: authenticate for server roles, and
// membershipsOf for space roles. Handlers therefore see an ordinary member, and need no checks of their own.

var errStaffSecondFactor = domain.CodeStaffSecondFactor.Errorf(
	"Staff must use two-factor authentication. Set up a second factor on your account page, or sign in with it.")

// RequiresStaffSecondFactor reports whether staff roles count only in multi-factor sessions.
func (g *Edge) RequiresStaffSecondFactor() bool {
	return g.Services.Site.Site().StaffSecondFactor ||
		g.Config.StaffSecondFactor
}

// failsStaffPolicy reports whether a session may not use its user's staff roles. API keys are exempt. So is an
// identity without a session, which only serves to look up which roles an account has.
func (g *Edge) failsStaffPolicy(id *Identity) bool {
	return !id.Methods.MultiFactor() && id.key.IsZero() && !id.Session.IsZero() && g.RequiresStaffSecondFactor()
}

// applyStaffPolicy returns the identity without the server roles that its session may not use.
func (g *Edge) applyStaffPolicy(id *Identity) *Identity {
	if !id.Roles.Moderates() || !g.failsStaffPolicy(id) {
		return id
	}
	member := *id
	member.Roles = domain.RoleUser
	member.withheld = true
	return &member
}

// StaffRightsWithheld reports whether the caller has a staff role, on the server or in a space, that the session may
// not use until it has passed a second factor.
func (c *Call) StaffRightsWithheld() bool {
	g := c.Edge
	id := c.Self()
	switch {
	case id == nil || id.byApp || !id.scope.IsZero():
		return false
	case id.withheld:
		return true
	case !g.failsStaffPolicy(id) || !g.AnySpace():
		return false
	}
	roles, _ := g.Services.Spaces.RolesOf(c.Context(), id.User) // a failed lookup only loses the explanation
	return slices.ContainsFunc(slices.Collect(maps.Values(roles)), domain.Roles.Moderates)
}

// explainRefusal replaces a generic Forbidden with the reason, if that is the staff policy.
func (c *Call) explainRefusal(err error) error {
	if c.Route.Access > User && domain.KindOf(err) == domain.Forbidden && c.StaffRightsWithheld() {
		return errStaffSecondFactor
	}
	return err
}

// checkStaffPolicy ends a stream that uses server roles which the policy has withdrawn since it was opened.
func (g *Edge) checkStaffPolicy(s *Stream) {
	if g.applyStaffPolicy(s.Caller) != s.Caller {
		s.Cancel(errRolesChanged)
	}
}
