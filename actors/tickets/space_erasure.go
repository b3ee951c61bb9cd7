package tickets

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// spaceTickets finds the next tickets, conversations, notes and links of a deleted space.
func (s *service) spaceTickets(v *shard.View, q *shard.SpaceScan) (shard.FoundKeys, error) {
	return v.FindKeys(q.From, func(k shard.Key, decode func(any)) bool {
		switch k.Table() {
		case tableTicket:
			var t domain.Ticket
			decode(&t)
			return t.Space == q.Space
		case tableContext:
			var row storedContext
			decode(&row)
			return row.Space == q.Space
		case tableNote:
			var n domain.AuthorNote
			decode(&n)
			return n.Space == q.Space
		case tableLinks:
			var s storedLinks
			decode(&s)
			return s.dropSpace(q.Space)
		}
		return false
	}), nil
}

// eraseTickets erases the rows that spaceTickets has found.
func (s *service) eraseTickets(tx *shard.Tx, c *shard.EraseKeys) (struct{}, error) {
	for _, k := range c.Keys {
		var t domain.Ticket
		if k.Table() == tableNote || k.Table() == tableContext {
			tx.Delete(k)
		} else if s := new(storedLinks); k.Table() == tableLinks && tx.Get(k, s) && s.dropSpace(c.Space) {
			saveLinks(tx, s.AuthorLinks)
		}
		if k.Table() != tableTicket || !tx.Get(k, &t) || t.Erased {
			continue
		}
		eraseTicket(tx, &t)
	}
	return struct{}{}, nil
}

// eraseTicket replaces a ticket with a tombstone, which tells a read model to drop it even if it has missed the event.
func eraseTicket(tx *shard.Tx, t *domain.Ticket) {
	eraseRows(tx, t)
	tombstone := t.Tombstone()
	put(tx, &tombstone)
	tx.Emit(&domain.TicketChanged{Ticket: tombstone})
}

// eraseRows deletes a ticket's timeline and the rows that lead to the ticket.
func eraseRows(tx *shard.Tx, t *domain.Ticket) {
	prefixes := []shard.Key{shard.KeyOf(tableEntry, t.ID), shard.KeyOf(tableRaidCopy, t.ID), reportedKey(t),
		contextKey(t)}
	if !t.Subject.IsZero() {
		prefixes = append(prefixes, historyKey(t.Author, t.Subject))
		for _, table := range []byte{tableAppeal, tableOutside, tableRecalled, tableBanned, tableSubjectNotice} {
			prefixes = append(prefixes, shard.KeyOf(table, t.Author, t.Subject[:]))
		}
	}

	eraseExternalNotices(tx, t)
	if !t.Sanction.IsZero() {
		tx.Delete(appealKey(t.Author, t.Sanction, 0))
	}
	for _, prefix := range prefixes {
		tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
			tx.Delete(k)
			return true
		})
	}

	if about := aboutKey(tx, t); about != nil && t.Undecided() {
		tx.Delete(about)
	}
}

// EraseSpace erases the tickets of a deleted space, and returns their number.
func (c Client) EraseSpace(ctx context.Context, slug string) (int, error) {
	return system.EraseSpace(ctx, c.sys, Name, slug, system.EraseOps{Find: opSpaceTickets, Erase: opEraseTickets})
}
