package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
)

// Copies that the rules have rejected need no review, so they join no ticket. A recall may release them long after the
// detector has forgotten them, though. They therefore get a row in tableRaidOf, whose ID names their raid and need not
// be that of a ticket, and their decisions record the match.

// noteRejected records the raid of the rejected copies in a match.
func (s *service) noteRejected(tx *shard.Tx, space string, m *raid.Match) {
	var rejected []domain.RaidCopy
	for _, c := range m.Copies {
		if c.Rejected && !tx.Has(raidKey(tableRaidOf, space, &c.Copy)) {
			rejected = append(rejected, c.Copy)
		}
	}

	if len(rejected) == 0 {
		return
	}

	var id domain.ID
	if !slices.ContainsFunc(m.Copies,
		func(c *domain.RaidCandidate) bool { return tx.Get(raidKey(tableRaidOf, space, &c.Copy), &id) }) {
		id = domain.NewID(domain.RaidSlot(space), tx.At(), domain.Hash64([]byte("rejected"), m.First.Subject[:]))
	}
	for i := range rejected {
		tx.Put(raidKey(tableRaidOf, space, &rejected[i]), id)
	}

	s.applyRaid(tx, domain.RaidChanged{Ticket: id, Space: space, DomainOnly: m.Domain != "", RejectedByRules: true},
		rejected)
}

// joinRecalled adds a copy that a recall has held to the open ticket of its raid, or opens one.
func (s *service) joinRecalled(tx *shard.Tx, c *domain.RaidCandidate) {
	var id domain.ID
	of := raidKey(tableRaidOf, c.Space, &c.Copy)
	byDomain := c.Recalled == domain.RaidMatchDomain
	tx.Get(of, &id)
	name := raidKey(tableRaidName, c.Space, raidName(domain.RaidCopy{Subject: id}, byDomain))
	var t domain.Ticket
	if !slices.ContainsFunc([]shard.Key{of, name}, func(k shard.Key) (ok bool) {
		t, ok = ticketOf(tx, k)
		return ok && t.State == domain.TicketOpen && takes(&t, byDomain, 1)
	}) {
		t = newRaid(tx, c.Space, domain.Raid{DomainOnly: byDomain}, &c.Copy, textRaid)
		tx.Put(name, t.ID)
	}
	s.joinRaid(tx, &t, []*domain.RaidCandidate{c})
}
