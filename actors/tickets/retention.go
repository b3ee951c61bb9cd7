package tickets

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

func outsideKey(author, subject domain.ID, rev uint32) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyOf(tableOutside, author, subject[:]), rev)
}

func outsideTicketKey(t *domain.Ticket) shard.Key {
	return append(outsideKey(t.Author, t.Subject, t.Rev), t.ID[:]...)
}

func identifiersOf(o *domain.OutsideText) *domain.OutsideText {
	return &domain.OutsideText{Space: o.Space, Key: o.Key, Writer: o.Writer, Type: o.Type}
}

// eraseExternalContent erases external content from its tickets, together with its context and the author's name and
// appeal text. Moderators' actions are kept. Open tickets are closed as withdrawn, unless a newer revision was reported
// too.
func eraseExternalContent(tx *shard.Tx, e *domain.Withdrawn) {
	expireContext(tx, e)
	tx.Scan(outsideKey(e.Author, e.Subject, e.Rev), func(k shard.Key, decode func(any)) bool {
		var id domain.ID
		var t domain.Ticket
		decode(&id)
		tx.Delete(k)
		if !tx.Get(key(id), &t) {
			return true
		}
		t.Outside = identifiersOf(t.Outside)
		var first domain.TicketEntry
		if t.Kind == domain.TicketAppeal && tx.Get(entryKey(id, 1), &first) {
			t.Text = ""
			first.Text = ""
			first.By.Name = ""
			tx.Put(entryKey(id, 1), &first)
		}

		moved := expireReportedRevision(tx, &t)
		if !moved {
			t.Outside.Type = ""
		}
		if t.State == domain.TicketOpen && !moved {
			closeObsolete(tx, &t, domain.OutcomeWithdrawn, "It was deleted.")
		} else {
			saveAndEmit(tx, &t)
		}
		return true
	})
}
