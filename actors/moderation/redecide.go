package moderation

import (
	"math"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Rules can decide about a revision again: because of hidden text, after a report, in a recall, or with an external
// model's answer. The new decision is appended with evidence of its own.
// Earlier decisions never change, so all of them replay.

// storedInput loads the input of an automatic decision. ok is false if it was erased or never stored.
func storedInput(v *shard.View, decision domain.ID) (e storedEvidence, ok bool) {
	if !v.Get(evidenceKey(decision), &e) || e.Gone {
		return e, false
	}
	restoreAuthorName(v, &e)
	return e, true
}

// rerunRules runs the current rules on an item that they have already counted, so they get no state.
func (s *service) rerunRules(tx *shard.Tx, item *domain.Item) (j domain.Judgement, generation uint64, err error) {
	judge, generation, err := s.currentRules(&tx.View)
	if err == nil {
		j = s.runRules(&tx.View, judge, item, emptyRuleState{})
		applyExemptions(&j)
	}
	return j, generation, err
}

// reapplyOverrides keeps a new decision about stopped content from publishing what needs human review: an edit after a
// removal, content under a lockdown, a copy of a raid, or a text of which the evidence has only a part.
func (s *service) reapplyOverrides(tx *shard.Tx, d *domain.Decision, item *domain.Item) {
	holdIfRemovedBefore(tx, d, item)
	s.holdUntrustedAuthor(tx, d, item, sanctionOn(tx, item))
	var r reevaluation
	switch {
	case d.Status != domain.Approved:
	case raidMatchOf(tx, d, item) == domain.RaidMatchText:
		hold(tx.Format(), d, domain.ReasonRaid, item.Post)
	case tx.Get(reevaluatedKey(d.Author, d.Subject, d.Rev), &r) && r.Decision.IsZero():
		hold(tx.Format(), d, domain.ReasonUndecided, item.Post)
	}
}

// raidMatchOf returns what the revision of a decision shares with a raid that has not held it. Before
// [domain.Format7], only the counts in the evidence tell, and those miss the first copies.
func raidMatchOf(tx *shard.Tx, d *domain.Decision, item *domain.Item) domain.RaidMatch {
	noted := lastDecision(&tx.View, d.Author, d.Subject, d.Rev).Basis.RaidMatch
	switch s := item.Signals; {
	case noted != 0 || s == nil:
		return noted
	case s.SimilarAuthors+1 >= domain.RaidTextAuthors:
		return domain.RaidMatchText
	case s.DomainAuthors+1 >= domain.RaidDomainAuthors:
		return domain.RaidMatchDomain
	}
	return 0
}

// outOfFuel reports whether a space's rules did not run because the space has used up its quota.
func outOfFuel(outcomes []domain.RuleOutcome) bool {
	return slices.ContainsFunc(outcomes, func(o domain.RuleOutcome) bool { return o.Failure == domain.FailedShare })
}

// appendDecision stores d after the other decisions about its revision, with the evidence e, and fills in its ID and
// times. The caller adjusts the author's counts and emits the event.
func appendDecision(tx *shard.Tx, d *domain.Decision, e *storedEvidence, reads [][]byte) {
	var number uint16
	first := decisionKey(d.Author, d.Subject, d.Rev, 0)
	tx.Scan(first[:len(first)-2], func(k shard.Key, decode func(any)) bool {
		var earlier domain.Decision
		decode(&earlier)
		dropModelRequest(tx, earlier.ID)
		number = numberOf(k) + 1
		notePublished(tx, d, &earlier)
		noteRestorable(tx, d, &earlier)
		return true
	})
	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, tx.Now())
	d.Ticket, d.At, d.Told, d.Post = d.ID, tx.Now(), tx.Now(), e.Item.Post // Ticket makes it a late decision
	tx.Put(decisionKey(d.Author, d.Subject, d.Rev, number), d)
	storeEvidence(tx, d.ID, &e.Item, reads, e.Outside)
}

// evidenceNumber returns the number in the key of a decision about an item. The ID contains a hash of that number,
// which is almost always 0.
func evidenceNumber(decision domain.ID, item *domain.Item) uint16 {
	for number := range uint16(math.MaxUint16) {
		if decisionID(decision.Slot(), item.ID, item.Rev, number, decision.Time()) == decision {
			return number
		}
	}
	return 0
}

// keyOf returns the key of a stored decision.
func keyOf(d *domain.Decision) shard.Key {
	return decisionKey(d.Author, d.Subject, d.Rev, evidenceNumber(d.ID, &domain.Item{ID: d.Subject, Rev: d.Rev}))
}

// eraseRevisionEvidence erases the evidence of every decision about a revision.
func eraseRevisionEvidence(tx *shard.Tx, item *domain.Item) {
	scanDecisions(tx, item.Author.ID, item.ID, func(_ shard.Key, d *domain.Decision) {
		if d.Rev == item.Rev {
			eraseEvidence(tx, d.ID)
		}
	})
}

// emptyRuleState is an empty rule state that discards writes. Rules have already counted a revision that is re-evaluated, and
// must not take it for a repeat of itself.
type emptyRuleState struct{}

func (emptyRuleState) AddCounter(string, uint32, []byte, int64, time.Duration, time.Time) (int64, bool) {
	return 0, true
}
func (emptyRuleState) Value(string, []byte, time.Time) ([]byte, bool)                 { return nil, false }
func (emptyRuleState) SetValue(string, []byte, []byte, time.Duration, time.Time) bool { return true }
func (emptyRuleState) Mark() int                                                      { return 0 }
func (emptyRuleState) Rewind(int)                                                     {}
