package moderation

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// In a trial, the rules evaluate external content beside the caller's current filter, the incumbent. The stored
// decision has the incumbent's status, because that is what happened to the content, and both verdicts in its Trial
// field. It emits no event, so neither tickets nor webhooks learn of it. Sanctions, lockdowns, raid detection, surge
// detection and models take no part, because each of them acts on its own.

const (
	rowTrial          = 't' // in tableQuality: bucket, slug, 0, and the trial (8; not before format 8) → storedTrial
	trialExcerptBytes = 300
)

// storedTrial is one bucket's part of a trial. A trial that ran during the upgrade to format 8 has two.
type storedTrial struct {
	Trial  int64              `cbor:"1,keyasint"`
	Counts domain.TrialCounts `cbor:"2,keyasint"`
}

func trialKey(space string, author domain.ID, trial int64) shard.Key {
	key := qualityKey(rowTrial, bucketOf(author), space)
	return binary.BigEndian.AppendUint64(key, uint64(trial))
}

// countTrial changes the counts of a trial.
func countTrial(tx *shard.Tx, space string, author domain.ID, trial int64, change func(*domain.TrialCounts)) {
	var t storedTrial
	key := trialKey(space, author, trial)
	tx.Get(key, &t)
	if t.Trial > trial {
		return
	} else if t.Trial < trial {
		t = storedTrial{Trial: trial}
	}
	change(&t.Counts)
	tx.Put(key, &t)
}

// scanTrials visits the parts of a space's trials in the shard that has a slot.
func (s *service) scanTrials(v *shard.View, space string, slot domain.Slot, visit func(*storedTrial)) {
	for _, bucket := range s.buckets(slot) {
		v.Scan(qualityKey(rowTrial, bucket, space), func(_ shard.Key, decode func(any)) bool {
			var t storedTrial
			decode(&t)
			visit(&t)
			return true
		})
	}
}

// evaluateInTrial replaces [service.moderate] in a trial. It runs only the rules, and leaves a decision with the
// incumbent's status in e.decision. It stores the revision unless it is a stateless check.
func (s *service) evaluateInTrial(tx *shard.Tx, e *evaluation, judge domain.Judge, generation uint64) {
	c := e.request
	item := e.item
	stored := e.source != statelessCheck

	if mayBeRestricted(tx, item.Author.ID) && !e.anonymous() {
		addAuthorLabels(tx, item)
	}

	s.addAuthorAndSite(tx, e)

	beforeRules := tx.Mark()
	e.judgement, e.decision = s.decideByRules(tx, judge, item)
	d := e.decision
	d.Kind = domain.KindText
	d.Generation = generation
	if c.Anonymous && !stored {
		tx.Rewind(beforeRules)
	} else if d.Status == domain.Approved { // a hold or a rejection must not count against the author
		countExternalItem(tx, e)
		s.countPublished(tx, item)
	}

	rules := automaticJudgments(d)
	d.Trial = domain.TrialActions{Rules: d.Verdict().Action, Incumbent: c.Trial.Action()}
	d.Status = d.Trial.Incumbent.Status()
	d.Review = false
	d.ClearReason()

	key := trialKey(d.Space, d.Author, c.Trial.Trial) // tells the rule statistics that the batch committed
	if stored {
		key = decisionKey(d.Author, d.Subject, d.Rev, 0)
		tx.Put(key, d)
		storeExternalEvidence(tx, d, item, e.judgement.Reads, &c.Text)
	}

	countTrial(tx, d.Space, d.Author, c.Trial.Trial, func(counts *domain.TrialCounts) {
		switch {
		case item.Event: // a trial compares verdicts about content
		case c.Trial.Incumbent == domain.ActionNone:
			counts.Uncompared++
		case stored:
			s.countComparison(tx, d, &storedSample{Judgments: rules, Trial: c.Trial.Trial, Actions: d.Trial}, counts)
		}
	})
	s.stats.countExternal(tx, key, e)
}

// countComparison counts a trial decision, and samples it if it is a disagreement or a selected agreement.
func (s *service) countComparison(tx *shard.Tx, d *domain.Decision, x *storedSample, counts *domain.TrialCounts) {
	group := d.Trial.Group()
	counts.Groups[group].Items++
	// The hash needs no secret key: an author gains nothing by avoiding a sample that has no effect on the content.
	selected := group.Disagreement() || new(domain.QualitySampling).Selects(d.ID, domain.TrialAgreementRate)
	if selected && !s.addSample(tx, d, x) {
		counts.Skipped++
		if s.evictTrialSample(tx, x) {
			s.addSample(tx, d, x)
		}
	}
}

// evictTrialSample deletes the open sample of the same trial and group with the highest hash in its ID, if that is
// higher than the new sample's. A full backlog thus holds a random sample of the whole trial, and not just its
// beginning.
func (s *service) evictTrialSample(tx *shard.Tx, x *storedSample) bool {
	id := x.id()
	byHash := func(a, b domain.ID) int { return bytes.Compare(a[2:], b[2:]) }
	higher := slices.DeleteFunc(s.backlog(&tx.View, x.Space, id.Slot(), backlogOf(x)),
		func(open domain.ID) bool { return byHash(open, id) <= 0 })
	slices.SortFunc(higher, byHash)
	for _, open := range slices.Backward(higher) {
		other := new(storedSample)
		if tx.Get(sampleKey(x.Space, open), other) && other.Trial == x.Trial &&
			other.Actions.Group() == x.Actions.Group() {
			deleteSample(tx, x.Space, open)
			return true
		}
	}
	return false
}

// countTrialReview adds a sample's review to its trial's counts, where it stays when the sample is erased.
func countTrialReview(tx *shard.Tx, x *storedSample) {
	countTrial(tx, x.Space, x.Author, x.Trial, func(counts *domain.TrialCounts) {
		group := &counts.Groups[x.Actions.Group()]
		group.Reviewed++
		if x.Judgments.Review == domain.Rejected {
			group.Violations++
		}
	})
}

// readTrialStatus reads a [domain.TrialActions], and returns the status that the rules would have given.
func readTrialStatus(w *wire.Reader) (status domain.Status) {
	const rulesKey = 1
	for n := w.Map(); n > 0; n-- {
		if w.Uint() == rulesKey {
			status = domain.Action(w.Uint()).Status()
		} else {
			w.Skip()
		}
	}
	return status
}

type trialQuery struct {
	Slot  domain.Slot `cbor:"1,keyasint"` // any slot of the shard
	Space string      `cbor:"2,keyasint"`
	Trial int64       `cbor:"3,keyasint"`
	At    time.Time   `cbor:"4,keyasint"`
}

func (s *service) trialResults(v *shard.View, q *trialQuery) (r domain.TrialResults, err error) {
	r.Earlier = map[int64]int{}
	s.scanTrials(v, q.Space, q.Slot, func(t *storedTrial) {
		if t.Trial == q.Trial {
			r.Counts.Add(&t.Counts)
		}
		for _, group := range t.Counts.Groups {
			if t.Trial < q.Trial && group.Items > 0 {
				r.Earlier[t.Trial] += group.Items
			}
		}
	})
	for _, bucket := range s.buckets(q.Slot) {
		v.Scan(qualityKey(rowQualitySample, bucket, q.Space), func(_ shard.Key, decode func(any)) bool {
			var x storedSample
			decode(&x)
			switch {
			case x.Trial != q.Trial:
			case x.open(q.At):
				r.Open++
			case !x.Reviewer.IsZero():
				e := domain.TrialExample{
					Actions:   x.Actions,
					Violation: x.Judgments.Review == domain.Rejected,
					StoppedBy: x.Judgments.StoppedBy,
				}
				if wantsExample(r.Examples, &e) {
					evidence, _ := firstEvidence(v, &domain.Decision{Author: x.Author, Subject: x.Subject, Rev: x.Rev})
					e.Excerpt = evidence.Item.Excerpt(trialExcerptBytes)
					r.Examples = append(r.Examples, e)
				}
			}
			return true
		})
	}
	return r, nil
}

// wantsExample reports whether a filter got an item wrong, and a list has room for another example of that kind.
func wantsExample(have []domain.TrialExample, e *domain.TrialExample) bool {
	group := e.Actions.Group()
	if !group.Disagreement() && e.Violation == (group == domain.StoppedByBoth) {
		return false
	}
	alike := slices.DeleteFunc(slices.Clone(have), func(o domain.TrialExample) bool {
		return o.Actions.Group() != group || o.Violation != e.Violation
	})
	return len(alike) < domain.MaxTrialExamples
}

// TrialResults implements domain.ModerationService.
func (c Client) TrialResults(ctx context.Context, space *domain.Space,
	now time.Time) (all domain.TrialResults, err error) {
	all.Earlier = map[int64]int{}
	for i := range c.sys.Shards(Name) {
		q := &trialQuery{Slot: c.firstSlot(i), Space: space.Slug, Trial: space.TrialID(), At: now}
		part, err := queryConcurrently[domain.TrialResults](ctx, c, q.Slot, opTrialResults, q)
		if err != nil {
			return all, domain.Wrap("moderation.TrialResults", err)
		}
		all.Counts.Add(&part.Counts)
		all.Open += part.Open
		for trial, items := range part.Earlier {
			all.Earlier[trial] += items
		}
		for _, e := range part.Examples {
			if wantsExample(all.Examples, &e) {
				all.Examples = append(all.Examples, e)
			}
		}
	}
	return all, nil
}
