package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// maxQuarantineBatch is how many revisions one command re-evaluates after a quarantine.
const maxQuarantineBatch = 64

// unasked marks a revision that is unpublished only because rules were quarantined and did not run. It is re-evaluated
// when the quarantine of all those rules has ended.
type unasked struct {
	Rev   uint32   `cbor:"1,keyasint"`
	Rules []string `cbor:"2,keyasint"`
}

func unaskedKey(author, subject domain.ID) shard.Key {
	return shard.KeyOf(tableUnasked, author, subject[:])
}

// scheduleAfterQuarantine marks the revision of d for re-evaluation, if only quarantined rules keep it unpublished.
func scheduleAfterQuarantine(tx *shard.Tx, d *domain.Decision) {
	rules := blockingQuarantinedRules(d)
	if rules != nil {
		tx.Put(unaskedKey(d.Author, d.Subject), &unasked{d.Rev, rules})
	}
}

// blockingQuarantinedRules returns the names of the quarantined rules in a hold or a rejection. It returns nil if
// another rule, a raid or one of the reasons below also keeps the revision unpublished. It does not detect the other
// overrides, such as a hold after a removal; the re-evaluation applies those again.
func blockingQuarantinedRules(d *domain.Decision) (rules []string) {
	if d.Status == domain.Approved || d.Raid {
		return nil
	}

	switch d.ReasonCode() {
	case domain.ReasonLockdown, domain.ReasonModelWait, domain.ReasonGuest, domain.ReasonPremoderation,
		domain.ReasonImageReview:
		return nil
	}

	for i := range d.Rules {
		switch o := &d.Rules[i]; {
		case o.Failure == domain.FailedQuarantined && !o.Exempt:
			rules = append(rules, o.Rule)
		case o.Catches():
			return nil
		}
	}
	return rules
}

type judgeAgain struct {
	domain.Meta `cbor:"1,keyasint"`
	First       domain.Slot `cbor:"2,keyasint"` // the shard's first slot
	End         domain.Slot `cbor:"3,keyasint"` // exclusive
	Generation  uint64      `cbor:"4,keyasint"` // the generation that ended the quarantine
}

// judgeAgain re-evaluates up to maxQuarantineBatch revisions whose rules have left quarantine, and reports whether more
// remain.
func (s *service) judgeAgain(tx *shard.Tx, c *judgeAgain) (more bool, err error) {
	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return false, domain.Wrap("moderation.judgeAgain", err)
	}
	if generation < c.Generation {
		return false, domain.Errorf(domain.Unavailable, "The shard has not loaded this rule set yet.")
	}

	var set domain.RuleSet
	tx.Get(ruleSetKey(), &set)
	suspended := func(name string) bool {
		return slices.ContainsFunc(set.Rules, func(r domain.Rule) bool {
			return r.Name == name && !r.SuspendedUntil.IsZero()
		})
	}

	due := map[string]unasked{}
	var keys []shard.Key
	for slot := c.First; slot < c.End && !more; slot++ {
		tx.Scan(shard.KeyAt(tableUnasked, slot), func(k shard.Key, decode func(any)) bool {
			var u unasked
			decode(&u)
			if slices.ContainsFunc(u.Rules, suspended) {
				return true
			}
			if len(keys) == maxQuarantineBatch {
				more = true
				return false
			}

			keys = append(keys, slices.Clone(k))
			due[string(k)] = u
			return true
		})
	}

	for _, k := range keys {
		tx.Delete(k)
		author := domain.ID(k[3:])
		subject := domain.ID(k[3+len(domain.ID{}):])
		s.reevaluateAfterQuarantine(tx, judge, generation, decisionKey(author, subject, due[string(k)].Rev, 0))
	}
	return more, nil
}

// reevaluateAfterQuarantine re-evaluates a revision that was held or rejected only because rules were quarantined. It
// overwrites the initial decision, stored at key, and keeps its ID. It does nothing if the evidence was erased, the
// item has a later decision, or the revision must stay unpublished because its author deleted their account.
func (s *service) reevaluateAfterQuarantine(tx *shard.Tx, judge domain.Judge, generation uint64, key shard.Key) {
	var old domain.Decision
	if !tx.Get(key, &old) {
		return
	}
	input, ok := storedInput(&tx.View, old.ID)
	if !ok || hasLaterDecision(&tx.View, old.Author, old.Subject, key) || staysUnpublished(&tx.View, &old) {
		return
	}

	item := &input.Item
	judgement := s.runSkippedRules(tx, judge, &old, &input)
	s.adjustOutcomes(tx, item, &judgement)

	d := conclude(item, judgement.Outcomes)
	d.ID = old.ID
	d.Kind = old.Kind
	d.Editor = old.Editor
	d.Applied = old.Applied
	d.Generation = generation
	d.At = tx.Now()
	s.reapplyOverrides(tx, d, item)

	markLate(tx, d)
	s.citePolicy(d, item)
	tx.Put(key, d)
	storeEvidence(tx, d.ID, item, judgement.Reads, input.Outside)
	labelAfterReevaluation(tx, d, item, old.Rules)
	recount(tx, d, old.Status)

	stillHeld := d.Status == domain.Held && old.Status == domain.Held
	if !stillHeld { // content that is still held keeps its ticket
		tx.Emit(withMessages(tx, &domain.Moderated{Decision: *d, Text: input.externalSummary()}))
	}
}

// runSkippedRules runs all current rules on the input of the decision old, but takes new results only from those that
// did not run for old: quarantined rules, and rules that were added since. Only those write their state. The others
// keep their stored outcomes and reads.
func (s *service) runSkippedRules(tx *shard.Tx, judge domain.Judge, old *domain.Decision,
	input *storedEvidence) domain.Judgement {
	state := &catchUpState{
		ruleState:  ruleState{tx: tx, slot: old.Author.Slot(), author: old.Author, space: old.Space},
		alreadyRan: rulesThatRan(old),
	}
	j := s.runRules(&tx.View, judge, &input.Item, state)

	reads := make([][]byte, len(j.Outcomes))
	for i := range j.Outcomes {
		rule := j.Outcomes[i].Rule
		if !state.alreadyRan[rule] {
			reads[i] = readsOf(j.Reads, i)
			continue
		}

		stored := slices.IndexFunc(old.Rules, func(o domain.RuleOutcome) bool { return o.Rule == rule })
		j.Outcomes[i] = old.Rules[stored]
		reads[i] = readsOf(input.Reads, stored)
	}
	j.Reads = reads
	return j
}

// rulesThatRan maps each rule in a decision to true, unless it was skipped because of a quarantine.
func rulesThatRan(d *domain.Decision) map[string]bool {
	had := map[string]bool{}
	for i := range d.Rules {
		had[d.Rules[i].Rule] = d.Rules[i].Failure != domain.FailedQuarantined
	}
	return had
}

// catchUpState is the rule state for a re-evaluation after a quarantine. Rules that were skipped get their real state.
// The others have already counted the item, so they read an empty state, and their writes are discarded.
type catchUpState struct {
	ruleState
	alreadyRan map[string]bool
}

// AddCounter implements domain.RuleState.
func (m *catchUpState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	if m.alreadyRan[rule] {
		return 0, true
	}
	return m.ruleState.AddCounter(rule, ns, key, delta, window, at)
}

// Value implements domain.RuleState.
func (m *catchUpState) Value(rule string, key []byte, at time.Time) ([]byte, bool) {
	if m.alreadyRan[rule] {
		return nil, false
	}
	return m.ruleState.Value(rule, key, at)
}

// SetValue implements domain.RuleState.
func (m *catchUpState) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	return m.alreadyRan[rule] || m.ruleState.SetValue(rule, key, value, ttl, at)
}

// JudgeAgain makes one shard re-evaluate the content that was held or rejected only because of a quarantine that has
// ended. It returns Unavailable until the shard has the generation that ended the quarantine.
func (c Client) JudgeAgain(ctx context.Context, index, shards int, generation uint64) error {
	for more := true; more; {
		var err error
		cmd := &judgeAgain{First: slotOf(index, shards), End: slotOf(index+1, shards), Generation: generation}
		if more, _, err = system.Command[bool](ctx, c.sys, Name, cmd.First, opJudgeAgain, cmd); err != nil {
			return domain.Wrap("moderation.JudgeAgain", err)
		}
	}
	return nil
}
