package moderation

import (
	"cmp"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Authors can earn the rules' approvals at will, so rules also learn whether these approvals are recent, and whether a
// moderator has given one.

// startProbation records the time of an item that may become its author's first approved one. Call it before counting
// the item. Authors who had approved items before format 10, or whose items were imported, never get such a time.
func (c *storedCounts) startProbation(item *domain.Item) {
	at := item.At.Unix()
	if c.Approved == 0 || at < c.FirstApproval {
		c.FirstApproval = at
	}
}

// addTrust sets the signals OnProbation and Vouched.
func (c *storedCounts) addTrust(item *domain.Item) {
	established := item.Signals != nil && item.Signals.Established
	recent := c.FirstApproval != 0 && item.At.Sub(time.Unix(c.FirstApproval, 0)) < domain.ProbationPeriod
	switch {
	case c.Vouched > 0:
		item.EnsureSignals().Vouched = true
	case c.Approved > 0 && recent && !established:
		item.EnsureSignals().OnProbation = true
	}
}

// byKnownAuthor reports whether an item's author was staff or established. One approval by a moderator is not enough,
// because a spammer can get that with a harmless text.
func byKnownAuthor(item *domain.Item) bool {
	s := cmp.Or(item.Signals, &domain.Signals{})
	established := item.RuleCounts().Approved >= domain.EstablishedAfter && !s.OnProbation
	return established || s.StaffInWidget || item.Roles.Moderates()
}

// A standing says, as 0 or 1, whether an item is approved, and whether a moderator's approval of it stands. It also
// holds the difference between two standings.
type standing struct{ published, vouched int }

// standingOf ignores the rules' decisions about later edits for vouched, because nothing recounts after them.
func standingOf(h itemHistory) (s standing) {
	if len(h) > 0 && h[len(h)-1].Status == domain.Approved {
		s.published = 1
	}
	for _, d := range slices.Backward(h) {
		if d.ByPerson() && d.Status != domain.Approved {
			break
		}
		if !d.Automated() && !d.Event {
			s.vouched = 1
			break
		}
	}
	return s
}

// recountStanding updates the author's approvals by moderators and the space's scripts after an item has moved, or the
// human decisions about it have changed.
func recountStanding(tx *shard.Tx, before, after itemHistory) {
	was := standingOf(before)
	now := standingOf(after)
	countVouched(tx, before, -was.vouched)
	countVouched(tx, after, now.vouched)

	if now != was && len(after) > 0 {
		recountScript(tx, after, standing{now.published - was.published, now.vouched - was.vouched})
	}
}

func countVouched(tx *shard.Tx, h itemHistory, change int) {
	if change == 0 {
		return
	}

	var row storedCounts
	key := countsKey(h[0].Space, h[0].Author)
	if !tx.Get(key, &row) {
		row.Current = true // nothing was counted that would need a rebuild
	}
	row.Vouched = max(row.Vouched+change, 0)
	tx.Put(key, &row)
}
