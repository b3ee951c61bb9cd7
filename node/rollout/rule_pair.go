package rollout

import (
	"context"
	"reflect"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
)

// A rulePair runs the current and the proposed rules of one space. A rule that is in both, and reads neither labels nor
// other rules' outcomes, runs only once for each item.
type rulePair struct {
	before, after []*pairedRule // in the order of evaluation
	opened        []*pairedRule
	changed       []string // the names that the changed rules have in outcomes

	// entangled says that the outcomes of the changed rules alone do not tell whether a decision changes.
	entangled bool
	witness   *pairedRule   // an unchanged rule, or nil; see agrees
	tested    rulefield.Set // the fields that the changed rules read
}

// A pairedRule is an instance of a rule, with its state in the current slot.
type pairedRule struct {
	name       string // as in outcomes
	judge      domain.Judge
	fillHandle func(*domain.Item)
	state      *memstate.State
	last       *recordedCase
	outcomes   []domain.RuleOutcome // for last; empty if the rule does not apply

	sandbox *host.Host
	logged  string // the error about last, if the rule has failed on it
	// withFallback opens the rule with its last good version. It is nil if there is none, and once it has been called.
	withFallback func() (domain.Judge, error)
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
	proposedSpace := space
	if owner == domain.FirstSpace {
		proposedSpace = d.proposed(space)
	}
	for _, r := range after.Rules {
		switched := slices.Contains(space.Without, r.Name) != slices.Contains(proposedSpace.Without, r.Name)
		if r.Changed > before.Generation || switched {
			p.changed = append(p.changed, domain.SpaceRuleName(owner, r.Name))
			p.tested = append(p.tested, fieldsRead(r.Name, domain.Candidate{Digest: r.Active, Config: r.Config}, versions)...)
		}
	}

	current := map[string]*pairedRule{}
	for _, r := range rulesInOrder(&before, owner, space, versions) {
		if current[r.Name], err = p.open(ctx, d, owner, r, versions); err != nil {
			return err
		}
		p.before = append(p.before, current[r.Name])
		p.entangled = p.entangled || (p.Changes(current[r.Name].name) && readsOtherRules(&r, versions))
	}

	for _, r := range rulesInOrder(&after, owner, proposedSpace, versions) {
		proposed := current[r.Name]
		changed := p.Changes(domain.SpaceRuleName(owner, r.Name))
		dependent := readsOtherRules(&r, versions)
		if changed || dependent {
			if proposed, err = p.open(ctx, d, owner, r, versions); err != nil {
				return err
			}
		} else if p.witness == nil {
			p.witness = proposed
		}

		p.after = append(p.after, proposed)
		p.entangled = p.entangled || (changed && dependent) || readsOutcomes(&r, versions)
	}
	return nil
}

// readsOtherRules reports whether a rule can see what other rules did: their outcomes, or the labels that they set.
func readsOtherRules(r *domain.Rule, versions []domain.PluginVersion) bool {
	fields := fieldsRead(r.Name, domain.Candidate{Digest: r.Active, Config: r.Config}, versions)
	return readsOutcomes(r, versions) ||
		slices.ContainsFunc(fields, func(f *rulefield.Field) bool { return f.ID == rulefield.AuthorLabels })
}

// open starts a rule's active version. A version that is quarantined for its failures runs too, so that its fix does
// not seem to release all content. One that lacks a required signature does not run. The last good version may have
// large lists, so it is loaded only after a failure.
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
	opened := &pairedRule{
		name:       alone.Name,
		judge:      judge,
		fillHandle: d.rules.accounts.HandleFiller(ctx, r.Config),
		sandbox:    d.sandbox,
	}
	if owner == domain.FirstSpace && !r.Previous.IsZero() && !r.Barred { // a space's own rule has no fallback
		opened.withFallback = func() (domain.Judge, error) {
			alone.Previous = r.Previous
			alone.PrevConf = r.PrevConf
			return d.sandbox.Open(ctx, domain.RuleSet{Rules: []domain.Rule{alone}})
		}
	}
	p.opened = append(p.opened, opened)
	return opened, nil
}

func (p *rulePair) close() {
	for _, r := range p.opened {
		r.judge.Close()
	}
}

// Changes implements [backtest.Change].
func (p *rulePair) Changes(rule string) bool { return slices.Contains(p.changed, rule) }

// ErrorOf implements [backtest.Change].
func (p *rulePair) ErrorOf(rule string) string {
	return p.after[slices.IndexFunc(p.after, func(r *pairedRule) bool { return r.name == rule })].logged
}

// reset empties the rules' state. The following items must be from one slot, in the order of their times.
func (p *rulePair) reset() {
	for _, r := range p.opened {
		r.state = memstate.New()
		r.last = nil
	}
}

// agrees reports whether the changed rules certainly leave the decision about an item as it is, if they did so for the
// slot's earlier items. It runs only those rules and the witness. An item is held if every rule abstains, so abstaining
// is the same as not objecting only if the witness gives a verdict.
func (p *rulePair) agrees(c *recordedCase) bool {
	if p.entangled || p.witness == nil {
		return false
	}
	witnessed := p.witness.evaluate(c, c.Item, nil)
	if len(witnessed) == 0 || witnessed[0].Abstain {
		return false
	}

	before := p.findings(p.before, c)
	after := p.findings(p.after, c)
	failed := slices.ContainsFunc(after, func(o domain.RuleOutcome) bool { return o.Failure+o.FellBack != "" })
	return !failed && reflect.DeepEqual(before, after)
}

// findings runs the changed rules among rules. It returns the parts of their outcomes that a decision depends on, and
// leaves out the outcomes that have none.
func (p *rulePair) findings(rules []*pairedRule, c *recordedCase) (found []domain.RuleOutcome) {
	for _, r := range rules {
		if !p.Changes(r.name) {
			continue
		}

		for _, o := range r.evaluate(c, c.Item, nil) {
			finding := domain.RuleOutcome{
				Action:      o.Action,
				Labels:      o.Labels,
				LabelScores: o.LabelScores,
				Failure:     o.Failure,
				FellBack:    o.FellBack,
				Review:      o.Review,
				Matches:     o.Matches,
				Exempts:     o.Exempts,
				Effects:     o.Effects,
			}
			if !reflect.DeepEqual(finding, domain.RuleOutcome{}) {
				finding.Rule = o.Rule
				finding.Abstain = o.Abstain
				found = append(found, finding)
			}
		}
	}
	return found
}

// evaluateAll returns the outcomes of one side of a pair. item is the case's item, with that side's labels.
func evaluateAll(rules []*pairedRule, c *recordedCase, item *domain.Item) (outcomes []domain.RuleOutcome) {
	for _, r := range rules {
		outcomes = append(outcomes, r.evaluate(c, item, outcomes)...)
	}
	return outcomes
}

func (r *pairedRule) evaluate(c *recordedCase, item *domain.Item, earlier []domain.RuleOutcome) []domain.RuleOutcome {
	if r.last == c {
		return r.outcomes
	}

	r.fillHandle(item)
	r.last = c
	state := &domain.StateWithOutcomes{RuleState: r.state, Outcomes: earlier}
	r.outcomes = r.judge.Judge(item, state).Outcomes
	if len(r.outcomes) > 0 && r.outcomes[0].Failure+r.outcomes[0].FellBack != "" {
		r.logged = r.loggedError(item)
		if r.loadFallback() {
			r.outcomes = r.judge.Judge(item, state).Outcomes // a failure has left the state as it was
		}
	}
	r.state.Settle()
	return r.outcomes
}

// loadFallback reports whether the rule has just got its last good version. The server, too, goes without one that
// cannot be loaded.
func (r *pairedRule) loadFallback() bool {
	if r.withFallback == nil {
		return false
	}
	judge, err := r.withFallback()
	r.withFallback = nil
	if err != nil {
		return false
	}

	r.judge.Close()
	r.judge = judge
	return true
}

// loggedError returns the line about a failure that the rule's log would have on the server.
func (r *pairedRule) loggedError(item *domain.Item) string {
	const lines = 20 // the fallback may have logged some since
	for _, l := range slices.Backward(r.sandbox.Logs(r.name, lines)) {
		if l.Item == item.ID && l.Level == "error" {
			return l.Text
		}
	}
	return ""
}
