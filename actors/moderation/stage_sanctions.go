package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// applySanctions is the sanctions stage. It sets e.sanction. If that is a mute or a ban, it also sets e.decision to a
// rejection, unless a moderator wrote the revision. Pre-moderation takes effect later, as an override.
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

// sanctionOn returns the summary of the strictest sanction that now applies to an item's author in its space, or nil.
// It may return nil for an author who has only had warnings. Only a ban applies to an event: the other sanctions
// restrict what an author says.
func sanctionOn(tx *shard.Tx, item *domain.Item) *domain.Sanction {
	if !mayBeRestricted(tx, item.Author.ID) {
		return nil
	}

	strictest := domain.StrictestSanction(activeSanctions(&tx.View, item.Author.ID), item.Space, tx.At())
	if item.Event && strictest != nil && strictest.Kind < domain.SanctionBan {
		return nil
	}
	return strictest
}

// rejectBySanction returns a rejection of the item if active, the author's sanction, is a mute or a ban. Otherwise it
// returns nil. It stores nothing.
func rejectBySanction(tx *shard.Tx, item *domain.Item, kind domain.ItemKind, active *domain.Sanction) *domain.Decision {
	if active == nil || active.Kind < domain.SanctionMute {
		return nil
	}
	s, _ := findSanction(&tx.View, active.ID)
	d := &domain.Decision{
		ID:       decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, tx.At()),
		Kind:     kind,
		Subject:  item.ID,
		Rev:      item.Rev,
		Author:   item.Author.ID,
		Status:   domain.Rejected,
		At:       tx.At(),
		Post:     item.Post,
		Space:    item.Space,
		Sanction: s.ID,
		Event:    item.Event,
		Basis:    domain.DecisionBasis{Locale: item.Locale},
	}
	d.SetReason(domain.ReasonOther, s.Explanation())
	return d
}

// filterKey returns the key of the Bloom filter of the authors in one slot who have ever had a label, or a sanction
// above a warning. Both share the filter, so that one read rules out both.
func filterKey(author domain.ID) shard.Key {
	return shard.KeyAt(tableSanction, author.Slot(), []byte{rowRestricted})
}

// markRestricted adds an author to their slot's filter. Authors are never removed from it.
func markRestricted(tx *shard.Tx, author domain.ID) {
	var f authorFilter
	tx.Get(filterKey(author), &f)
	f.add(author)
	tx.Put(filterKey(author), &f)
}

// mayBeRestricted reports whether an author may ever have had a label, or a sanction above a warning. Only false is
// certain, and it spares most authors the lookup of their sanctions and labels.
func mayBeRestricted(tx *shard.Tx, author domain.ID) bool {
	var f authorFilter
	tx.Get(filterKey(author), &f)
	return f.mayHave(author)
}
