package embed

import (
	"cmp"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// guestOfferField is the checkbox that allows guests and holds first comments, in the form for a space's first site.
const guestOfferField = "allowGuests"

// preselectsGuests reports whether that checkbox starts out checked. A space with content is not a new setup, even if
// its owner has just removed its only site.
func (g *Handlers) preselectsGuests(c *edge.Call) bool {
	if c.Sent != nil {
		return c.Sent.Values.Has(guestOfferField)
	}
	if !spaceSelected(c) {
		return true
	}

	totals, err := g.Services.Query.TotalsIn(c.Context(), c.Slug())
	return err == nil && totals.Posts[domain.Approved.String()] == 0
}

// setFirstHold chooses the hold mode of a space that gets its first address, unless it has one. The only site of a
// server for one blog takes over what the owner chose before the site existed. With guests, the mode is at least
// [domain.HoldFirst].
func (g *Handlers) setFirstHold(c *edge.Call, space string, guests bool) error {
	mode, err := g.HoldMode(c, space)
	if !guests && domain.KindOf(err) == domain.Conflict { // the rule builder cannot read the rules
		return nil
	}
	if err != nil || mode != domain.HoldSuspicious {
		return err
	}

	if blog, _ := g.BlogSpace(c.Context()); blog == space {
		earlier, _ := g.HoldMode(c, domain.FirstSpace)
		mode = cmp.Or(earlier, mode)
	}
	if guests && mode == domain.HoldSuspicious {
		mode = domain.HoldFirst
	}
	if mode == domain.HoldSuspicious {
		return nil
	}
	return g.SetHoldMode(c, space, mode)
}
