package notifications

import (
	"ticketing/domain"
	"ticketing/gateway/web"
)

// profileRemoval notifies a user of the removal from their profile that a ticket records.
func (d *dispatcher) profileRemoval(ev *domain.Event, t *domain.Ticket) error {
	if !fresh(t.ClosedAt, ev) {
		return nil
	}

	return d.notify(t.Author, domain.EmailNotification{
		Categories: domain.EmailDecisions,
		Kind:       domain.KindTicket,
		Subject:    t.ID,
		Version:    t.ClosedAt.UnixMilli(),
	}, t.Space)
}

func (g *Handlers) profileRemovalEntry(u *domain.User, s *domain.Statement) *entry {
	return &entry{
		headline:  web.NoticeText(domain.Notice{Kind: domain.NoticeProfile, Part: string(s.Part)}),
		reason:    s.Reason,
		path:      "/account/profile",
		statement: g.StatementIn(s, u.Emails.Language),
	}
}
