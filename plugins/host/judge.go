package host

import (
	"slices"

	"ticketing/domain"
)

// A judge evaluates items with one rule set, on one goroutine. It decides which versions run on an item, and leaves
// each call to a versionRunner.
type judge struct {
	evaluation
	rules        []judgeRule
	reordered    bool           // rules is not in the order of the rule set; see runReadersLast
	versions     []ruleVersions // the references to release on Close
	instanceKeys []instanceKey  // the instances that the judge was opened with, and owns
	usage        usagePublisher
	single       bool // see judgeOptions
}

// A judgeRule is a rule with a runner for each of its versions. Unused roles are nil.
type judgeRule struct {
	rule      domain.Rule
	position  int            // the index in the rule set
	appliesTo [numKinds]bool // by kind of item

	active   *versionRunner
	canary   *versionRunner // replaces active for a share of the authors
	fallback *versionRunner // the last good version, which runs when active fails
	shadow   *versionRunner // its outcome is reported, but decides nothing
}

// seesEvents reports whether any version of the rule runs on events.
func (r *judgeRule) seesEvents() bool {
	return slices.ContainsFunc([]*versionRunner{r.active, r.canary, r.shadow}, func(v *versionRunner) bool {
		return v != nil && v.loaded.seesEvents()
	})
}

// numKinds is one more than the highest kind of item.
const numKinds = domain.KindTicket + 1

// Judge implements domain.Judge.
func (j *judge) Judge(item *domain.Item, state domain.RuleState) domain.Judgement {
	out := domain.Judgement{Outcomes: make([]domain.RuleOutcome, 0, len(j.rules))}
	j.judgeInto(item, state, &out)
	return out
}

// judgeInto runs every rule that applies to the item, and appends the results to out, which must be empty. state may be
// nil. A domain.StateWithOutcomes also supplies outcomes for rules to read, and a domain.RuleScope selects the rules.
func (j *judge) judgeInto(item *domain.Item, state domain.RuleState, out *domain.Judgement) {
	var supplied []domain.RuleOutcome
	if with, ok := state.(*domain.StateWithOutcomes); ok {
		state = with.RuleState
		supplied = with.Outcomes
	}
	scope, _ := state.(domain.RuleScope)

	j.beginItem(item, supplied)
	for i := range j.rules {
		r := &j.rules[i]
		if (scope != nil && !scope.Asks(r.rule.Name)) || (item.Event && !r.seesEvents()) {
			continue
		}

		j.view.earlier = out.Outcomes
		switch {
		case item.Kind < numKinds && r.appliesTo[item.Kind]:
			j.runRule(r, state, out)
		case r.rule.Watches(item.Kind) && !item.Draft:
			j.runShadowOnlyRule(r, state, out)
		}
	}
	j.finishItem(out)
}

// runRule appends a rule's outcome and reads to out, and its shadow's outcome if it has one. The shadow runs first and
// is rolled back, so that both versions start from the same state.
func (j *judge) runRule(r *judgeRule, state domain.RuleState, out *domain.Judgement) {
	var shadow *domain.ShadowOutcome
	if r.shadow != nil && !j.view.item.Draft {
		shadow = appendShadow(out)
		j.runShadow(r, state, &shadow.RuleOutcome)
	}

	n := len(out.Outcomes)
	out.Outcomes = slices.Grow(out.Outcomes, 1)[:n+1] // not cleared, because runWithFallback overwrites it
	o := &out.Outcomes[n]
	reads := j.runWithFallback(r, state, o, &out.Failed)
	if reads != nil {
		padReads(out, n)
		out.Reads = append(out.Reads, reads)
	}

	if shadow != nil {
		shadow.Actual = o.Action
	}
	if j.view.item.Draft {
		out.Notes = append(out.Notes, r.draftNotes(j.view.item, o)...)
	}
}

// runShadow runs a rule's shadow version, and rolls back its writes to the state.
func (j *judge) runShadow(r *judgeRule, state domain.RuleState, o *domain.RuleOutcome) {
	if state != nil {
		defer state.Rewind(state.Mark())
	}
	r.shadow.run(&j.evaluation, state, o)
}

// runShadowOnlyRule runs the shadow of a rule that has no active version. Its writes are kept: no other version uses
// the rule's state, and a rule that counts items would otherwise never match.
func (j *judge) runShadowOnlyRule(r *judgeRule, state domain.RuleState, out *domain.Judgement) {
	shadow := appendShadow(out)
	shadow.Alone = true
	r.shadow.run(&j.evaluation, state, &shadow.RuleOutcome)
}

// runWithFallback overwrites *o with the outcome that counts for a rule, and returns that call's reads. If the first
// version from selectVersions fails and there is a second, the second decides, even if it fails too. The first outcome
// is then appended to failed, unless it was a host error. A quarantined rule fails without running.
func (j *judge) runWithFallback(r *judgeRule, state domain.RuleState, o *domain.RuleOutcome,
	failed *[]domain.RuleOutcome) (reads []byte) {
	first, second := r.selectVersions(j.view.item.Author.ID)
	if first == nil {
		*o = quarantinedOutcome(&r.rule)
		return nil
	}

	reads = first.run(&j.evaluation, state, o)
	if o.Failure != "" && !j.single && !j.view.item.Draft {
		first.call.logFailure(o.Failure)
	}
	if o.Failure == "" || second == nil {
		return reads
	}

	failure := o.Failure
	if failure != failedHost { // a host error does not count against the version
		*failed = append(*failed, *o)
	}
	reads = second.run(&j.evaluation, state, o)
	o.FellBack = failure
	return reads
}

// selectVersions returns the version that evaluates an author's items, and the one to fall back on, if any. Both are
// nil for a quarantined rule.
func (r *judgeRule) selectVersions(author domain.ID) (first, second *versionRunner) {
	if r.canary != nil && r.rule.Canary.Chosen(r.rule.Name, author) {
		return r.canary, r.active
	}
	return r.active, r.fallback
}

// quarantinedOutcome returns the outcome of a rule that may not run, with the action of its failure policy.
func quarantinedOutcome(rule *domain.Rule) domain.RuleOutcome {
	return domain.RuleOutcome{
		Rule:    rule.Name,
		Version: rule.Version,
		Digest:  rule.Active,
		Config:  domain.DigestOf(rule.Config),
		Limits:  limitsOrNil(rule.Limits),
		Failure: domain.FailedQuarantined,
		Action:  rule.OnFailure.Action(),
	}
}

// finishItem completes the judgement after all rules have run, and publishes their usage.
func (j *judge) finishItem(out *domain.Judgement) {
	if len(out.Reads) > 0 {
		padReads(out, len(out.Outcomes))
	}
	if j.reordered {
		j.restoreOrder(out)
	}

	// A shadow without an active version is compared with the action of the whole rule set.
	for i := range out.Shadows {
		if s := &out.Shadows[i]; s.Alone {
			s.Actual = strictestAction(out.Outcomes)
		}
	}

	out.RestartFuel = j.restartFuel
	j.usage.publish()
}

// appendShadow appends an empty shadow outcome. The returned pointer is valid until the next append.
func appendShadow(out *domain.Judgement) *domain.ShadowOutcome {
	out.Shadows = append(out.Shadows, domain.ShadowOutcome{})
	return &out.Shadows[len(out.Shadows)-1]
}

// padReads extends out.Reads to n entries with nils. Reads is parallel to Outcomes, but is only allocated once a rule
// has read something.
func padReads(out *domain.Judgement, n int) {
	if out.Reads == nil {
		out.Reads = make([][]byte, 0, cap(out.Outcomes))
	}
	for len(out.Reads) < n {
		out.Reads = append(out.Reads, nil)
	}
}

// strictestAction returns the most severe action among the outcomes.
func strictestAction(outcomes []domain.RuleOutcome) (a domain.Action) {
	for i := range outcomes {
		a = max(a, outcomes[i].Action)
	}
	return a
}
