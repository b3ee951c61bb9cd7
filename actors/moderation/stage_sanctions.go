package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// applySanctions is the sanctions stage. It looks up the author's sanction, and rejects the revision if that is a mute
// or a ban. Pre-moderation takes effect later, as an override.
//
// The gateway also refuses posts and comments from such authors, but it may not know of a new sanction yet.
func applySanctions(tx *shard.Tx, e *evaluation) (rejected bool) {
	if e.source == forumContent {
		e.sanction = sanctionOn(tx, e.item)
	} else {
		e.sanction = sanctionOnExternal(tx, e.request, e.item)
	}

	if e.amendment != nil { // a moderator may edit a banned author's content
		return false
	}

	e.decision = rejectBySanction(tx, e.item, e.decisionKind(), e.sanction)
	return e.decision != nil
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
