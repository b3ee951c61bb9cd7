package moderation

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A re-evaluation decides again about a stored revision. It repeats three stages of [service.moderate]: the rules
// (rerunRules), the overrides (reapplyOverrides) and the recording (recordReevaluation). The signals come from the
// stored evidence, and a sanction acts only as an override. Overrides guard publication, so a re-evaluation that can
// only take content down skips them.
//
//	Cause              Function                   New input         Can publish  Decision is
//	a report           evaluateReports            the report count  no           appended
//	hidden text        evaluateInFull             the full text     no           appended
//	a model's answer   applyAnswer                the answer        yes          appended
//	a recall           reconsider                 corrected rules   yes          appended
//	end of quarantine  reevaluateAfterQuarantine  skipped rules     yes          replaced
//
// An appended decision has evidence of its own, so the earlier ones still replay. The end of a quarantine differs
// because it completes the first decision: the skipped rules see the revision for the first time, with their state.

// storedInput loads the input of an automatic decision. ok is false if it was erased or never stored.
func storedInput(v *shard.View, decision domain.ID) (e storedEvidence, ok bool) {
	if !v.Get(evidenceKey(decision), &e) || e.Gone {
		return e, false
	}
	restoreAuthorName(v, &e)
	return e, true
}

// latestInput loads an automatic decision and its input. ok is false if they were erased, or if the item has a later
// decision.
func latestInput(v *shard.View, id domain.ID) (d domain.Decision, e storedEvidence, ok bool) {
	if e, ok = storedInput(v, id); !ok {
		return d, e, false
	}
	item := &e.Item
	key := decisionKey(item.Author.ID, item.ID, item.Rev, evidenceNumber(id, item))
	return d, e, v.Get(key, &d) && d.ID == id && !hasLaterDecision(v, d.Author, d.Subject, key)
}

// standingInput is [latestInput] for a decision that rules may revise. ok is also false if a raid ticket decides about
// the revision, if it is from a trial, or if it must stay unpublished.
func (s *service) standingInput(v *shard.View, id domain.ID) (d domain.Decision, e storedEvidence, ok bool) {
	d, e, ok = latestInput(v, id)
	return d, e, ok && !d.Raid && !d.InTrial() && !staysUnpublished(v, &d)
}

// rerunRules runs the current rules on an item, and applies their exemptions. The rules have already counted the item,
// so they get an empty state. A space's own rules are charged to its fuel quota; see [service.refundFuel].
func (s *service) rerunRules(tx *shard.Tx, item *domain.Item) (j domain.Judgement, generation uint64, err error) {
	return s.rerunRulesWith(tx, item, emptyRuleState{})
}

// rerunRulesOnReport is [service.rerunRules] with the rules' current state, because a rule about reports often asks
// what else the author has done. Nothing that the rules write is kept.
func (s *service) rerunRulesOnReport(tx *shard.Tx, item *domain.Item) (domain.Judgement, uint64, error) {
	state := &currentRuleState{ruleState{tx: tx, slot: item.Author.ID.Slot(), space: item.Space}}
	defer tx.Rewind(tx.Mark())
	return s.rerunRulesWith(tx, item, state)
}

func (s *service) rerunRulesWith(tx *shard.Tx, item *domain.Item,
	state domain.RuleState) (j domain.Judgement, generation uint64, err error) {
	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return j, generation, err
	}

	j = s.runRules(&tx.View, judge, item, state)
	applyExemptions(&j)
	return j, generation, nil
}

// reapplyOverrides is the overrides stage for a new decision about held or rejected content. In addition to
// [service.reapplyHolds], it holds an approval if the text matches a raid, or if the evidence has only a part of the
// text. It must run before d is stored, because it reads the revision's standing decision.
func (s *service) reapplyOverrides(tx *shard.Tx, d *domain.Decision, item *domain.Item) {
	s.reapplyHolds(tx, d, item)
	if d.Status != domain.Approved {
		return
	}

	switch {
	case raidMatchOf(tx, d, item) == domain.RaidMatchText:
		hold(d, domain.ReasonRaid, item.Post)
	case evidenceLacksHiddenText(tx, d):
		hold(d, domain.ReasonUndecided, item.Post)
	}
}

// reapplyHolds repeats the overrides for removed content and untrusted authors. A removal, a lockdown or a sanction may
// be newer than the revision's first decision.
func (s *service) reapplyHolds(tx *shard.Tx, d *domain.Decision, item *domain.Item) {
	if held := holdIfRemovedBefore(tx, d, item, decisionsBeforeApprovedEdit(tx, d)); held {
		return
	}
	s.holdUntrustedAuthor(d, item, sanctionOn(tx, item))
}

// raidMatchOf returns whether the revision of d shares its text or only a linked domain with a raid that has not held
// it, or 0 if neither. The stored standing decision normally records that. If it does not, as in old data, the counts
// in the item's signals decide, and those miss a raid's first copies.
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

// recordReevaluation stores d after the other decisions about its revision, and cancels their model requests. It fills
// in d's policy, ID and times, and stores input and reads as its evidence. The caller adjusts the author's counts and
// emits the event.
func (s *service) recordReevaluation(tx *shard.Tx, d *domain.Decision, input *storedEvidence, reads [][]byte) {
	s.citePolicy(d, &input.Item)

	var number uint16
	tx.Scan(revisionPrefix(d.Author, d.Subject, d.Rev), func(k shard.Key, decode func(any)) bool {
		var earlier domain.Decision
		decode(&earlier)
		dropModelRequest(tx, earlier.ID)
		number = numberOf(k) + 1
		notePublished(d, &earlier)
		noteRestorable(tx, d, &earlier)
		return true
	})

	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, tx.Now())
	d.At = tx.Now()
	d.Post = input.Item.Post
	markLate(tx, d)

	tx.Put(decisionKey(d.Author, d.Subject, d.Rev, number), d)
	storeEvidence(tx, d.ID, &input.Item, reads, input.Outside)
}

// markLate makes d a [domain.Decision.Late] decision. Content that is no longer pending accepts only decisions that
// name a ticket, so d names itself. Consumers order such decisions by Told.
func markLate(tx *shard.Tx, d *domain.Decision) {
	d.Ticket = d.ID
	d.Told = tx.Latest()
}

// currentRuleState is the rules' state at the time of the transaction, for a revision that they have already counted.
// Counters therefore ignore additions. The caller must roll back the values that are written.
type currentRuleState struct{ ruleState }

func (c *currentRuleState) AddCounter(rule string, ns uint32, key []byte, _ int64, window time.Duration,
	_ time.Time) (int64, bool) {
	var counter domain.WindowCounter
	c.tx.Get(counterKey(c.slot, domain.SpaceRuleName(c.space, rule), ns, key), &counter)
	return counter.Add(0, window, c.tx.Now()), true
}

func (c *currentRuleState) Value(rule string, key []byte, _ time.Time) ([]byte, bool) {
	return c.ruleState.Value(rule, key, c.tx.Now())
}

func (c *currentRuleState) SetValue(rule string, key, value []byte, ttl time.Duration, _ time.Time) bool {
	return c.ruleState.SetValue(rule, key, value, ttl, c.tx.Now())
}

// emptyRuleState is an empty rule state that discards writes. Rules have already counted a revision that is
// re-evaluated, and must not take it for a repeat of itself.
type emptyRuleState struct{}

func (emptyRuleState) AddCounter(string, uint32, []byte, int64, time.Duration, time.Time) (int64, bool) {
	return 0, true
}
func (emptyRuleState) Value(string, []byte, time.Time) ([]byte, bool)                 { return nil, false }
func (emptyRuleState) SetValue(string, []byte, []byte, time.Duration, time.Time) bool { return true }
func (emptyRuleState) Mark() int                                                      { return 0 }
func (emptyRuleState) Rewind(int)                                                     {}
