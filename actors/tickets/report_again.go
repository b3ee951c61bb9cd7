package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// reportAgain handles a further report by one of a ticket's reporters. They can give one reason for each reported
// version of the content, but count as one reporter.
func (s *service) reportAgain(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) {
	var before, versions []domain.ReportedVersion
	tx.Get(reportedKey(t), &before)
	keepReport(tx, t, c.Rev, c.Reported)
	tx.Get(reportedKey(t), &versions)

	reasons := reasonsBy(tx, t.ID, c.By.ID)
	newReason := len(reasons) < len(versions) && !slices.Contains(reasons, c.Text)
	if !newReason && slices.Equal(before, versions) {
		return
	}

	s.rankReport(tx, t, c)
	if newReason && t.Entries < domain.MaxTicketEntries/2 { // a full timeline would prevent an undo
		appendEntry(tx, t, domain.TicketEntry{Kind: domain.EntryJoined, By: author(c.By), Text: c.Text})
	}
	saveAndEmit(tx, t)
}

// reasonsBy returns the texts of a user's reports in a ticket.
func reasonsBy(tx *shard.Tx, ticket, reporter domain.ID) (reasons []string) {
	tx.Scan(shard.KeyOf(tableEntry, ticket), func(_ shard.Key, decode func(any)) bool {
		var e domain.TicketEntry
		decode(&e)
		if e.By.ID == reporter && (e.Kind == domain.EntryOpened || e.Kind == domain.EntryJoined) {
			reasons = append(reasons, e.Text)
		}
		return true
	})
	return reasons
}
