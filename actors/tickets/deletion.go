package tickets

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type eraseAccountCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Ticket      domain.ID `cbor:"2,keyasint"`
	Account     domain.ID `cbor:"3,keyasint"`
}

// EraseAccount removes a deleted account's name, claim and words from a ticket, and closes the ticket if it has no
// purpose without the account. Reports about other people stay open, and notes that the account wrote as staff are
// kept. It can be repeated.
func (c Client) EraseAccount(ctx context.Context, ticket, account domain.ID) error {
	cmd := &eraseAccountCommand{Ticket: ticket, Account: account}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, ticket.Slot(), opEraseAccount, cmd)
	return err
}

func eraseAccount(tx *shard.Tx, c *eraseAccountCommand) (done struct{}, err error) {
	var t domain.Ticket
	if !tx.Get(key(c.Ticket), &t) || t.Erased {
		return done, nil
	}

	touched := editEntries(tx, t.ID, func(e *domain.TicketEntry) {
		if t.Item == domain.KindBio && t.Author == c.Account && e.Kind == domain.EntryNote && !e.Staff {
			e.Text = "" // the rule's reason can quote the bio
		}
		if e.By.ID != c.Account {
			return
		}
		e.By.Name = domain.RemovedName
		if !e.Staff {
			e.Text = ""
		}
	})
	if t.Opener == c.Account {
		t.Text = ""
	}
	if t.Author == c.Account {
		tx.Delete(reportedKey(&t)) // of a report that raced with the deletion
	}
	if t.Author == c.Account && t.RemovedPart != "" && t.Note != "" {
		t.Note = "" // it can quote the profile
		touched = true
	}
	if t.ClaimedBy.ID == c.Account {
		unclaim(&t)
		touched = true
	}
	own := t.Opener == c.Account && t.Kind != domain.TicketReport
	aboutName := t.Author == c.Account && t.Kind == domain.TicketReport && t.Subject.IsZero()
	if t.State == domain.TicketOpen && (own || aboutName) {
		closeObsolete(tx, &t, domain.OutcomeWithdrawn, "The account was deleted.")
	} else if touched {
		saveAndEmit(tx, &t)
	}

	if aboutName { // closing the ticket writes the history
		forgetHistory(tx, t.Author, domain.ID{})
	}
	return done, nil
}

// HasReasons reports whether a ticket has a rule's reason for holding a post or comment, or a moderator's for rejecting
// it. Both can quote the content.
func HasReasons(t *domain.Ticket) bool {
	if t.Item != domain.KindPost && t.Item != domain.KindComment {
		return false
	}
	return (t.Kind == domain.TicketHeld && t.Text != "") || (t.Outcome == domain.OutcomeReject && t.Note != "")
}

// eraseReasons removes the reasons from a ticket about a deleted post or comment, including those of undone rejections.
func eraseReasons(tx *shard.Tx, t *domain.Ticket) {
	held := t.Kind == domain.TicketHeld
	touched := editEntries(tx, t.ID, func(e *domain.TicketEntry) {
		rejection := e.Kind == domain.EntryDecided && e.Outcome == domain.OutcomeReject
		if rejection || (held && e.Kind == domain.EntryOpened) {
			e.Text = ""
		}
	})
	if !touched && !HasReasons(t) {
		return
	}

	if held {
		t.Text = ""
	}
	if t.Outcome == domain.OutcomeReject {
		t.Note = ""
	}
	saveAndEmit(tx, t)
}

type eraseReasonsCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Ticket      domain.ID `cbor:"2,keyasint"`
}

// EraseReasons removes the reasons from a ticket whose post or comment an earlier release has deleted. It can be
// repeated, and is Unavailable while such a release leads the ticket's shard.
func (c Client) EraseReasons(ctx context.Context, ticket domain.ID) error {
	cmd := &eraseReasonsCommand{Ticket: ticket}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, ticket.Slot(), opEraseReasons, cmd)
	return err
}

func eraseOldReasons(tx *shard.Tx, c *eraseReasonsCommand) (done struct{}, err error) {
	var t domain.Ticket
	if tx.Get(key(c.Ticket), &t) {
		eraseReasons(tx, &t)
	}
	return done, nil
}

// hasDeletedData implements [shard.Spec.HasDeletedData], for the texts that a deletion removes from a ticket.
func hasDeletedData(v *shard.View, reply shard.EncodedReply) bool {
	var change domain.TicketChange
	if !reply.As(&change) && !reply.As(&change.Ticket) {
		return false
	}

	var current domain.Ticket
	if !v.Get(key(change.Ticket.ID), &current) {
		return false
	}

	textErased := change.Ticket.Text != "" && current.Text == ""
	noteErased := change.Ticket.Note != "" && current.Note == "" && current.State == domain.TicketClosed
	return textErased || noteErased
}

// scanAbout visits all tickets about a post or comment. Closed tickets have no index by subject, so it reads the slot's
// tickets that are younger than the item.
func scanAbout(tx *shard.Tx, author, subject domain.ID, visit func(*domain.Ticket)) {
	from := key(domain.NewID(author.Slot(), subject.Time().Add(-maxClockSkew), 0))
	tx.ScanFrom(shard.KeyAt(tableTicket, author.Slot()), from, func(_ shard.Key, decode func(any)) bool {
		var t domain.Ticket
		decode(&t)
		if t.Subject == subject {
			visit(&t)
		}
		return true
	})
}

// maxClockSkew is how much older than its content a ticket can appear, because their IDs come from different nodes.
const maxClockSkew = time.Hour

// editEntries applies edit to each entry of a ticket's timeline, and reports whether that changed any.
func editEntries(tx *shard.Tx, ticket domain.ID, edit func(*domain.TicketEntry)) (touched bool) {
	tx.Scan(shard.KeyOf(tableEntry, ticket), func(k shard.Key, decode func(any)) bool {
		var e domain.TicketEntry
		decode(&e)
		before := e
		edit(&e)
		if e != before {
			tx.Put(k, &e)
			touched = true
		}
		return true
	})
	return touched
}
