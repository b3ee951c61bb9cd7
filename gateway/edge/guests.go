package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

// Rate limits for guests, at scale 1. A new guest costs nothing, so limits per account would not restrain anyone.
var (
	guestSignIns       = quota{"guest-sign-ins", 5, time.Hour}  // per address and space
	guestComments      = quota{"guest-comments", 10, time.Hour} // per address and space; edits count
	guestSpaceComments = quota{"guest-space", 300, time.Hour}   // per space, which protects its review queue
)

// GuestPolicy returns a space's policy for guests, as far as the sign-up mode permits it. A private forum has none.
func (g *Edge) GuestPolicy(space *domain.Space) domain.GuestPolicy {
	switch policy, mode := g.EmbedSettings(space).Guests, g.SignUpSettings().Mode(); {
	case mode.Restricted(), g.Private():
		return domain.GuestsOff
	case mode == domain.SignUpsApproval && policy == domain.GuestsAllowed:
		return domain.GuestsHeld
	default:
		return policy
	}
}

// CheckGuests refuses guests unless the space is public and allows them. A nil space is the default space.
func (g *Edge) CheckGuests(space *domain.Space) error {
	if err := g.CheckSiteConfirmed(); err != nil {
		return err
	}
	if g.GuestPolicy(space) == domain.GuestsOff || (space != nil && !space.Public) {
		return domain.Errorf(domain.Forbidden, "Guests cannot comment here. Sign in to continue.")
	}
	return nil
}

// ChargeGuestSignIn counts a new guest against the limit of the caller's address in a space.
func (g *Edge) ChargeGuestSignIn(c *Call, space string) error {
	return g.chargeGuest(c, guestSignIns, space)
}

func (g *Edge) chargeGuestComment(c *Call) error {
	if c.Caller == nil || !c.Caller.Guest || !c.Route.Publishes {
		return nil
	}
	if err := g.chargeGuest(c, guestComments, c.Caller.home); err != nil {
		return err
	}

	q := guestSpaceComments
	q.burst *= g.limits.scale
	return c.limited(q, g.limits.take(g.limits.accountKey(keyed, q.name+"\x00"+c.Caller.home), q))
}

// chargeGuest charges a request to the caller's network in a space.
func (g *Edge) chargeGuest(c *Call, q quota, space string) error {
	q.burst *= g.limits.scale
	return c.chargeNetwork(q, func(network [16]byte) limitKey {
		return g.limits.accountKey(keyed, q.name+"\x00"+space+"\x00"+string(network[:]))
	})
}

// GuestEmail returns a guest's address for replies, or the zero value.
func (g *Edge) GuestEmail(ctx context.Context, guest domain.ID) (domain.GuestEmail, error) {
	if g.Services.Notifications == nil || !g.HasFormat(domain.Format10) {
		return domain.GuestEmail{}, nil
	}
	return g.Services.Notifications.GuestEmail(ctx, guest)
}
