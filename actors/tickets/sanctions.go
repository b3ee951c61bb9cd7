package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	tableSanction = 'S' // sanction id → a copy of the Sanction, from which a read model is rebuilt
	tableBanned   = 'T' // author id, subject id, ticket id → id of the ban that closed the ticket
)

// banBatch is how many tickets one event of a ban closes or reopens.
const banBatch = 32

func sanctionKey(id domain.ID) shard.Key { return shard.KeyOf(tableSanction, id) }

// sanctionChanged relays a sanction to the read model. While a ban removes or restores content, it also closes or
// reopens a batch of the author's tickets, and the relayed event has moderation continue.
func (s *service) sanctionChanged(tx *shard.Tx, _ *domain.Event, e *domain.SanctionChanged) error {
	var known domain.Sanction
	out := &domain.SanctionChanged{Sanction: e.Sanction, Change: e.Change}
	sanction := &out.Sanction
	tx.Get(sanctionKey(sanction.ID), &known)
	if known.Version >= sanction.Version {
		return nil // a redelivered dead letter
	}

	tx.Put(sanctionKey(sanction.ID), sanction)
	countSanction(tx, &known, sanction)
	switch r := sanction.Removal; {
	case r.State == domain.ContentRemoving:
		out.MoreTickets = closeForBan(tx, sanction)
	case r.State == domain.ContentRestoring && r.Scanned:
		out.MoreTickets = reopenAfterBan(tx, shard.KeyOf(tableBanned, sanction.Author), sanction.ID)
	}

	tx.Emit(out)
	return nil
}

// closeForBan closes open tickets about a banned author's content, and reports whether there may be more.
func closeForBan(tx *shard.Tx, ban *domain.Sanction) (more bool) {
	var found []domain.Ticket
	tx.Scan(shard.KeyAt(tableOpen, ban.Author.Slot()), func(_ shard.Key, decode func(any)) bool {
		var id domain.ID
		var t domain.Ticket
		decode(&id)
		if tx.Get(key(id), &t) && t.Author == ban.Author && ban.Covers(t.Space) {
			found = append(found, t)
		}
		return len(found) < banBatch
	})
	for i := range found {
		t := &found[i]
		outcome := domain.OutcomeReject
		if t.Kind == domain.TicketAppeal {
			outcome = domain.OutcomeSuperseded
		}
		tx.Put(shard.KeyOf(tableBanned, t.Author, t.Subject[:], t.ID[:]), ban.ID)
		citeBan(tx, t, ban)
		closeObsolete(tx, t, outcome, "The author was banned, and their content was removed.")
	}
	return len(found) == banBatch
}

// citeBan makes a ban's policy the ground in the answers to a ticket's notices. The ticket can close before the
// decision about its content arrives.
func citeBan(tx *shard.Tx, t *domain.Ticket, ban *domain.Sanction) {
	if t.Notices == 0 {
		return
	}

	h := loadHistory(tx, t.Author, t.Subject)
	h.Policy = ban.Policy
	tx.Put(historyKey(t.Author, t.Subject), h)
}

// reopenAfterBan reopens tickets under a prefix of tableBanned that a ban closed, and reports whether there
// may be more.
func reopenAfterBan(tx *shard.Tx, prefix shard.Key, ban domain.ID) (more bool) {
	var keys []shard.Key
	tx.Scan(prefix, func(k shard.Key, decode func(any)) bool {
		var closedBy domain.ID
		decode(&closedBy)
		if closedBy == ban {
			keys = append(keys, k)
		}
		return len(keys) < banBatch
	})
	for _, k := range keys {
		tx.Delete(k)
		reopen(tx, domain.ID(k[len(k)-len(ban):]), "The ban was undone.")
	}
	return len(keys) == banBatch
}

// forgetBanned keeps the undo of a ban from reopening the tickets about a deleted item.
func forgetBanned(tx *shard.Tx, author, subject domain.ID) {
	tx.Scan(shard.KeyOf(tableBanned, author, subject[:]), func(k shard.Key, _ func(any)) bool {
		tx.Delete(k)
		return true
	})
}

// byBan handles a decision by which a ban removes or restores an item, and reports whether that is all there is to do.
// Otherwise it returns the decision to handle as usual: restored content that is held needs a ticket.
func byBan(tx *shard.Tx, e *domain.Moderated) (d *domain.Decision, done bool) {
	d = &e.Decision
	if d.Ticket.IsZero() || d.Late() || (!e.Undone && d.Sanction != d.Ticket) || !tx.Has(sanctionKey(d.Ticket)) {
		return d, false
	}
	if !e.Undone {
		return d, true
	}
	reopenAfterBan(tx, shard.KeyOf(tableBanned, d.Author, d.Subject[:]), d.Ticket)
	_, held := findOpenTicket(tx, d.Author, domain.TicketHeld, d.Subject)
	_, reported := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject)
	again := *d
	again.Ticket = again.ID
	return &again, d.Status != domain.Held || held || (reported && d.Reports > 0)
}

// appealSanction makes a ticket an appeal against a sanction, once for each sanction.
func appealSanction(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) error {
	once := appealKey(c.Author, c.Sanction, 0)
	if tx.Has(once) {
		return domain.CodeAppealed.Errorf("You have already appealed this decision.")
	}
	tx.Put(once, t.ID)
	t.Sanction = c.Sanction
	t.Author = c.Author
	t.OriginBy = c.OriginBy
	return nil
}

func exportSanction(decode func(any), emit func(domain.EventData) error) error {
	e := new(domain.SanctionChanged)
	decode(&e.Sanction)
	return emit(e)
}
