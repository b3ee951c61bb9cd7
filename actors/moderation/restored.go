package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// restoreDecisions records the decisions that an item had on the server that exported it. If r is nil, the item's
// status is recorded as for any import.
func restoreDecisions(tx *shard.Tx, item *domain.Item, content *domain.Content, by domain.ID, r *domain.Restored) {
	if r == nil || content.Deleted || tx.Has(firstDecisionKey(item)) {
		recordImportedDecision(tx, item, content, by)
		return
	}
	history := completeHistory(tx, content, by, r)
	loadAuthorCounts(tx, item)
	putHistory(tx, item, history)
	countImportedItem(tx, item, content.Status)
	if content.Status == domain.Held {
		announceRestored(tx, item, history[len(history)-1], domain.Held)
	}
}

// replaceDecisions records the decisions from a later export in place of those from an earlier one. A revision that was
// decided here while the import was under way keeps its decisions, because the latest is on its way to the item.
func replaceDecisions(tx *shard.Tx, item *domain.Item, content *domain.Content, by domain.ID, r *domain.Restored) {
	before := standingDecisions(tx, item.Author.ID, item.ID)
	decidedHere := func(rev uint32) bool {
		return slices.ContainsFunc(before, func(d domain.Decision) bool {
			return d.Rev == rev && !d.Ticket.IsZero() && d.At.After(r.ExportedAt)
		})
	}
	var was domain.Decision
	if len(before) > 0 {
		was = before[len(before)-1]
	}
	if was.Rev > item.Rev || decidedHere(item.Rev) {
		return
	}

	scanDecisions(tx, item.Author.ID, item.ID, func(k shard.Key, d *domain.Decision) {
		if !decidedHere(d.Rev) {
			tx.Delete(k)
			tx.Delete(humanDecisionKey(d.ID))
			tx.Delete(evidenceKey(d.ID))
			evidenceChanged(tx, d.ID)
		}
	})
	history := slices.DeleteFunc(completeHistory(tx, content, by, r),
		func(d domain.Decision) bool { return decidedHere(d.Rev) })
	putHistory(tx, item, history)
	last := history[len(history)-1]
	moveCount(tx, &last, was.Status) // an import counts each item, even if a moderator wrote its last revision
	if content.Status == domain.Held || was.Status == domain.Held {
		announceRestored(tx, item, last, content.Status)
	}
}

// completeHistory returns a copy of the exported decisions. If none is about the current revision, it adds one with the
// item's status, for which the importer answers.
func completeHistory(tx *shard.Tx, content *domain.Content, by domain.ID, r *domain.Restored) []domain.Decision {
	history := slices.Clone(r.Decisions)
	if n := len(history); n > 0 && history[n-1].Rev == content.Rev {
		return history
	}
	d := domain.Decision{Rev: content.Rev, Status: content.Status, Reason: content.Reason, At: tx.At()}
	if d.Status != domain.Held { // nobody has reviewed held content
		d.By = by
	}
	if content.Amendment != nil {
		d.Editor = &content.Amendment.By
	}
	return append(history, d)
}

// putHistory completes and stores decisions. An export has no earlier texts, so only the current revision gets
// evidence. Strikes count again, but cross no threshold: the export has the sanctions that they led to.
func putHistory(tx *shard.Tx, item *domain.Item, history []domain.Decision) {
	var number uint16
	for i := range history {
		d := &history[i]
		number++
		if i == 0 || d.Rev != history[i-1].Rev {
			number = 0
		}
		d.Kind = item.Kind
		d.Subject = item.ID
		d.Author = item.Author.ID
		d.Space = item.Space
		if d.Status != domain.Approved {
			d.Post = item.Post
		}
		key := putRestored(tx, d, number)
		if d.Rev == item.Rev && number == 0 {
			storeEvidence(tx, d.ID, item, nil, nil)
		} else {
			tx.Put(humanDecisionKey(d.ID), key)
		}
		if d.Rev == item.Rev && number > 0 && d.Status == domain.Rejected && d.ByPerson() {
			storeFingerprint(tx, d, d.Rev)
		}
	}
}

func putRestored(tx *shard.Tx, d *domain.Decision, number uint16) shard.Key {
	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, d.At)
	key := decisionKey(d.Author, d.Subject, d.Rev, number)
	tx.Put(key, d)
	indexStrike(tx, d)
	return key
}

// announceRestored emits the event that opens or closes the ticket about held content. The decision has no Ticket, so
// the item ignores it, and no Policy, which could make the ticket urgent and email all moderators.
func announceRestored(tx *shard.Tx, item *domain.Item, d domain.Decision, status domain.Status) {
	d.Status = status
	d.Post = item.Post
	d.By = domain.ID{}
	d.Ticket = domain.ID{}
	d.Policy = domain.PolicyRef{}
	if status == domain.Held && staysUnpublished(&tx.View, &d) {
		return
	}
	tx.Emit(&domain.Moderated{Decision: d, Imported: true})
}

func restoreStrike(tx *shard.Tx, c *domain.RestoreStrike) (domain.RestoreOutcome, error) {
	d := &c.Decision
	number := uint16(1)
	known := false
	scanDecisions(tx, d.Author, d.Subject, func(k shard.Key, one *domain.Decision) {
		known = known || one.Basis.Strike
		if one.Rev == d.Rev {
			number = numberOf(k) + 1
		}
	})
	if known {
		return domain.RestoreUnchanged, nil
	}

	key := putRestored(tx, d, number)
	tx.Put(humanDecisionKey(d.ID), key)
	return domain.RestoreCreated, nil
}
