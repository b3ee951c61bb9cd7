package tickets

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// isHeldEdit reports whether a ticket is about an edit whose rejection leaves an earlier revision published.
func isHeldEdit(t *domain.Ticket, item *subjectView) bool {
	return t.Kind == domain.TicketHeld && item != nil && item.Content.ShownRev != 0 && item.Content.ShownRev < t.Rev
}

// HeldEdit reports whether the buttons decide only about an edit.
func (v *reviewView) HeldEdit() bool { return isHeldEdit(&v.Ticket, v.Item) }

// verdictName is [web.Verdict], but tells a rejected edit from a rejected item.
func (g *Handlers) verdictName(c *edge.Call, t *domain.Ticket) string {
	if t.Outcome == domain.OutcomeReject && t.Rev > 1 && !t.Subject.IsZero() {
		if item, err := g.subject(c, t); err == nil && isHeldEdit(t, item) {
			return web.RejectedEdit
		}
	}
	return web.Verdict(t)
}
