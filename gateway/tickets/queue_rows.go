package tickets

import (
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// setDecidable shows the text of a held or reported item in its row, and offers the decision there unless another
// moderator has claimed the ticket. A crisis needs the guide on the ticket's page.
func (t *queueTicket) setDecidable(item domain.SearchHit) {
	reported := t.Kind == domain.TicketReport && !t.Crisis() && t.Notices == 0 && (item.Post != nil || item.Comment != nil)
	if (t.Kind != domain.TicketHeld && !reported) || t.Raid != nil || (t.Busy && !t.Mine) {
		return
	}
	if text, revision := web.HeldText(item); text != "" && (!reported || revision == t.Rev) {
		t.Begins = text
		t.Revision = revision
	}
}

// ReturnTo returns the URL to open after a decision in a row: this page, at the row that then takes its place.
func (v *queueView) ReturnTo(row int) string {
	if len(v.Tickets) == 1 {
		return "/queue" + v.Filter.Query()
	}

	row = min(row, len(v.Tickets)-2)
	if row == 0 {
		return v.url
	}
	return v.url + "#row-" + strconv.Itoa(row)
}
