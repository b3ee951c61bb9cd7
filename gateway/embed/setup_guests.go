package embed

import (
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

// holdFirstComments makes a space hold first comments, unless it already holds all of them.
func (g *Handlers) holdFirstComments(c *edge.Call, space string) error {
	mode, err := g.HoldMode(c, space)
	if err != nil || mode != domain.HoldSuspicious {
		return err
	}
	return g.SetHoldMode(c, space, domain.HoldFirst)
}
