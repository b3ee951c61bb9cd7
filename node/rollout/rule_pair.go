package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/memstate"
)

// A rulePair runs the current and the proposed rules of one space. A rule that is in both, and reads no other rule's
// outcome, runs only once for each item.
type rulePair struct {
	before, after []*pairedRule // in the order of evaluation
	opened        []*pairedRule
	changed       []string // the names that the changed rules have in outcomes
}

// A pairedRule is an instance of a rule, with its state in the slot of the last item.
type pairedRule struct {
	judge      domain.Judge
	fillHandle func(*domain.Item)
	state      *memstate.State
	last       *domain.Item
	outcomes   []domain.RuleOutcome // for last; empty if the rule does not apply
}

// openPair starts the rules that run in a space. The caller closes the pair.
func (d *draft) openPair(ctx context.Context, space *domain.Space) (*rulePair, error) {
	p := &rulePair{}
	for _, owner := range slices.Compact([]string{domain.FirstSpace, space.Slug}) {
		if err := p.add(ctx, d, owner, space); err != nil {
			p.close()
			return nil, err
		}
	}
	return p, nil
}

// add appends the rules of the server or of the space itself.
func (p *rulePair) add(ctx context.Context, d *draft, owner string, space *domain.Space) error {
	versions, err := d.registry.Versions(ctx)
	if err != nil {
		return err
	}
	before, after, err := d.ruleSets(ctx, owner)
	if err != nil {
		return err
	}
	for _, r := range after.Rules {
		if r.Changed > before.Generation {
			p.changed = append(p.changed, domain.SpaceRuleName(owner, r.Name))
		}
	}

	current := map[string]*pairedRule{}
	for _, r := range rulesInOrder(&before, owner, space, versions) {
		if current[r.Name], err = p.open(ctx, d, owner, r, versions); err != nil {
			return err
		}
		p.before = append(p.before, current[r.Name])
	}

	for _, r := range rulesInOrder(&after, owner, space, versions) {
		proposed := current[r.Name]
		if r.Changed > before.Generation || r.Name == domain.LearnedRule || readsOutcomes(&r, versions) {
			if proposed, err = p.open(ctx, d, owner, r, versions); err != nil {
				return err
			}
		}
		p.after = append(p.after, proposed)
	}
	return nil
}

// open starts a rule's active version alone. A version that is quarantined for its failures runs too, so that its fix
// does not seem to release all content. One that lacks a required signature does not run.
func (p *rulePair) open(ctx context.Context, d *draft, owner string, r domain.Rule,
	versions []domain.PluginVersion) (*pairedRule, error) {
	alone := domain.Rule{
		Name:      domain.SpaceRuleName(owner, r.Name),
		Active:    r.Active,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		Limits:    r.Limits,
	}
	trusted := slices.ContainsFunc(versions, func(v domain.PluginVersion) bool {
		return v.Name == r.Name && v.Digest == r.Active && d.rules.policy.Trusts(&r, &v)
	})
	if !trusted {
		alone.SuspendedUntil = d.rules.now()
	}

	judge, err := d.sandbox.Open(ctx, domain.RuleSet{Rules: []domain.Rule{alone}})
	if err != nil {
		return nil, err
	}
	opened := &pairedRule{judge: judge, fillHandle: d.rules.accounts.HandleFiller(ctx, r.Config)}
	p.opened = append(p.opened, opened)
	return opened, nil
}

func (p *rulePair) close() {
	for _, r := range p.opened {
		r.judge.Close()
	}
}

func (p *rulePair) changes(rule string) bool { return slices.Contains(p.changed, rule) }

// evaluate returns the outcomes of both rule sets. Items must be grouped by slot, and ordered by time within a slot.
func (p *rulePair) evaluate(item *domain.Item) (before, after []domain.RuleOutcome) {
	for _, r := range p.before {
		before = append(before, r.evaluate(item, before)...)
	}
	for _, r := range p.after {
		after = append(after, r.evaluate(item, after)...)
	}
	return before, after
}

func (r *pairedRule) evaluate(item *domain.Item, earlier []domain.RuleOutcome) []domain.RuleOutcome {
	if r.last == item {
		return r.outcomes
	}
	if r.last == nil || r.last.Author.ID.Slot() != item.Author.ID.Slot() {
		r.state = memstate.New()
	}

	r.fillHandle(item)
	r.last = item
	r.outcomes = r.judge.Judge(item, &domain.StateWithOutcomes{RuleState: r.state, Outcomes: earlier}).Outcomes
	r.state.Settle()
	return r.outcomes
}
