package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// countsKey returns the key of an author's counts of approved, held, rejected and reported content in one space.
func countsKey(space string, author domain.ID) shard.Key {
	return append(shard.KeyOf(tableCounts, author), space...)
}

// loadAuthorCounts sets item.Counts to the author's counts in the item's space.
func loadAuthorCounts(tx *shard.Tx, item *domain.Item) {
	tx.Get(countsKey(item.Space, item.Author.ID), &item.Counts)
}

// countExternalItem adds an evaluated revision to its author's stored counts. The item's counts stay unchanged, because
// the evidence must have the counts that the rules saw. An event is not counted, or a few sign-ins would establish a
// spammer. It still writes the row, by which the rule statistics learn that the batch committed.
func countExternalItem(tx *shard.Tx, e *evaluation) {
	row := e.counts
	if !e.item.Event {
		counts := row.counts()
		incrementCount(&counts, e.decision.Status)
		row.startProbation(e.item)
		row.set(counts)
	}
	tx.Put(countsKey(e.item.Space, e.item.Author.ID), &row)
}

// countImportedItem counts a revision that got the status s elsewhere.
func countImportedItem(tx *shard.Tx, item *domain.Item, s domain.Status) {
	changeCounts(tx, item.Space, item.Author.ID, func(c *domain.Counts) {
		if !item.Event {
			incrementCount(c, s)
		}
	})
	if s == domain.Approved {
		countScript(tx, item, 1)
	}
}

// changeCounts changes an author's counts in a space, and requests a rebuild.
func changeCounts(tx *shard.Tx, space string, author domain.ID, change func(*domain.Counts)) {
	var row storedCounts
	key := countsKey(space, author)
	tx.Get(key, &row)

	counts := row.counts()
	change(&counts)
	row.set(counts)
	row.Current = false
	tx.Put(key, &row)
}

// recount moves one revision in its author's counts from the status from to the status of d. It skips a moderator's
// edit and an event, which were never counted.
func recount(tx *shard.Tx, d *domain.Decision, from domain.Status) {
	if d.Editor == nil && !d.Event {
		moveCount(tx, d, from)
	}
}

// moveCount moves one revision in its author's counts from the status from to the status of d. Unlike [recount], it
// does not skip a moderator's edit.
func moveCount(tx *shard.Tx, d *domain.Decision, from domain.Status) {
	var row storedCounts
	key := countsKey(d.Space, d.Author)
	tx.Get(key, &row)

	counts := row.counts()
	decrementCount(&counts, from)
	incrementCount(&counts, d.Status)
	row.set(counts)
	tx.Put(key, &row)
}

// incrementCount adds one to the count of a status. Pending content is not counted.
func incrementCount(c *domain.Counts, s domain.Status) {
	switch s {
	case domain.Approved:
		c.Approved++
	case domain.Rejected:
		c.Rejected++
	case domain.Held:
		c.Held++
	}
}

// decrementCount subtracts one from the count of a status, unless that count is zero.
func decrementCount(c *domain.Counts, s domain.Status) {
	switch {
	case s == domain.Approved && c.Approved > 0:
		c.Approved--
	case s == domain.Rejected && c.Rejected > 0:
		c.Rejected--
	case s == domain.Held && c.Held > 0:
		c.Held--
	}
}
