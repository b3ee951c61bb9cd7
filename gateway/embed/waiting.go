package embed

import (
	"cmp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// addWaiting tells a moderator how many comments in the request's space wait for review. The host page can read the
// response, so it has only a number, and a link to a page that needs the moderator's own session.
func (g *Handlers) addWaiting(c *edge.Call, viewer *api.EmbedViewer) {
	moderates := c.Viewer().Moderates || (viewer.Author.Moderator && c.Caller.InWidget())
	if !moderates {
		return
	}

	totals, err := g.Services.Query.TotalsIn(c.Context(), c.Slug())
	held := totals.Open[domain.TicketHeld.String()]
	if err != nil || held == 0 { // the thread is still useful without the number
		return
	}

	viewer.Waiting = int(held)
	viewer.QueueURL = g.Home() + "/queue?kind=held&space=" + cmp.Or(c.Slug(), edge.FirstSpaceName)
}
