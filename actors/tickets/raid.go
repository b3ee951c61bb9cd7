package tickets

import (
	"bytes"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
)

// A raid ticket is a held ticket without a subject. It is stored in its space's [domain.RaidSlot], and reaches its
// copies through [domain.RaidChanged] events.

const (
	tableRaidCopy = 'I' // ticket id, subject id, revision(4) → RaidCopy
	tableRaidOf   = 'J' // slot, subject id, revision(4) → id of the ticket that the copy joined; kept when it leaves
	tableRaidName = 'K' // slot, subject id, revision(4) of a raid.Match.First → id of the ticket for its copies
)

const (
	maxShards      = 64 // authors who share one of this many shards share a shard in every cluster
	copiesPerEvent = 64
)

const (
	textRaid     = "Several new accounts posted nearly the same text."
	domainRaid   = "Several new accounts linked to the same domain."
	noCopiesLeft = "All copies were deleted, edited or reviewed separately."
)

func raidKey(table byte, space string, c *domain.RaidCopy) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyAt(table, domain.RaidSlot(space), c.Subject[:]), c.Rev)
}

func copyKey(ticket domain.ID, c *domain.RaidCopy) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyOf(tableRaidCopy, ticket, c.Subject[:]), c.Rev)
}

// raidCandidate adds a newcomer's revision to a raid ticket if it is part of a raid, along with the earlier copies.
func (s *service) raidCandidate(tx *shard.Tx, _ *domain.Event, e *domain.RaidCandidate) error {
	m := s.raids.Add(e)
	var joining, held []domain.RaidCopy
	seen := map[string]bool{} // a copy can match by both text and domain
	for _, c := range m.Copies {
		k := raidKey(tableRaidOf, e.Space, &c.Copy)
		if c.Rejected || seen[string(k)] || tx.Has(k) {
			continue
		}
		seen[string(k)], joining = true, append(joining, c.Copy)
		if c.Held {
			held = append(held, c.Copy)
		}
	}
	if len(joining) == 0 {
		return nil
	}
	t, found := findRaid(tx, e.Space, &m, len(joining))
	if !found {
		t = newRaid(tx, e.Space, &m, joining[len(joining)-1])
	}
	tx.Put(raidKey(tableRaidName, e.Space, &m.First), t.ID)
	addCopies(tx, &t, joining)
	if t.Outcome == domain.OutcomeApprove { // the moderator has not seen these copies, so the rules' decisions stand
		t.DecidedBy, joining = domain.ID{}, held
	}
	s.applyRaid(tx, &t, joining)
	return nil
}

// findRaid returns the ticket that takes n more copies of a raid.
func findRaid(tx *shard.Tx, space string, m *raid.Match, n int) (t domain.Ticket, found bool) {
	tried := map[domain.ID]bool{}
	try := func(k shard.Key) bool {
		var id domain.ID
		if !tx.Get(k, &id) || tried[id] {
			return false
		}
		t, tried[id] = domain.Ticket{}, true
		if !tx.Get(key(id), &t) || t.Erased || t.Outcome == domain.OutcomeWithdrawn ||
			int(t.Raid.Copies)+n > domain.MaxRaidCopies {
			return false
		}
		// Rejecting a text does not condemn every other text that links to the same domain.
		return t.Outcome != domain.OutcomeReject || m.Domain == "" || m.Domain == t.Raid.Domain
	}
	found = try(raidKey(tableRaidName, space, &m.First)) || slices.ContainsFunc(m.Copies,
		func(c *domain.RaidCandidate) bool { return try(raidKey(tableRaidOf, space, &c.Copy)) })
	return t, found
}

func newRaid(tx *shard.Tx, space string, m *raid.Match, example domain.RaidCopy) domain.Ticket {
	id := domain.NewID(domain.RaidSlot(space), tx.At(), domain.Hash64([]byte("raid"), example.Decision[:]))
	t := domain.Ticket{ID: id, Kind: domain.TicketHeld, State: domain.TicketOpen, Text: textRaid, CreatedAt: tx.At(),
		Space: space, Raid: &domain.Raid{Domain: m.Domain}}
	if m.Domain != "" {
		t.Text = domainRaid
	}
	record(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, Text: t.Text})
	return t
}

// addCopies adds copies to a raid ticket, and writes the ticket.
func addCopies(tx *shard.Tx, t *domain.Ticket, copies []domain.RaidCopy) {
	for i := range copies {
		tx.Put(copyKey(t.ID, &copies[i]), &copies[i])
		tx.Put(raidKey(tableRaidOf, t.Space, &copies[i]), t.ID)
	}
	if t.Raid.Copies == 0 {
		t.Raid.Example = copies[len(copies)-1]
	}
	t.Raid.Copies += uint32(len(copies))
	if t.Moved > 0 {
		changed(tx, t)
		return
	}
	put(tx, t)
	tx.Emit(&domain.TicketOpened{Ticket: *t})
}

// mergeIntoRaid closes the tickets that rules opened for a revision that has joined a raid. Users' reports stay open.
func mergeIntoRaid(tx *shard.Tx, d *domain.Decision) {
	if !d.Raid || !d.Late() {
		return
	}
	for _, kind := range []domain.TicketKind{domain.TicketHeld, domain.TicketReport} {
		if t, ok := openAbout(tx, d.Author, kind, d.Subject); ok && t.Rev == d.Rev && len(t.Reporters) == 0 {
			closeOpen(tx, &t, domain.OutcomeSuperseded, "It is now reviewed as part of a raid.")
		}
	}
}

// raidDecided applies a decision, or its undo, to all copies if the ticket is a raid.
func (s *service) raidDecided(tx *shard.Tx, t *domain.Ticket) {
	if t.Raid != nil {
		s.applyRaid(tx, t, raidCopies(&tx.View, t.ID, domain.MaxRaidCopies))
	}
}

// applyRaid emits the events that apply a raid ticket's state to some copies. It reorders them.
func (s *service) applyRaid(tx *shard.Tx, t *domain.Ticket, copies []domain.RaidCopy) {
	slices.SortStableFunc(copies, func(a, b domain.RaidCopy) int { return bytes.Compare(a.Author[:], b.Author[:]) })
	for len(copies) > 0 {
		n, home := 1, copies[0].Author.Slot().Shard(maxShards)
		for n < min(len(copies), copiesPerEvent) && copies[n].Author.Slot().Shard(maxShards) == home {
			n++
		}
		e := &domain.RaidChanged{Ticket: t.ID, Moved: t.Moved, Space: t.Space, Copies: copies[:n], Outcome: t.Outcome,
			Note: t.Note, By: t.DecidedBy, Policy: t.DecidedPolicy}
		s.raids.Review(e)
		tx.Emit(e)
		copies = copies[n:]
	}
}

func raidCopies(v *shard.View, ticket domain.ID, limit int) (copies []domain.RaidCopy) {
	v.Scan(shard.KeyOf(tableRaidCopy, ticket), func(_ shard.Key, decode func(any)) bool {
		var c domain.RaidCopy
		decode(&c)
		copies = append(copies, c)
		return len(copies) < limit
	})
	return copies
}

// raidCopyLeft removes a copy from its raid ticket.
func (s *service) raidCopyLeft(tx *shard.Tx, _ *domain.Event, e *domain.RaidCopyLeft) error {
	var id domain.ID
	var t domain.Ticket
	if !tx.Get(raidKey(tableRaidOf, e.Space, &e.Copy), &id) || !tx.Has(copyKey(id, &e.Copy)) || !tx.Get(key(id), &t) {
		return nil
	}
	removeCopy(tx, &t, &e.Copy)
	return nil
}

// removeCopy removes a copy from a raid ticket, and closes an open ticket that has no copies left.
func removeCopy(tx *shard.Tx, t *domain.Ticket, c *domain.RaidCopy) {
	tx.Delete(copyKey(t.ID, c))
	if t.Raid.Copies--; t.Raid.Copies == 0 {
		t.Raid.Domain = "" // it came from the content
	}
	if t.Raid.Example.Subject == c.Subject {
		t.Raid.Example = domain.RaidCopy{}
		for _, other := range raidCopies(&tx.View, t.ID, 1) {
			t.Raid.Example = other
		}
	}
	if t.Raid.Copies == 0 && t.State == domain.TicketOpen {
		closeOpen(tx, t, domain.OutcomeWithdrawn, noCopiesLeft)
	} else {
		changed(tx, t)
	}
}
