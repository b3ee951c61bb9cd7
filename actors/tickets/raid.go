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
	tableRaidOf   = 'J' // slot, subject id, revision(4) → id of the copy's raid; kept when it leaves
	tableRaidName = 'K' // slot, subject id, revision(4) of a raid.Match.First → id of the ticket for its copies
)

const (
	maxShards      = 64 // authors who share one of this many shards share a shard in every cluster
	copiesPerEvent = 64
)

const (
	textRaid     = "Several new accounts posted nearly the same text."
	imageRaid    = "Several new accounts posted nearly the same image."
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
	if e.Recalled != 0 {
		s.joinRecalled(tx, e)
		return nil
	}

	m := s.raids.Add(e)
	if !m.Raid {
		return nil
	}

	s.noteRejected(tx, e.Space, &m)
	joining := slices.DeleteFunc(slices.Clone(m.Copies),
		func(c *domain.RaidCandidate) bool { return c.Rejected || !mayJoin(tx, c, &m) })
	if len(joining) == 0 {
		return nil
	}

	t, found := findRaid(tx, e.Space, &m, len(joining))
	if found && t.State == domain.TicketClosed && m.Domain != "" {
		if joining, found = afterDomainDecision(tx, &t, &m, joining); len(joining) == 0 {
			return nil
		}
	}
	if !found {
		example := &joining[len(joining)-1].Copy
		t = newRaid(tx, e.Space, domain.Raid{Domain: m.Domain, DomainOnly: m.Domain != ""}, example, raidSummary(&m))
	}
	tx.Put(raidKey(tableRaidName, e.Space, raidName(m.First, m.Domain != "")), t.ID)
	s.joinRaid(tx, &t, joining)
	return nil
}

// raidName returns the name of a raid in tableRaidName. A copy can be the first of both kinds of raid.
func raidName(first domain.RaidCopy, byDomain bool) *domain.RaidCopy {
	if byDomain {
		first.Rev = ^first.Rev
	}
	return &first
}

// ticketOf returns the ticket under a key of tableRaidOf or tableRaidName, if it exists.
func ticketOf(tx *shard.Tx, k shard.Key) (t domain.Ticket, ok bool) {
	var id domain.ID
	ok = tx.Get(k, &id) && tx.Get(key(id), &t) && !t.Erased
	return t, ok
}

// mayJoin reports whether a copy is new to the raids. A published copy also moves from an open ticket about its domain
// to one about its text, which hides it.
func mayJoin(tx *shard.Tx, c *domain.RaidCandidate, m *raid.Match) bool {
	var id domain.ID
	var t domain.Ticket
	if !tx.Get(raidKey(tableRaidOf, c.Space, &c.Copy), &id) {
		return true
	}
	return m.Domain == "" && tx.Get(key(id), &t) && t.State == domain.TicketOpen && t.Raid.ByDomain() &&
		tx.Has(copyKey(id, &c.Copy))
}

// findRaid returns the ticket that takes n more copies of a raid.
func findRaid(tx *shard.Tx, space string, m *raid.Match, n int) (t domain.Ticket, found bool) {
	try := func(k shard.Key) bool {
		t, found = ticketOf(tx, k)
		return found && takes(&t, m.Domain != "", n)
	}
	found = try(raidKey(tableRaidName, space, raidName(m.First, m.Domain != ""))) || slices.ContainsFunc(m.Copies,
		func(c *domain.RaidCandidate) bool { return try(raidKey(tableRaidOf, space, &c.Copy)) })
	return t, found
}

// takes reports whether a ticket is about the given kind of raid, and has room for n more copies.
func takes(t *domain.Ticket, byDomain bool, n int) bool {
	return t.Outcome != domain.OutcomeWithdrawn && !t.Expired() && t.Raid.ByDomain() == byDomain &&
		int(t.Raid.Copies)+n <= domain.MaxRaidCopies
}

// afterDomainDecision selects the copies that need a ticket after a moderator has decided about a domain, and reports
// whether that is the decided one. Many unrelated people link to a file host, so a rejection covers only later links to
// the same page. Other links start a new ticket when there are enough of them.
func afterDomainDecision(tx *shard.Tx, t *domain.Ticket, m *raid.Match,
	copies []*domain.RaidCandidate) (_ []*domain.RaidCandidate, same bool) {
	if t.Outcome != domain.OutcomeReject {
		return nil, false
	}

	rejected := func(c *domain.RaidCandidate) bool {
		t, ok := ticketOf(tx, raidKey(tableRaidOf, c.Space, &c.Copy))
		return ok && t.Outcome == domain.OutcomeReject && tx.Has(copyKey(t.ID, &c.Copy))
	}
	if copies[0] == m.Copies[0] && slices.ContainsFunc(m.SameAddress, rejected) {
		return copies[:1], true
	}

	authors := map[domain.ID]bool{}
	for _, c := range copies {
		authors[c.Copy.Author] = true
	}

	if len(authors) < domain.RaidDomainAuthors {
		return nil, false
	}
	return copies, false
}

// raidSummary says what the copies of a raid share, unless that is only a domain.
func raidSummary(m *raid.Match) string {
	if m.Image {
		return imageRaid
	}
	return textRaid
}

func newRaid(tx *shard.Tx, space string, r domain.Raid, example *domain.RaidCopy, text string) domain.Ticket {
	if r.ByDomain() {
		text = domainRaid
	}
	id := domain.NewID(domain.RaidSlot(space), tx.At(), domain.Hash64([]byte(text), example.Decision[:]))
	t := domain.Ticket{
		ID:        id,
		Kind:      domain.TicketHeld,
		State:     domain.TicketOpen,
		Text:      text,
		CreatedAt: tx.At(),
		Space:     space,
		Raid:      &r,
	}
	// Unlike other held tickets, a raid either has taken published content down, or leaves suspect content up.
	setRank(tx, &t, domain.TicketRank{Priority: domain.PriorityNormal})
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, Text: t.Text})
	return t
}

// joinRaid adds copies to a raid ticket, and applies its state to them.
func (s *service) joinRaid(tx *shard.Tx, t *domain.Ticket, joining []*domain.RaidCandidate) {
	var all, held []domain.RaidCopy
	for _, c := range joining {
		if before, ok := ticketOf(tx, raidKey(tableRaidOf, t.Space, &c.Copy)); ok && before.ID != t.ID &&
			tx.Has(copyKey(before.ID, &c.Copy)) {
			removeCopy(tx, &before, &c.Copy)
		}
		all = append(all, c.Copy)
		if c.Held {
			held = append(held, c.Copy)
		}
	}

	addCopies(tx, t, all)
	e := raidState(t)
	switch t.Outcome { // the moderator has not seen these copies
	case domain.OutcomeApprove: // so the rules' decisions stand
		e.By = domain.ID{}
		all = held
	case domain.OutcomeReject: // so they are strikes only where other automatic rejections are
		e.Unseen = true
		if !s.raids.Site().Policies(t.Space).Strikes.CountRules {
			e.Policy.Weight = 0
		}
	}

	s.applyRaid(tx, e, all)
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
		saveAndEmit(tx, t)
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
		if t, ok := findOpenTicket(tx, d.Author, kind, d.Subject); ok && t.Rev == d.Rev && len(t.Reporters) == 0 {
			closeObsolete(tx, &t, domain.OutcomeSuperseded, "It is now reviewed as part of a spam wave.")
		}
	}
}

// raidDecided applies a decision, or its undo, to all copies if the ticket is a raid.
func (s *service) raidDecided(tx *shard.Tx, t *domain.Ticket) {
	if t.Raid != nil {
		s.applyRaid(tx, raidState(t), raidCopies(&tx.View, t.ID, domain.MaxRaidCopies))
	}
}

// raidState returns the event that applies a raid ticket's state, without its copies.
func raidState(t *domain.Ticket) domain.RaidChanged {
	e := domain.RaidChanged{
		Ticket:     t.ID,
		Moved:      t.Moved,
		Space:      t.Space,
		Outcome:    t.Outcome,
		Note:       t.Note,
		By:         t.DecidedBy,
		Policy:     t.DecidedPolicy,
		DomainOnly: t.Raid.ByDomain(),
	}
	if t.Raid.ByDomain() {
		e.Policy.Weight = 0 // no strike
	}
	return e
}

// applyRaid emits the events that apply a raid ticket's state to some copies. It reorders them.
func (s *service) applyRaid(tx *shard.Tx, state domain.RaidChanged, copies []domain.RaidCopy) {
	slices.SortStableFunc(copies, func(a, b domain.RaidCopy) int { return bytes.Compare(a.Author[:], b.Author[:]) })
	for len(copies) > 0 {
		n := 1
		home := copies[0].Author.Slot().Shard(maxShards)
		for n < min(len(copies), copiesPerEvent) && copies[n].Author.Slot().Shard(maxShards) == home {
			n++
		}
		e := state
		e.Copies = copies[:n]
		s.raids.Review(&e)
		tx.Emit(&e)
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

// removeCopy removes a copy from a raid ticket, and closes the ticket if no copy is left to review.
func removeCopy(tx *shard.Tx, t *domain.Ticket, c *domain.RaidCopy) {
	tx.Delete(copyKey(t.ID, c))
	t.Raid.Copies--
	if t.Raid.Copies == 0 {
		t.Raid.Domain = "" // it came from the content
	}
	if t.Raid.Example.Subject == c.Subject {
		t.Raid.Example = domain.RaidCopy{}
		for _, other := range raidCopies(&tx.View, t.ID, 1) {
			t.Raid.Example = other
		}
	}
	if t.Raid.Copies == 0 && t.Undecided() {
		closeObsolete(tx, t, domain.OutcomeWithdrawn, noCopiesLeft)
		return
	}

	saveAndEmit(tx, t)
	expireRaid(tx, t)
}
