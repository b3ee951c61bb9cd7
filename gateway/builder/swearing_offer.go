package builder

import (
	"net/url"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A SwearingOffer is the Rules page's switch "Allow swearing", on a ticket that it would have prevented.
type SwearingOffer struct {
	Action  string // of the form
	Allowed bool   // the switch was turned on after the ticket was opened
	Others  bool   // the switch is the server's, and other sites inherit it
}

// OfferSwearing returns the offer for a ticket of the request's space, whose form returns to the path back. It is nil
// if the ticket has another cause, the caller may not change the setting, or the rules cannot be read.
func (g *Handlers) OfferSwearing(c *edge.Call, t *domain.Ticket, back string) *SwearingOffer {
	if t.State != domain.TicketOpen || t.HoldCause() != domain.HeldForSwearing || !c.IsOperator() {
		return nil
	}
	s, err := g.siteOf(c)
	if err != nil {
		return nil
	}
	v, err := g.swearing(c, s)
	if err != nil || !v.Checked || v.Outdated {
		return nil
	}

	// An inherited rule has its switch on the server's page, which does not reach a second rule of the site's own.
	if v.Inherited && (!c.MayOpen("/plugins", "") || len(s.toxicityRules()) > 1) {
		return nil
	}
	query := url.Values{"back": {back}}
	if !v.Inherited && c.Space != nil {
		query.Set("space", c.Slug())
	}
	return &SwearingOffer{
		Action:  Path + "/basics?" + query.Encode(),
		Allowed: v.Allowed,
		Others:  v.Inherited || (s.space == nil && g.AnySpace()),
	}
}
