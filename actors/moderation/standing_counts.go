package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// An account's approved count follows the latest decisions about its posts and comments, by rules and by moderators. A
// row from an earlier format is rebuilt before the rules next read it. Only the rules add to the held and rejected
// counts, because operators' rules have thresholds that assume so.

// maxRebuiltDecisions bounds a rebuild. An author with a longer history keeps the running counts.
const maxRebuiltDecisions = 500

// storedCounts is an author's row of counts. It extends the encoding of [domain.Counts].
type storedCounts struct {
	Approved uint32 `cbor:"1,keyasint,omitempty"`
	Rejected uint32 `cbor:"2,keyasint,omitempty"`
	Held     uint32 `cbor:"3,keyasint,omitempty"`
	Reports  uint32 `cbor:"4,keyasint,omitempty"`
	Current  bool   `cbor:"860,keyasint,omitempty"` // no rebuild is due

	// FirstApproval is the start of the author's probation in Unix seconds, or 0 if they have had none. Vouched is the
	// number of their items with a moderator's standing approval.
	FirstApproval int64 `cbor:"880,keyasint,omitempty"`
	Vouched       int   `cbor:"881,keyasint,omitempty"`
}

func (c *storedCounts) counts() domain.Counts {
	return domain.Counts{Approved: c.Approved, Rejected: c.Rejected, Held: c.Held, Reports: c.Reports}
}

func (c *storedCounts) set(to domain.Counts) {
	c.Approved = to.Approved
	c.Rejected = to.Rejected
	c.Held = to.Held
	c.Reports = to.Reports
}

// countForumItem is [countExternalItem] for a post or a comment, after [rebuildCounts].
func countForumItem(tx *shard.Tx, e *evaluation) {
	counts := e.item.Counts
	incrementCount(&counts, e.decision.Status)

	overtaken := !e.newItem && hasLaterDecision(&tx.View, e.item.Author.ID, e.item.ID, firstDecisionKey(e.item))
	row := e.counts
	row.Current = !overtaken
	row.startProbation(e.item)
	row.set(counts)
	tx.Put(countsKey(e.item.Space, e.item.Author.ID), &row)
}

// rebuildCounts derives an account's counts in a space from its decisions, if that is due.
func rebuildCounts(tx *shard.Tx, space string, author domain.ID) {
	var row storedCounts
	key := countsKey(space, author)
	if !tx.Get(key, &row) || row.Current {
		return
	}

	items := map[domain.ID]itemHistory{}
	read := 0
	tx.Scan(shard.KeyOf(tableDecision, author), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if d.Space == space {
			items[d.Subject] = append(items[d.Subject], d)
		}
		read++
		return read <= maxRebuiltDecisions
	})
	if read > maxRebuiltDecisions {
		return
	}

	counts := domain.Counts{Reports: row.Reports}
	for _, h := range items {
		for _, d := range standingRevisions(h) {
			incrementCount(&counts, d.Status)
		}
	}
	row.set(counts)
	row.Current = true
	tx.Put(key, &row)
}

// standingRevisions returns a decision for each revision of an item, with the status under which it counts. An
// approval does not count once a person has rejected a later revision, or editing spam would keep its author trusted.
func standingRevisions(h itemHistory) (counted []domain.Decision) {
	for len(h) > 0 {
		own := h.of(h[0].Rev)
		h = h[len(own):]
		first := &own[0]
		last := &own[len(own)-1]

		if last.Status == domain.Rejected && last.ByPerson() {
			counted = slices.DeleteFunc(counted, func(d domain.Decision) bool { return d.Status == domain.Approved })
		}
		if first.Editor != nil || first.Event || last.Origin() == domain.OriginSanction {
			continue
		}
		if d := countedDecision(own); d != nil {
			counted = append(counted, *d)
		}
	}
	return counted
}

// countedDecision returns a revision's standing approval, or else the rules' objection, or nil if it has neither.
func countedDecision(own itemHistory) *domain.Decision {
	i := len(own) - 1
	if own[i].Status == domain.Approved {
		return &own[i]
	}

	for i > 0 && (own[i].ByPerson() || own[i].Reports > 0) {
		i--
	}
	if own[i].Status == domain.Approved {
		return nil
	}
	return &own[i]
}

// trackCounts returns a function that updates an author's counts after an item has moved, or the human decisions about
// it have changed.
func trackCounts(tx *shard.Tx, author, subject domain.ID) (update func()) {
	h := historyOfSubject(&tx.View, author, subject)
	if len(h) == 0 || h[0].Kind == domain.KindText {
		updateApprovals := trackApprovals(tx, author, subject)
		return func() {
			updateApprovals()
			recountStanding(tx, h, historyOfSubject(&tx.View, author, subject))
		}
	}

	apply := func(h itemHistory, change func(*domain.Counts, domain.Status)) {
		revisions := standingRevisions(h)
		if len(revisions) == 0 {
			return
		}

		changeCounts(tx, h[0].Space, author, func(counts *domain.Counts) {
			for i := range revisions {
				change(counts, revisions[i].Status)
			}
		})
	}
	return func() {
		after := historyOfSubject(&tx.View, author, subject)
		apply(h, decrementCount)
		apply(after, incrementCount)
		recountStanding(tx, h, after)
	}
}
