package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The conversation around external content has a row of its own, so that it is in none of this service's events or
// replies, and in no read model.
//
// The ticket ID is zero while held content waits for a model, whose answer decides whether it gets a ticket.
const tableContext = 'C' // author id, subject id, ticket id → storedContext

// storedContext repeats the IDs of its key, because the erasure index reads only values.
type storedContext struct {
	Author       domain.ID           `cbor:"1,keyasint"`
	Subject      domain.ID           `cbor:"2,keyasint"`
	Space        string              `cbor:"3,keyasint,omitempty"`
	Conversation domain.Conversation `cbor:"4,keyasint"`
	// Erased keeps later reports of the item from bringing erased messages back.
	Erased []erasedMessage `cbor:"810,keyasint,omitempty"`
}

// An erasedMessage is the tombstone of a message in a conversation, and expires when the message would have.
type erasedMessage struct {
	// Hash identifies the message's author if they were erased, and otherwise only the message.
	Hash uint64 `cbor:"1,keyasint"`
	Rev  uint32 `cbor:"2,keyasint,omitempty"`
}

func authorHash(m *domain.ContextMessage) uint64  { return domain.Hash64(m.Author[:]) }
func messageHash(m *domain.ContextMessage) uint64 { return domain.Hash64(m.Author[:], m.Item[:]) }

// contextsOf returns the rows of all conversations about a ticket's item.
func contextsOf(v *shard.View, t *domain.Ticket) (rows []storedContext) {
	v.Scan(shard.KeyOf(tableContext, t.Author, t.Subject[:]), func(_ shard.Key, decode func(any)) bool {
		var row storedContext
		decode(&row)
		rows = append(rows, row)
		return true
	})
	return rows
}

func contextKey(t *domain.Ticket) shard.Key {
	return shard.KeyOf(tableContext, t.Author, t.Subject[:], t.ID[:])
}

// addContext merges the messages that came with revision rev into a ticket's conversation, except those that were
// erased from any conversation about the item.
func addContext(tx *shard.Tx, t *domain.Ticket, rev uint32, messages []domain.ContextMessage) {
	if len(messages) == 0 {
		return
	}

	erased := map[uint64]bool{}
	for _, row := range contextsOf(&tx.View, t) {
		for _, tombstone := range row.Erased {
			erased[tombstone.Hash] = true
		}
	}
	messages = slices.DeleteFunc(slices.Clone(messages), func(m domain.ContextMessage) bool {
		return erased[authorHash(&m)] || erased[messageHash(&m)]
	})

	row := storedContext{Author: t.Author, Subject: t.Subject, Space: t.Space}
	tx.Get(contextKey(t), &row)
	row.Conversation.Merge(messages, rev)
	row.save(tx, contextKey(t))
}

// contextOf returns a ticket's conversation. An appeal has none of its own, and shows those of the item's other
// tickets, starting with that of the appealed decision.
func contextOf(v *shard.View, t *domain.Ticket) []domain.ContextMessage {
	if t.Outside == nil {
		return nil
	}

	var row storedContext
	if t.Kind != domain.TicketAppeal {
		v.Get(contextKey(t), &row)
		return row.Conversation.Messages
	}

	v.Get(contextKey(&domain.Ticket{ID: t.Origin, Author: t.Author, Subject: t.Subject}), &row)
	for _, other := range contextsOf(v, t) {
		row.Conversation.Merge(other.Conversation.Messages, t.Rev)
	}
	return row.Conversation.Messages
}

// addDecisionContext gives the conversation that came with a check to the ticket that its decision has opened or
// joined. Without such a ticket, the conversation is dropped.
func addDecisionContext(tx *shard.Tx, e *domain.Moderated) {
	d := &e.Decision
	waiting := &domain.Ticket{Author: d.Author, Subject: d.Subject, Space: d.Space}
	messages := e.Context.All()
	if !e.First {
		messages = append(takeWaitingContext(tx, waiting, d.Rev), messages...)
	}
	if len(messages) == 0 {
		return
	}

	if d.Status == domain.Pending {
		addContext(tx, waiting, d.Rev, messages)
		return
	}
	if t, ok := findOpenTicket(tx, d.Author, domain.TicketHeld, d.Subject); ok && t.Rev == d.Rev {
		addContext(tx, &t, d.Rev, messages)
	} else if t, ok := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject); ok {
		addContext(tx, &t, d.Rev, messages)
	}
}

// takeWaitingContext removes the messages that waited for a model's answer about revision rev, and returns them. Those
// of earlier revisions are dropped, because an edit cancels the answer.
func takeWaitingContext(tx *shard.Tx, waiting *domain.Ticket, rev uint32) []domain.ContextMessage {
	var row storedContext
	tx.Get(contextKey(waiting), &row)
	messages := row.Conversation.Messages
	if len(messages) == 0 || messages[0].Rev > rev {
		return nil
	}

	row.Conversation.Messages = nil
	row.save(tx, contextKey(waiting))
	return slices.DeleteFunc(messages, func(m domain.ContextMessage) bool { return m.Rev != rev })
}

// expireContext removes the messages that came with a revision whose retention period has ended, or with an earlier
// one, from all conversations about the item.
func expireContext(tx *shard.Tx, e *domain.Withdrawn) {
	tx.Scan(shard.KeyOf(tableContext, e.Author, e.Subject[:]), func(k shard.Key, decode func(any)) bool {
		var row storedContext
		decode(&row)
		row.Conversation.Messages = slices.DeleteFunc(row.Conversation.Messages,
			func(m domain.ContextMessage) bool { return m.Rev <= e.Rev })
		row.Erased = slices.DeleteFunc(row.Erased, func(m erasedMessage) bool { return m.Rev <= e.Rev })
		row.save(tx, k)
		return true
	})
}

// redact removes erased messages, or all of them if the item is erased, and reports whether the erasures concern it.
func (row *storedContext) redact(es domain.Erasures) bool {
	if es.Covers(row.Author, row.Subject) {
		row.Conversation.Messages = nil
		row.Erased = nil
		return true
	}

	for _, m := range row.Conversation.Messages {
		if es.CoversAuthor(m.Author) {
			row.Erased = append(row.Erased, erasedMessage{Hash: authorHash(&m), Rev: m.Rev})
		} else if es.Covers(m.Author, m.Item) {
			row.Erased = append(row.Erased, erasedMessage{Hash: messageHash(&m), Rev: m.Rev})
		}
	}
	return row.Conversation.Redact(es)
}

// save writes the row, or deletes it if it is empty.
func (row *storedContext) save(tx *shard.Tx, k shard.Key) {
	if len(row.Conversation.Messages) == 0 && len(row.Erased) == 0 {
		tx.Delete(k)
	} else {
		tx.Put(k, row)
	}
}
