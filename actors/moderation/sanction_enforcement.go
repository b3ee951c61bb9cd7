package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// filterKey has the filter of the authors in one slot who have ever had more than a warning.
func filterKey(author domain.ID) shard.Key {
	return shard.KeyAt(tableSanction, author.Slot(), []byte{rowRestricted})
}

func markRestricted(tx *shard.Tx, author domain.ID) {
	var f authorFilter
	tx.Get(filterKey(author), &f)
	f.add(author)
	tx.Put(filterKey(author), &f)
}

func mayBeRestricted(tx *shard.Tx, author domain.ID) bool {
	var f authorFilter
	tx.Get(filterKey(author), &f)
	return f.mayHave(author)
}

// sanctionOn returns the summary of the strictest sanction that applies to an item now, or nil. It may miss a
// warning.
func sanctionOn(tx *shard.Tx, item *domain.Item) *domain.Sanction {
	if !mayBeRestricted(tx, item.Author.ID) {
		return nil
	}
	return domain.StrictestSanction(activeSanctions(&tx.View, item.Author.ID), item.Space, tx.At())
}

// rejectBySanction returns the first decision about a revision whose author is muted or banned, and otherwise nil. The
// rules do not run, so the revision changes neither their state and statistics nor the author's counts.
// active is the result of sanctionOn, here and below.
func rejectBySanction(tx *shard.Tx, item *domain.Item, kind domain.ItemKind, active *domain.Sanction) *domain.Decision {
	if active == nil || active.Kind < domain.SanctionMute {
		return nil
	}
	s, _ := findSanction(&tx.View, active.ID)
	d := &domain.Decision{ID: decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, tx.At()), Kind: kind,
		Subject: item.ID, Rev: item.Rev, Author: item.Author.ID, Status: domain.Rejected,
		At: tx.At(), Post: item.Post, Space: item.Space, Sanction: s.ID,
		Basis: domain.DecisionBasis{Locale: item.Locale}}
	d.SetReason(tx.Format(), domain.ReasonOther, s.Explanation())
	return d
}

// rejectSanctionedItem rejects a post or comment that was accepted before the gateway knew of its author's sanction. It
// reports whether it did.
func rejectSanctionedItem(tx *shard.Tx, item *domain.Item, active *domain.Sanction) bool {
	d := rejectBySanction(tx, item, item.Kind, active)
	if d == nil {
		return false
	}
	if item.Rev > 1 {
		leaveRaids(tx, standingDecisions(tx, d.Author, d.Subject), d.Rev)
	}
	tx.Put(decisionKey(d.Author, d.Subject, d.Rev, 0), d)
	storeEvidence(tx, d.ID, item, nil, nil)
	tx.Emit(&domain.Moderated{Decision: *d})
	return true
}

// rejectSanctionedText returns the verdict about external content of a muted or banned author. ok is false for other
// authors. superseded says that a newer revision is stored.
func rejectSanctionedText(tx *shard.Tx, item *domain.Item, c *domain.JudgeText, active *domain.Sanction,
	superseded bool) (v domain.Verdict, ok bool) {
	d := rejectBySanction(tx, item, domain.KindText, active)
	if d == nil {
		return v, false
	}
	if c.Keep {
		tx.Put(decisionKey(d.Author, d.Subject, d.Rev, 0), d)
		storeExternalEvidence(tx, d, item, nil, &c.Text)
	}
	if c.Keep && !superseded {
		leaveRaids(tx, standingDecisions(tx, d.Author, d.Subject), d.Rev)
		tx.Emit(externalEvent(tx, d, &c.Text))
	}
	v = d.Verdict()
	v.Superseded = superseded
	return v, true
}

// applyPremoderation holds a revision that would otherwise be published, if its author is pre-moderated. A mute or ban
// has the same effect on older content that is evaluated again.
func applyPremoderation(tx *shard.Tx, d *domain.Decision, item *domain.Item, active *domain.Sanction) {
	if active != nil && active.Kind >= domain.SanctionPremoderate {
		hold(tx.Format(), d, domain.ReasonPremoderation, item.Post)
	}
}
