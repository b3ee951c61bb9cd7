package edge

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

// Rate limits for guests, at scale 1. A new guest costs nothing, so limits per account would not restrain anyone.
var (
	guestSignIns       = quota{"guest-sign-ins", 5, time.Hour}  // per address and space
	guestComments      = quota{"guest-comments", 10, time.Hour} // per address and space; edits count
	guestLikes         = quota{"guest-likes", 30, time.Hour}    // per address and space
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
	if c.Route.AllowMuted { // a like
		return g.chargeGuest(c, guestLikes, c.Caller.home)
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

// WasApproved reports whether a moderator has approved one of the caller's recent comments that are still published.
// An approval by the rules does not count, because any spammer can get one with a harmless remark.
func (c *Call) WasApproved() bool {
	g := c.Edge
	recent := domain.Page{Limit: domain.MaxLimit}
	own, err := g.Services.Query.OwnComments(c.Context(), c.Caller.User, domain.Approved, recent)
	if err != nil {
		return false
	}

	return slices.ContainsFunc(own.Comments, func(m domain.Comment) bool {
		if m.ReviewedAt.IsZero() {
			return false
		}
		decisions, err := g.Services.Moderation.Decisions(c.Context(), c.Caller.User, m.ID)
		return err == nil && slices.ContainsFunc(decisions, func(d domain.Decision) bool {
			return d.Status == domain.Approved && d.Origin() == domain.OriginModerator
		})
	})
}

// MayLike reports whether the caller can like comments. One visitor can be many guests, so a guest needs an approval.
func (c *Call) MayLike() bool { return c.Caller != nil && (!c.Caller.Guest || c.WasApproved()) }

// GuestEmail returns a guest's address for replies, or the zero value.
func (g *Edge) GuestEmail(ctx context.Context, guest domain.ID) (domain.GuestEmail, error) {
	return g.Services.Notifications.GuestEmail(ctx, guest)
}
