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
	host   *Host
	rules  []judgeRule
	casts  []cast
	keys   []instanceKey // of the contenders that began with an instance
	view   view
	ledger ledger
	now    int64 // of the host's clock, when the last call ended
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
	position       int         // in the rule set
	kinds          [kinds]bool // of items that it judges
	active, canary *contender  // one of them judges
	previous       *contender  // judges what active failed on; started when it is first needed
	shadow         *contender
}

// kinds is one more than the last kind of item.
const kinds = domain.KindTicket + 1

// newJudge gives every rule an instance: that of the judge before, if there is one, or a spare, or else a new one. A
// trial has new ones alone. The judge takes over the references of acquire, unless there is an error.
func newJudge(h *Host, set domain.RuleSet, casts []cast, v words.Version, before *judge) (*judge, error) {
	j := &judge{host: h, casts: casts}
	j.view.setVersion(v)
	j.view.joint = h.joint(casts)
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
			seat
			to **contender
		}{
			{seat{roleActive, r.rule.Version, c.active}, &r.active},
			{seat{roleActive, r.rule.PrevVersion, c.previous}, &r.previous},
			{seat{roleCanary, candidateVersion(r.rule.Canary), c.canary}, &r.canary},
			{seat{roleShadow, candidateVersion(r.rule.Shadow), c.shadow}, &r.shadow},
		} {
			*s.to = h.contender(&j.view, &r.rule, s.seat, h.books.open(&r.rule, s.seat, set.Generation, &j.ledger))
			if *s.to == nil || s.to == &r.previous {
				continue
			}
			j.keys = append(j.keys, (*s.to).key())
			if set.Generation != 0 {
				(*s.to).inherit(&j.view, before)
			}
			if err := (*s.to).start(&j.view); err != nil {
				j.stop()
				return nil, named(&r.rule, err)
			}
		}
	}

	j.runReadersLast()
	return j, nil
}

// omitted reports whether a rule needs no outcome, because its rule set is empty and another rule decides.
func omitted(casts []cast, i int) bool {
	if c := &casts[i]; c.active == nil || !c.active.sets.idle || c.shadow != nil || c.canary != nil {
		return false
	}
	return slices.ContainsFunc(casts, func(c cast) bool { return c.active != nil && !c.active.sets.idle })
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
	j.judge(item, state, &out)
	return out
}

// judge appends to the outcomes of a judgement.
func (j *judge) judge(item *domain.Item, state domain.RuleState, out *domain.Judgement) {
	j.view.show(item)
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
			r.shadow.judge(j, state, &out.Shadows[len(out.Shadows)-1].RuleOutcome)
		}
	}

	for len(out.Reads) > 0 && len(out.Reads) < len(out.Outcomes) {
		out.Reads = append(out.Reads, nil)
	}

	if j.reordered {
		j.restoreOrder(out)
	}
	j.ledger.show()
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
func (c *contender) rehearse(j *judge, state domain.RuleState, o *domain.RuleOutcome) {
	if state != nil {
		defer state.Rewind(state.Mark())
	}
	c.judge(j, state, o)
}

// judge asks the version whose turn it is, and if that fails, the last good one. What the first one
// came to is then in failed.
func (r *judgeRule) judge(j *judge, state domain.RuleState, o *domain.RuleOutcome,
	failed *[]domain.RuleOutcome) (reads []byte) {
	first := r.active
	second := r.previous
	if r.canary != nil && r.rule.Canary.Chosen(r.rule.Name, j.view.item.Author.ID) {
		first = r.canary
		second = r.active
	}
	if first == nil {
		*o = domain.RuleOutcome{
			Rule: r.rule.Name, Version: r.rule.Version, Digest: r.rule.Active, Config: domain.DigestOf(r.rule.Config),
			Failure: domain.FailedQuarantined, Action: r.rule.OnFailure.Action(), Limits: set(r.rule.Limits),
		}
		return nil
	}

	reads = first.judge(j, state, o)
	if o.Failure == "" || second == nil {
		return reads
	}
	if o.Failure != failedHost { // which is no fault of the version
		*failed = append(*failed, *o)
	}
	why := o.Failure
	reads = second.judge(j, state, o)
	o.FellBack = why
	return reads
}

// Next implements domain.Judge.
func (j *judge) Next(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	next, err := j.host.open(ctx, set, j.host.wordsVersion(), j)
	if err != nil {
		return nil, domain.Wrap("host.Next", err)
	}
	return upgrading(next, set), nil
}

// Close implements domain.Judge.
func (j *judge) Close() {
	j.host.replace(j, nil)
	j.stop()
	j.host.release(j.casts)
	j.casts = nil
	j.rules = nil
}

func (j *judge) stop() {
	for c := range j.contenders() {
		c.close()
		j.host.books.close(c.tally)
	}
}

// contenders are those of all rules.
func (j *judge) contenders() iter.Seq[*contender] {
	return func(yield func(*contender) bool) {
		for i := range j.rules {
			r := &j.rules[i]
			for _, c := range [...]*contender{r.active, r.canary, r.previous, r.shadow} {
				if c != nil && !yield(c) {
					return
				}
			}
		}
	}
}
