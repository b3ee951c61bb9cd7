package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// One command changes at most recallBatch items, and stops early at the limits of a Moderation API command.
const (
	recallBatch       = 32
	recallSampleBytes = 300
)

// recallItems evaluates stopped revisions of one shard under the current rules.
type recallItems struct {
	domain.Meta `cbor:"1,keyasint"`
	Recall      domain.ID   `cbor:"2,keyasint,omitzero"` // zero for a preview, which changes nothing
	Rule        string      `cbor:"3,keyasint"`          // that is recalled, as decisions name it
	Decisions   []domain.ID `cbor:"4,keyasint"`

	Filter *domain.RecallFilter `cbor:"810,keyasint,omitempty"`
	// Dependents says that the filter does not select the decisions. They change only if ignoring a label changes them.
	Dependents bool `cbor:"811,keyasint,omitempty"`
}

type recalledItems struct {
	Done int `cbor:"1,keyasint"` // how many of the decisions were handled
	// Samples is only set for a preview: a reply that is stored for deduplication must hold no content.
	Samples []domain.RecallSample `cbor:"2,keyasint,omitempty"`
}

// firstSlot returns the first slot of the shard that owns a slot.
func (s *service) firstSlot(slot domain.Slot) domain.Slot {
	return slotOf(slot.Shard(s.shards), s.shards)
}

func (s *service) recallItems(tx *shard.Tx, c *recallItems) (out recalledItems, err error) {
	review := s.newLabelReview(tx, c.Filter)
	size := 0
	for ; out.Done < len(c.Decisions) && review.micros < maxCommandMicros && size < maxCommandBytes; out.Done++ {
		id := c.Decisions[out.Done]
		old, recorded, ok := s.standingInput(&tx.View, id)
		if !ok || tx.Has(recallKey(s.firstSlot(id.Slot()), rowFence, c.Recall[:])) {
			continue
		}

		e, relabeled := review.withoutIgnored(&old, &recorded)
		affected := !c.Dependents ||
			(relabeled && review.reconsider(&old, e).Status != review.reconsider(&old, &recorded).Status)
		if review.err != nil {
			return out, domain.Wrap("moderation.recallItems", review.err)
		}
		if !affected {
			continue
		}

		d, reads, err := s.reconsider(tx, &old, e, c.Rule)
		if err != nil {
			return out, domain.Wrap("moderation.recallItems", err)
		}

		review.micros += ruleMicros(d)
		size += len(e.Item.Text)
		if c.Recall.IsZero() {
			out.Samples = append(out.Samples, domain.RecallSample{
				Decision: id,
				Kind:     old.Kind,
				Subject:  old.Subject,
				Post:     e.Item.Post,
				Author:   e.Item.Author,
				Text:     e.Item.Excerpt(recallSampleBytes),
				At:       old.At,
				Was:      old.Status,
				Now:      d.Status,
				Reason:   d.Reason,
			})
		} else if d.Status != old.Status {
			d.Recall = c.Recall
			s.recordReevaluation(tx, d, e, reads)
			recordRecalled(tx, d, &old, e)
			liftUnfoundedSanctions(tx, d.Author, d.Space)
		}
	}
	return out, nil
}

// reconsider returns the decision that would replace old. Its status is never stricter than that of old.
func (s *service) reconsider(tx *shard.Tx, old *domain.Decision, e *storedEvidence,
	recalled string) (d *domain.Decision, reads [][]byte, err error) {
	defer s.refundFuel(old.Space)()
	judged, generation, err := s.rerunRules(tx, &e.Item)
	if err != nil {
		return nil, nil, err
	}
	if outOfFuel(judged.Outcomes) {
		return nil, nil, domain.Errorf(domain.Unavailable, domain.FailedShare)
	}

	keepStatefulVerdicts(&judged, old, e.Reads, recalled)
	d = conclude(&e.Item, judged.Outcomes)
	explainModelHold(d, old.Model)
	d.Kind = old.Kind
	d.Generation = generation
	d.Editor = old.Editor
	s.reapplyOverrides(tx, d, &e.Item)
	failed := slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Catches() && o.Failure != "" })
	switch {
	case d.Status == domain.Rejected || failed || removedByBan(tx, &e.Item):
		d.Status = old.Status
	case old.Status == domain.Rejected && raidMatchOf(tx, d, &e.Item) != 0:
		holdForRaid(d, &domain.RaidCopy{Post: e.Item.Post})
		d.Raid = old.Basis.RaidMatch != 0 // otherwise its raid is not known, and it gets a ticket of its own
	}
	return d, judged.Reads, nil
}

// removedByBan reports whether a ban has removed the content of an item's author, and would have removed the item if it
// had been published or held.
func removedByBan(tx *shard.Tx, item *domain.Item) bool {
	return mayBeRestricted(tx, item.Author.ID) &&
		slices.ContainsFunc(sanctionsOf(&tx.View, item.Author.ID), func(ban domain.Sanction) bool {
			removes := ban.Removal.State == domain.ContentRemoving || ban.Removal.State == domain.ContentRemoved
			return removes && ban.Covers(item.Space) && (ban.Active(tx.At()) || !item.At.After(ban.CreatedAt))
		})
}

// refundFuel returns a function that resets the fuel that a space has spent to what it is now, so that a recall or a
// model's answer cannot use up the quota of new content.
func (s *service) refundFuel(space string) func() {
	var before float64
	if p := s.spaceRules[space]; p != nil {
		before = p.spent
	}
	return func() {
		if p := s.spaceRules[space]; p != nil {
			p.spent = min(p.spent, before)
		}
	}
}

// keepStatefulVerdicts restores the holds and rejections that cannot be reproduced without the state of that time, such
// as a flood limit's. They stand unless their rule was disabled, or is the recalled one and has changed. Outcomes that
// do not come from a plugin always stand.
func keepStatefulVerdicts(now *domain.Judgement, old *domain.Decision, reads [][]byte, recalled string) {
	now.Reads = append(now.Reads, make([][]byte, len(now.Outcomes)-len(now.Reads))...)
	for i, o := range old.Rules {
		k := slices.IndexFunc(now.Outcomes, func(n domain.RuleOutcome) bool { return n.Rule == o.Rule })
		switch {
		case !o.Catches() || o.Failure != "":
		case k < 0 && o.Digest.IsZero():
			now.Outcomes = append(now.Outcomes, o)
			now.Reads = append(now.Reads, nil)
		case k < 0 || len(readsOf(reads, i)) == 0:
		case o.Rule != recalled || (o.Digest == now.Outcomes[k].Digest && o.Config == now.Outcomes[k].Config):
			o.Exempt = now.Outcomes[k].Exempt
			now.Outcomes[k] = o
			now.Reads[k] = reads[i]
		}
	}
}

// recordRecalled records and announces a decision that a recall has appended.
func recordRecalled(tx *shard.Tx, d, old *domain.Decision, e *storedEvidence) {
	tx.Put(recallKey(d.ID.Slot(), rowItem, d.Recall[:], d.ID[:]), true)
	updateRecallCounts(tx, d.ID.Slot(), d.Recall, func(n *domain.RecallCounts) {
		if d.Status == domain.Approved {
			n.Published++
		} else {
			n.Queued++
		}
	})
	recount(tx, d, old.Status)
	tx.Emit(withMessages(tx, &domain.Moderated{Decision: *d, Text: e.externalSummary(), Recall: d.Recall}))
	if d.Raid {
		tx.Emit(&domain.RaidCandidate{
			Space:    d.Space,
			Held:     true,
			Recalled: old.Basis.RaidMatch,
			Copy: domain.RaidCopy{
				Kind:     d.Kind,
				Subject:  d.Subject,
				Rev:      d.Rev,
				Author:   d.Author,
				Post:     d.Post,
				Decision: d.ID,
			},
		})
	}
}

// updateRecallCounts changes a slot's counts in the same entry as its items, so retries cannot falsify them.
func updateRecallCounts(tx *shard.Tx, slot domain.Slot, recall domain.ID, change func(*domain.RecallCounts)) {
	var n domain.RecallCounts
	key := recallKey(slot, rowCounts, recall[:])
	tx.Get(key, &n)
	change(&n)
	tx.Put(key, &n)
}

// recallRange names a recall's rows from a slot to the end of that slot's shard.
type recallRange struct {
	domain.Meta `cbor:"1,keyasint"`
	Recall      domain.ID   `cbor:"2,keyasint"`
	First       domain.Slot `cbor:"3,keyasint"`
	End         domain.Slot `cbor:"4,keyasint"` // exclusive
	Undo        undoScope   `cbor:"5,keyasint,omitzero"`
}

func recallCounts(v *shard.View, q *recallRange) (sum domain.RecallCounts, err error) {
	rows := v.Scanner(nil) // every step of a recall calls this, and seeks are cheaper than lookups
	defer rows.Close()
	for slot := q.First; slot < q.End && err == nil; slot++ {
		rows.Scan(recallKey(slot, rowCounts, q.Recall[:]), nil, func(_ shard.Key, val []byte) bool {
			var n domain.RecallCounts
			err = wire.Unmarshal(val, &n)
			addRecallCounts(&sum, n)
			return false
		})
	}
	return sum, err
}

func addRecallCounts(sum *domain.RecallCounts, n domain.RecallCounts) {
	sum.Published += n.Published
	sum.Queued += n.Queued
	sum.Reverted += n.Reverted
	sum.Skipped += n.Skipped
}

// revertItems undoes a batch of a recall's decisions, and returns the slot in which to continue. It also fences off
// batches of the recall that are still on their way.
func (s *service) revertItems(tx *shard.Tx, c *recallRange) (slot domain.Slot, err error) {
	tx.Put(recallKey(s.firstSlot(c.First), rowFence, c.Recall[:]), true)
	var keys []shard.Key
	for slot = c.First; slot < c.End; slot++ {
		tx.Scan(undoRows(slot, c.Recall, c.Undo.Repeat), func(k shard.Key, _ func(any)) bool {
			keys = append(keys, k)
			return len(keys) < recallBatch
		})
		if len(keys) == recallBatch {
			break
		}
	}

	for _, k := range keys {
		tx.Delete(k)
		revertOrSkip(tx, c, domain.ID(k[len(k)-len(domain.ID{}):]))
	}
	return slot, nil
}

// revertOrSkip takes back one decision of a recall. Content in a space that the undo does not cover gets a row for the
// next undo.
func revertOrSkip(tx *shard.Tx, c *recallRange, id domain.ID) {
	if c.Undo.Repeat > 0 {
		updateRecallCounts(tx, id.Slot(), c.Recall, func(n *domain.RecallCounts) { n.Skipped-- })
	}
	switch d, e, ok := latestInput(&tx.View, id); {
	case !ok:
	case len(c.Undo.Spaces) > 0 && !slices.Contains(c.Undo.Spaces, d.Space):
		tx.Put(append(undoRows(id.Slot(), c.Recall, c.Undo.Repeat+1), id[:]...), true)
		updateRecallCounts(tx, id.Slot(), c.Recall, func(n *domain.RecallCounts) { n.Skipped++ })
	default:
		revert(tx, &d, &e)
	}
}

// revert deletes a recall's decision, as undoing a ticket deletes a moderator's, and announces the one before it.
func revert(tx *shard.Tx, d *domain.Decision, e *storedEvidence) {
	leaveRaids(tx, []domain.Decision{*d}, d.Rev+1)
	tx.Delete(keyOf(d))
	tx.Delete(evidenceKey(d.ID))
	updateRecallCounts(tx, d.ID.Slot(), d.Recall, func(n *domain.RecallCounts) { n.Reverted++ })
	before := lastDecision(&tx.View, d.Author, d.Subject, d.Rev)
	recount(tx, &before, d.Status)
	before.Ticket = before.ID
	before.Post = d.Post
	announce(tx, domain.Moderated{Decision: before, Undone: true, Text: e.externalSummary(), Recall: d.Recall})
}
