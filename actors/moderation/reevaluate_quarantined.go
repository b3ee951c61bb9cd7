package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// maxQuarantineBatch is how many items one command judges again.
const maxQuarantineBatch = 64

// unasked is a revision that was not published only because rules were in quarantine. It is judged when they are not.
type unasked struct {
	Rev   uint32   `cbor:"1,keyasint"`
	Rules []string `cbor:"2,keyasint"`
}

func unaskedKey(author, subject domain.ID) shard.Key {
	return shard.KeyOf(tableUnasked, author, subject[:])
}

// blockingQuarantinedRules returns the rules in quarantine, if nothing else keeps the item from being published.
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
	First       domain.Slot `cbor:"2,keyasint"` // of the shard
	End         domain.Slot `cbor:"3,keyasint"` // exclusive
	Generation  uint64      `cbor:"4,keyasint"` // in which rules judge again
}

// judgeAgain judges some of what waits for rules that are out of quarantine, and reports whether there is more.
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
			if more = len(keys) == maxQuarantineBatch; !more {
				keys, due[string(k)] = append(keys, slices.Clone(k)), u
			}
			return !more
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

// reevaluateAfterQuarantine makes the rules' decision about a revision anew, with what the rules say that were not asked then,
// unless something newer counts.
func (s *service) reevaluateAfterQuarantine(tx *shard.Tx, judge domain.Judge, generation uint64, key shard.Key) {
	var d domain.Decision
	var e storedEvidence
	if !tx.Get(key, &d) || !tx.Get(evidenceKey(d.ID), &e) || e.Gone || hasLaterDecision(&tx.View, d.Author, d.Subject, key) ||
		staysUnpublished(&tx.View, &d) {
		return
	}

	restoreAuthorName(&tx.View, &e)
	memory := &catchUpState{ruleState: ruleState{tx: tx, slot: d.Author.Slot(), space: d.Space}, alreadyRan: rulesThatRan(&d)}
	judged := s.runRules(&tx.View, judge, &e.Item, memory)
	reads := make([][]byte, len(judged.Outcomes))
	for i := range judged.Outcomes {
		o := &judged.Outcomes[i]
		if n := slices.IndexFunc(d.Rules, func(old domain.RuleOutcome) bool { return old.Rule == o.Rule }); n >= 0 &&
			memory.alreadyRan[o.Rule] {
			*o = d.Rules[n]
			if n < len(e.Reads) {
				reads[i] = e.Reads[n]
			}
		} else if i < len(judged.Reads) {
			reads[i] = judged.Reads[i]
		}
	}

	applyExemptions(&judged)
	s.applyFallbacks(tx, &e.Item, judged.Outcomes)
	next := conclude(tx.Format(), &e.Item, judged.Outcomes)
	next.ID, next.Kind, next.Generation, next.At, next.Editor = d.ID, d.Kind, generation, tx.Now(), d.Editor
	s.reapplyOverrides(tx, next, &e.Item)
	next.Ticket, next.Told = d.ID, tx.Now() // an item that was decided listens only to what names a ticket
	s.citePolicy(tx, next, &e.Item)
	tx.Put(key, next)
	storeEvidence(tx, next.ID, &e.Item, reads, e.Outside)
	recount(tx, next, d.Status)
	if next.Status != domain.Held || d.Status != domain.Held { // else its ticket stays as it is
		tx.Emit(&domain.Moderated{Decision: *next, Text: e.externalSummary()})
	}
}

// recount moves one of an author's items from one count to that of a decision.
func recount(tx *shard.Tx, d *domain.Decision, from domain.Status) {
	var c domain.Counts
	key := countsKey(d.Space, d.Author)
	tx.Get(key, &c)
	for status, n := range map[domain.Status]*uint32{domain.Approved: &c.Approved, domain.Held: &c.Held,
		domain.Rejected: &c.Rejected} {
		if status == from && *n > 0 {
			*n--
		}
	}
	incrementCount(&c, d.Status)
	tx.Put(key, &c)
}

// rulesThatRan are the rules that were asked.
func rulesThatRan(d *domain.Decision) map[string]bool {
	had := map[string]bool{}
	for i := range d.Rules {
		had[d.Rules[i].Rule] = d.Rules[i].Failure != domain.FailedQuarantined
	}
	return had
}

// A catchUpState is the memory for rules that are asked late. The others have counted the item already: they find
// nothing, and change nothing.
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

// JudgeAgain has one shard judge what was held or rejected only because rules were in quarantine that judge again. It
// is Unavailable while the shard does not have the generation in which they do.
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
