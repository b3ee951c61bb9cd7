package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// applyEffects is the effects stage. It gives the author the labels that the rules ask for and, if the revision is
// published, selects the messages to send. It lists both in e.decision, with which they commit.
func applyEffects(tx *shard.Tx, e *evaluation) {
	d := e.decision
	if !hasEffects(d.Rules) {
		return
	}
	if e.anonymous() { // the author is a placeholder, so there is nobody to label, and no limit to count against
		d.SetApplied(requestedMessages(d), nil)
		return
	}
	if !mayAffectAuthor(tx, d) {
		return
	}

	stateless := e.source == statelessCheck
	onlyWaits := d.OnlyWaits()
	labeling{
		decision:   d,
		externalID: e.item.ExternalAuthor,
		stateless:  stateless,
		stopped:    stopsContent(d) && !onlyWaits,
	}.apply(tx)

	if d.Status != domain.Approved || e.source == supersededExternal {
		return
	}
	var earlier []domain.Decision
	if !stateless && !e.newItem {
		earlier = historyOfSubject(&tx.View, d.Author, d.Subject)
	}
	sendMessages(tx, d, e.item.Counts, earlier)
}

// anonymous reports whether the revision's author is a placeholder that unrelated texts share.
func (e *evaluation) anonymous() bool { return e.source == statelessCheck && e.request.Anonymous }
