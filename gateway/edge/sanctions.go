package edge

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// Sanction returns the strictest sanction of the caller in the request's space, or nil. It comes from the read model.
// If that is behind or fails, the moderation service still rejects what a muted or banned user posts.
func (c *Call) Sanction() *domain.Sanction {
	if c.refusingBan != nil && !c.refusingBan.ServerWide {
		return c.refusingBan
	}
	if c.Caller == nil {
		return nil
	}
	active, _ := c.Edge.Services.SanctionLists.AccountSanctions(c.RequestCtx, c.Caller.User, c.At)
	active = slices.DeleteFunc(active, func(s domain.Sanction) bool { return isLifted(&s, c.Suspended()) })
	return domain.StrictestSanction(active, c.Slug(), c.At)
}

// isLifted reports whether a ban in the read model has ended. Once a server-wide ban is also the account's suspension,
// the session knows that sooner.
func isLifted(s *domain.Sanction, suspended bool) bool {
	return s.Suspends() && !s.SuspensionStale && !suspended
}

// OwnSanctions returns the caller's active and recent sanctions, as they may see them.
func (c *Call) OwnSanctions() ([]api.Sanction, error) {
	all, err := c.Edge.Services.Sanctions.SanctionsOf(c.Context(), c.Caller.User)
	own := make([]api.Sanction, len(all))
	for i := range all {
		own[i] = c.OwnSanction(&all[i])
	}
	return own, domain.Wrap("gateway.OwnSanctions", err)
}

// Restricted reports whether the caller is suspended, or has a sanction of at least a kind in the request's space.
func (c *Call) Restricted(least domain.SanctionKind) bool {
	s := c.Sanction()
	return c.Suspended() || (s != nil && s.Kind >= least)
}

// CheckApproval refuses a caller whose sign-up is not approved.
func (c *Call) CheckApproval() error {
	switch {
	case c.Caller == nil || c.Caller.Approval == "":
		return nil
	case c.Caller.Approval == domain.ApprovalPending:
		return domain.CodeNotApproved.Errorf("Your account is waiting for a moderator’s approval.")
	}
	return domain.CodeNotApproved.Errorf("Your sign-up was not approved.")
}

// CheckSanction refuses a request to a [Route.Publishes] route from a caller who is muted or banned in its space, or
// whose sign-up is not approved.
// A handler that chooses the space itself calls it again afterwards.
func (c *Call) CheckSanction() error {
	s := c.Sanction()
	switch {
	case s != nil && s.Suspends():
		return domain.CodeSuspended.Errorf("%s", s.Explanation())
	case c.Suspended():
		return c.Edge.suspended(c)
	case s == nil || s.Kind < domain.SanctionMute, s.Kind == domain.SanctionMute && c.Route.AllowMuted:
		return c.CheckApproval()
	}
	return domain.CodeSanctioned.Errorf("%s", s.Explanation())
}

// sanctioned reports whether CheckSanction refuses a request before its handler runs. If the handler chooses the space,
// only a server-wide sanction is known to apply.
func (c *Call) sanctioned() bool {
	if c.CheckSanction() == nil {
		return false
	}
	s := c.Sanction()
	return c.Route.Where != Anywhere || c.Suspended() || (s != nil && s.ServerWide) || c.Caller.Approval != ""
}

// refuseSanctioned reads a page's form first, so that the error page shows what the user has typed.
func (c *Call) refuseSanctioned() error {
	if c.Route.Page && c.IsPost() {
		_, _ = c.Form() // a form that cannot be read has nothing to show
	}
	return c.CheckSanction()
}
