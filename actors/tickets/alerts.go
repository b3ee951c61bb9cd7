package tickets

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// importedSignUpAge is the age beyond which a sign-up must have been imported. Its ticket's ID has the account's
// creation time, which an import preserves.
const importedSignUpAge = time.Hour

// alertOnChange emits an alert if a ticket that is about to be stored is new, has become urgent, or was escalated.
// Staff who reopen a ticket already know of it, so that causes no alert.
func alertOnChange(tx *shard.Tx, t *domain.Ticket) {
	if t.State != domain.TicketOpen {
		return
	}
	if t.Moved == 0 {
		if !openedByImport(t) {
			alertOpened(tx, t)
		}
		return
	}
	if !isUrgent(t) {
		return
	}

	var before domain.Ticket
	tx.Get(key(t.ID), &before)
	escalated := before.EscalatedAt.IsZero() && !t.EscalatedAt.IsZero()
	if before.State == domain.TicketOpen && (!isUrgent(&before) || escalated) {
		tx.Emit(newAlert(t))
	}
}

// alertOpened emits the alert for a ticket that is new, or that its opener has reopened.
func alertOpened(tx *shard.Tx, t *domain.Ticket) {
	alert := newAlert(t)
	alert.Opened = true
	tx.Emit(alert)
}

func newAlert(t *domain.Ticket) *domain.TicketAlert {
	return &domain.TicketAlert{
		Ticket:      t.ID,
		Kind:        t.Kind,
		Priority:    t.Rank().Priority,
		Space:       t.Space,
		Reports:     len(t.Reporters),
		Raid:        t.Raid != nil,
		SignUp:      t.Item == domain.KindSignUp,
		LegalNotice: t.Notices > 0,
		Escalated:   !t.EscalatedAt.IsZero(),
	}
}

func isUrgent(t *domain.Ticket) bool { return t.Rank().Priority == domain.PriorityUrgent }

// openedByImport reports whether a new ticket is about an imported sign-up, or about imported content that nobody has
// reported or edited here.
func openedByImport(t *domain.Ticket) bool {
	switch t.Item {
	case domain.KindSignUp:
		return t.CreatedAt.Sub(t.ID.Time()) > importedSignUpAge
	case domain.KindPost, domain.KindComment:
		byRules := t.Kind == domain.TicketHeld || t.Automatic
		return byRules && t.Subject.Timeless() && t.Rev <= 1
	}
	return false
}
