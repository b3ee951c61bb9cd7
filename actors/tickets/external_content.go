package tickets

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// maxExternalTickets is how many tickets about one item are returned.
const maxExternalTickets = 20

func eraser() *shard.Eraser {
	return &shard.Eraser{
		Tables: string([]byte{tableContext, tableTicket}),
		Match:  concernsRow,
		Erase:  redactRow,
		Reply:  redactChange,
	}
}

type externalSubject struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
}

func (s *service) externalTickets(v *shard.View, q *externalSubject) (cases []domain.TicketCase, err error) {
	var ids []domain.ID
	v.Scan(shard.KeyOf(tableOutside, q.Author, q.Subject[:]), func(_ shard.Key, decode func(any)) bool {
		ids = append(ids, domain.ID{})
		decode(&ids[len(ids)-1])
		return true
	})
	slices.SortStableFunc(ids, func(a, b domain.ID) int { return a.Time().Compare(b.Time()) })
	for _, id := range ids[max(0, len(ids)-maxExternalTickets):] {
		if c, err := s.timeline(v, &byID{id}); err == nil {
			c.Context = nil // the caller's system and the item's author read these cases
			cases = append(cases, c)
		}
	}
	return cases, nil
}

// ExternalTickets implements the method of domain.ExternalContentService.
func (c Client) ExternalTickets(ctx context.Context, author, subject domain.ID) ([]domain.TicketCase, error) {
	q := &externalSubject{author, subject}
	return system.Query[[]domain.TicketCase](ctx, c.sys, Name, author.Slot(), opExternalTickets, q)
}

// concernsRow implements shard.Eraser.
func concernsRow(es domain.Erasures, k shard.Key, decode func(any)) bool {
	if k.Table() == tableContext {
		var row storedContext
		decode(&row)
		return row.redact(es)
	}

	var t domain.Ticket
	decode(&t)
	return t.Redact(es)
}

// redactRow implements shard.Eraser.
func redactRow(tx *shard.Tx, es domain.Erasures, k shard.Key) {
	if k.Table() != tableContext {
		redactTicket(tx, es, k)
		return
	}

	var row storedContext
	if tx.Get(k, &row) && row.redact(es) {
		row.save(tx, k)
	}
}

// redactTicket erases the ticket of an erased author, closes that of a deleted item, and removes erased reports and
// quotes from the tickets of others.
func redactTicket(tx *shard.Tx, es domain.Erasures, k shard.Key) {
	var t domain.Ticket
	if !tx.Get(k, &t) {
		return
	}
	if es.CoversAuthor(t.Author) {
		eraseRows(tx, &t)
	}
	deleted := es.Covers(t.Author, t.Subject)
	if deleted {
		forgetBanned(tx, t.Author, t.Subject)
		eraseExternalNotices(tx, &t)
		deleteReportedVersions(tx, &t)
		if tx.Has(contextKey(&t)) { // a report can join after the erasure has looked for conversations
			tx.Delete(contextKey(&t))
		}
		defer forgetHistory(tx, t.Author, t.Subject) // after the ticket closes, because the caller can reuse the ID
	}
	if !t.Redact(es) {
		return
	}

	editEntries(tx, t.ID, func(e *domain.TicketEntry) {
		if es.CoversAuthor(e.By.ID) {
			e.Text = ""
			e.By = domain.Author{ID: domain.ErasedReporter()}
		} else if deleted {
			e.Text = ""
			if e.By.ID == t.Author {
				e.By.Name = ""
			}
		}
	})
	if deleted && t.State == domain.TicketOpen {
		closeObsolete(tx, &t, domain.OutcomeWithdrawn, "It was deleted.")
	} else {
		saveAndEmit(tx, &t)
	}
}

// redactChange implements shard.Eraser.
func redactChange(es domain.Erasures, encoded []byte) any {
	var c domain.TicketChange
	if wire.Unmarshal(encoded, &c) != nil || es.CoversAuthor(c.Ticket.Author) || !c.Ticket.Redact(es) {
		return nil
	}
	return c
}
