package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The published content of a deleted account stays. Everything else can never be published, because the author could no
// longer edit or delete it. Every path that publishes asks staysUnpublished first.

func accountDeleted(v *shard.View, author domain.ID) bool {
	var names struct { // of storedNames, which every evaluation reads anyway, so it is cached
		Removed bool `cbor:"2,keyasint,omitempty"`
	}
	return v.Get(namesKey(author), &names) && names.Removed
}

// staysUnpublished reports whether a decision holds or rejects a revision that was not public when its author deleted
// their account.
func staysUnpublished(v *shard.View, d *domain.Decision) bool {
	unpublished := d.Status == domain.Held || d.Status == domain.Rejected
	return unpublished && !d.Basis.Restorable && accountDeleted(v, d.Author)
}

// noteRestorable records whether a decision takes down what a deleted account has left published, so that moderators
// can still change their minds. before is the decision that it follows or replaces.
func noteRestorable(tx *shard.Tx, d, before *domain.Decision) {
	d.Basis.Restorable = d.Status != domain.Approved &&
		(before.Basis.Restorable || (before.Status == domain.Approved && accountDeleted(&tx.View, d.Author)))
}

// withdrawAccount withdraws the tickets about a deleted account's unpublished content.
func withdrawAccount(tx *shard.Tx, author domain.ID) {
	var held []domain.ID
	prefix := shard.KeyOf(tableDecision, author)
	tx.Scan(prefix, func(k shard.Key, decode func(any)) bool {
		var d struct { // of domain.Decision, which takes much longer to decode
			Status domain.Status `cbor:"6,keyasint"`
		}
		decode(&d)
		if d.Status == domain.Held {
			held = append(held, domain.ID(k[len(prefix):]))
		}
		return true
	})
	for _, subject := range slices.Compact(held) {
		withdrawUnpublished(tx, author, subject, domain.ID{})
	}

	tx.Emit(&domain.Withdrawn{Author: author, AccountDeleted: true}) // for the appeals against rejections
}

// withdrawUnpublished withdraws the tickets about an item whose newest revision stays unpublished. decided is a ticket
// that was just decided, if any.
func withdrawUnpublished(tx *shard.Tx, author, subject, decided domain.ID) {
	if !accountDeleted(&tx.View, author) {
		return
	}
	all := standingDecisions(tx, author, subject)
	if len(all) == 0 || !staysUnpublished(&tx.View, &all[len(all)-1]) {
		return
	}
	last := all[len(all)-1:]
	leaveRaids(tx, last, last[0].Rev+1)
	tx.Emit(&domain.Withdrawn{
		Kind:           last[0].Kind,
		Subject:        subject,
		Author:         author,
		AccountDeleted: true,
		EarlierShown:   anyShown(all),
		Decided:        decided,
	})
}

// anyShown reports whether readers see a revision, given the last decision about each. Publishing a revision replaces
// the earlier ones, which do not come back when it is hidden.
func anyShown(standing []domain.Decision) bool {
	for _, d := range slices.Backward(standing) {
		if d.WasPublished() {
			return d.Status == domain.Approved
		}
	}
	return false
}
