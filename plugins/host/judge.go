package host

import (
	"context"
	"iter"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A judge is one goroutine's instances of a rule set.
type judge struct {
	host         *Host
	rules        []judgeRule
	versions     []ruleVersions
	instanceKeys []instanceKey // of the contenders that began with an instance
	view         itemView
	usage        usagePublisher
	now          int64 // of the host's clock, when the last call ended
	// searches is what the view's was when now was read last.
	searches uint64
	// reordered is set if rules is not in the order of the rule set; see runReadersLast.
	reordered bool
	// restartFuel becomes the RestartFuel of the current item's judgement.
	restartFuel uint64
}

// A judgeRule is one rule of a judge. What it does not have is nil.
type judgeRule struct {
	rule           domain.Rule
	position       int            // in the rule set
	kinds          [kinds]bool    // of items that it judges
	active, canary *versionRunner // one of them judges
	fallback       *versionRunner // judges what active failed on; started when it is first needed
	shadow         *versionRunner
}

// kinds is one more than the last kind of item.
const kinds = domain.KindTicket + 1

// newJudge gives every rule an instance: that of the judge before, if there is one, or a spare, or else a new one. A
// trial has new ones alone. The judge takes over the references of acquire, unless there is an error.
func newJudge(h *Host, set domain.RuleSet, casts []ruleVersions, v words.Version, before *judge) (*judge, error) {
	j := &judge{host: h, versions: casts}
	j.view.setVersion(v)
	j.view.matcher = h.matcherFor(casts)
	for i := range set.Rules {
		if set.Rules[i].Idle() || omitted(casts, i) {
			continue
		}
		j.rules = append(j.rules, judgeRule{rule: set.Rules[i], position: i})
		r := &j.rules[len(j.rules)-1]
		c := &casts[i]
		for k := range kinds {
			r.kinds[k] = r.rule.Applies(k)
		}
		for _, s := range []struct {
			versionRole
			to **versionRunner
		}{
			{versionRole{roleActive, r.rule.Version, c.active}, &r.active},
			{versionRole{roleActive, r.rule.PrevVersion, c.fallback}, &r.fallback},
			{versionRole{roleCanary, candidateVersion(r.rule.Canary), c.canary}, &r.canary},
			{versionRole{roleShadow, candidateVersion(r.rule.Shadow), c.shadow}, &r.shadow},
		} {
			*s.to = h.newRunner(&j.view, &r.rule, s.versionRole, h.usage.openCounter(&r.rule, s.versionRole, set.Generation, &j.usage))
			if *s.to == nil || s.to == &r.fallback {
				continue
			}
			j.instanceKeys = append(j.instanceKeys, (*s.to).instanceKey())
			if set.Generation != 0 {
				(*s.to).reuseInstance(&j.view, before)
			}
			if err := (*s.to).startInstance(&j.view); err != nil {
				j.closeRunners()
				return nil, ruleError(&r.rule, err)
			}
		}
	}

	j.runReadersLast()
	return j, nil
}

// omitted reports whether a rule needs no outcome, because its rule set is empty and another rule decides.
func omitted(casts []ruleVersions, i int) bool {
	if c := &casts[i]; c.active == nil || !c.active.config.idle || c.shadow != nil || c.canary != nil {
		return false
	}
	return slices.ContainsFunc(casts, func(c ruleVersions) bool { return c.active != nil && !c.active.config.idle })
}

func candidateVersion(c *domain.Candidate) string {
	if c == nil {
		return ""
	}
	return c.Version
}

// Judge implements domain.Judge.
func (j *judge) Judge(item *domain.Item, state domain.RuleState) domain.Judgement {
	out := domain.Judgement{Outcomes: make([]domain.RuleOutcome, 0, len(j.rules))}
	j.judgeInto(item, state, &out)
	return out
}

// judgeInto appends to the outcomes of a judgement.
func (j *judge) judgeInto(item *domain.Item, state domain.RuleState, out *domain.Judgement) {
	j.view.setItem(item)
	j.now = j.host.clock()
	j.view.supplied = nil
	if with, ok := state.(*domain.StateWithOutcomes); ok {
		state = with.RuleState
		j.view.supplied = with.Outcomes
	}
	scope, _ := state.(domain.RuleScope)
	for i := range j.rules {
		j.view.earlier = out.Outcomes
		switch r := &j.rules[i]; {
		case scope != nil && !scope.Asks(r.rule.Name):
		case item.Kind < kinds && r.kinds[item.Kind]:
			j.apply(r, state, out)
		case r.rule.Watches(item.Kind):
			out.Shadows = append(out.Shadows, domain.ShadowOutcome{Alone: true})
			// Nothing of the rule judges, so its memory is the shadow's: without one, a rule that counts would find nothing.
			r.shadow.run(j, state, &out.Shadows[len(out.Shadows)-1].RuleOutcome)
		}
	}

	for len(out.Reads) > 0 && len(out.Reads) < len(out.Outcomes) {
		out.Reads = append(out.Reads, nil)
	}

	if j.reordered {
		j.restoreOrder(out)
	}
	j.usage.publish()
	out.RestartFuel = j.restartFuel
	j.restartFuel = 0
	for i := range out.Shadows {
		if s := &out.Shadows[i]; s.Alone {
			s.Actual = strictest(out.Outcomes)
		}
	}
}

// strictest is the action of all rules together.
func strictest(outcomes []domain.RuleOutcome) (a domain.Action) {
	for i := range outcomes {
		a = max(a, outcomes[i].Action)
	}
	return a
}

// apply judges by a rule. Its shadow comes first, on a state that is then put back: so neither
// sees what the other writes.
func (j *judge) apply(r *judgeRule, state domain.RuleState, out *domain.Judgement) {
	n := len(out.Outcomes)
	out.Outcomes = slices.Grow(out.Outcomes, 1)[:n+1]
	o := &out.Outcomes[n] // which is written as a whole
	shadows := len(out.Shadows)
	if r.shadow != nil {
		out.Shadows = append(out.Shadows, domain.ShadowOutcome{})
		r.shadow.rehearse(j, state, &out.Shadows[shadows].RuleOutcome)
	}
	if reads := r.judge(j, state, o, &out.Failed); reads != nil {
		for len(out.Reads) < n {
			out.Reads = append(out.Reads, nil)
		}
		out.Reads = append(out.Reads, reads)
	}
	if r.shadow != nil {
		out.Shadows[shadows].Actual = o.Action
	}
}

// rehearse judges on a state that is put back as it was.
func (c *versionRunner) rehearse(j *judge, state domain.RuleState, o *domain.RuleOutcome) {
	if state != nil {
		defer state.Rewind(state.Mark())
	}
	c.run(j, state, o)
}

// judge asks the version whose turn it is, and if that fails, the last good one. What the first one
// came to is then in failed.
func (r *judgeRule) judge(j *judge, state domain.RuleState, o *domain.RuleOutcome,
	failed *[]domain.RuleOutcome) (reads []byte) {
	first := r.active
	second := r.fallback
	if r.canary != nil && r.rule.Canary.Chosen(r.rule.Name, j.view.item.Author.ID) {
		first = r.canary
		second = r.active
	}
	if first == nil {
		*o = domain.RuleOutcome{
			Rule: r.rule.Name, Version: r.rule.Version, Digest: r.rule.Active, Config: domain.DigestOf(r.rule.Config),
			Failure: domain.FailedQuarantined, Action: r.rule.OnFailure.Action(), Limits: limitsOrNil(r.rule.Limits),
		}
		return nil
	}

	reads = first.run(j, state, o)
	if o.Failure == "" || second == nil {
		return reads
	}
	if o.Failure != failedHost { // which is no fault of the version
		*failed = append(*failed, *o)
	}
	why := o.Failure
	reads = second.run(j, state, o)
	o.FellBack = why
	return reads
}

// Next implements domain.Judge.
func (j *judge) Next(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	next, err := j.host.open(ctx, set, j.host.wordsVersion(), j)
	if err != nil {
		return nil, domain.Wrap("host.Next", err)
	}
	return withUpgrades(next, set), nil
}

// Close implements domain.Judge.
func (j *judge) Close() {
	j.host.replaceCurrentJudge(j, nil)
	j.closeRunners()
	j.host.release(j.versions)
	j.versions = nil
	j.rules = nil
}

func (j *judge) closeRunners() {
	for c := range j.runners() {
		c.closeInstance()
		j.host.usage.closeCounter(c.usage)
	}
}

// runners are those of all rules.
func (j *judge) runners() iter.Seq[*versionRunner] {
	return func(yield func(*versionRunner) bool) {
		for i := range j.rules {
			r := &j.rules[i]
			for _, c := range [...]*versionRunner{r.active, r.canary, r.fallback, r.shadow} {
				if c != nil && !yield(c) {
					return
				}
			}
		}
	}
}
