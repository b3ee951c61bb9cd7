package tuner

import (
	"cmp"
	"context"
	"slices"

	"ticketing/actors/moderation"
	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/tuning"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
)

// minEvaluated is the number of items that a rule must have evaluated before it is called ineffective.
const minEvaluated = 100

// A currentRule is an active rule, with what it has done in a tuning run.
type currentRule struct {
	domain.Rule
	id       string // the name under which decisions record it
	own      bool   // of the rule set that is tuned, and not inherited
	config   domain.Digest
	stateful bool // its verdicts depend on earlier items, so it cannot be evaluated again
	judge    domain.Judge
	handle   func(*domain.Item)

	dial       *tuning.Dial
	mismatches int // between the dial and the rule's verdicts

	effect  ruleEffect
	builder bool                   // it has rules from the rule builder
	named   map[string]*ruleEffect // those of them that act on new content
}

type ruleEffect struct{ evaluated, matched, changed int }

// currentRules predicts what the current rules would do with past content. It uses the stored outcomes, and evaluates
// an item again only for a rule whose version or configuration has changed since.
type currentRules struct {
	console domain.RuleConsole
	space   string
	rules   []*currentRule
	dials   []*tuning.Dial
	without map[string][]string // by space, the server's rules that do not run there
	state   *memstate.State
}

func (t *Tuner) loadCurrentRules(ctx context.Context, space string) (*currentRules, error) {
	r := &currentRules{console: t.opts.Console, space: space, without: map[string][]string{}, state: memstate.New()}
	server, err := t.opts.Control.RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := t.opts.Control.Versions(ctx)
	if err != nil {
		return nil, err
	}
	all, err := t.opts.Spaces.Spaces(ctx)
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		r.without[s.Slug] = append(slices.Clone(s.Without), domain.LearnedRule)
	}
	for _, rule := range server.Rules {
		r.add(rule, domain.FirstSpace, versions)
	}
	if space != domain.FirstSpace {
		own, err := t.opts.Control.SpaceRules(ctx, space)
		if err != nil {
			return nil, err
		}
		for _, rule := range own.Rules {
			rule.Limits = rules.LimitsOf(rule.Active) // a space sets no limits, but built-in versions have theirs
			r.add(rule, space, versions)
		}
	}
	for _, rule := range r.rules {
		rule.handle = t.opts.Accounts.HandleFiller(ctx, rule.Config)
	}
	return r, nil
}

func (r *currentRules) add(rule domain.Rule, owner string, versions []domain.PluginVersion) {
	if rule.Active.IsZero() || (owner != r.space && slices.Contains(r.without[r.space], rule.Name)) {
		return
	}
	c := &currentRule{
		Rule:   rule,
		id:     domain.SpaceRuleName(owner, rule.Name),
		own:    owner == r.space,
		config: domain.DigestOf(rule.Config),
		named:  map[string]*ruleEffect{},
	}
	for i := range versions {
		if v := &versions[i]; v.Digest == rule.Active {
			c.stateful = slices.Contains(v.Manifest.Capabilities, "counters") ||
				slices.Contains(v.Manifest.Capabilities, "kv")
		}
	}
	if c.own {
		if c.dial = tuning.DialOf(&rule); c.dial != nil {
			r.dials = append(r.dials, c.dial)
		}
	}
	if rule.Name == conditions.Plugin {
		c.addBuilderRules()
	}
	r.rules = append(r.rules, c)
}

func (c *currentRule) addBuilderRules() {
	config, err := conditions.Decode(c.Config)
	if err != nil { // the plugin is then reported as a whole
		return
	}
	for _, named := range config.Rules {
		c.builder = true
		if !named.Disabled && actsOnArrival(&named) {
			c.named[named.Name] = &ruleEffect{}
		}
	}
}

// actsOnArrival reports whether a rule's effect shows in first decisions. Reports and model answers come later.
func actsOnArrival(r *conditions.Rule) bool {
	return !slices.ContainsFunc([]string{conditions.FieldReports, conditions.FieldModelVerdict,
		conditions.FieldModelScore, conditions.FieldModelLabelScore}, r.Uses)
}

func (r *currentRules) close() {
	for _, rule := range r.rules {
		if rule.judge != nil {
			rule.judge.Close()
		}
	}
}

// outcomes returns the current rules' outcomes for a case, and each outcome's rule. When the server's rules are tuned,
// the stored outcomes of a space's own rules follow, without a rule.
func (r *currentRules) outcomes(ctx context.Context,
	c *moderation.Case) (all []domain.RuleOutcome, by []*currentRule, err error) {
	item := &c.Evidence.Item
	for _, rule := range r.rules {
		if !rule.Applies(item.Kind) || (rule.id == rule.Name && slices.Contains(r.without[item.Space], rule.Name)) {
			continue
		}
		var o *domain.RuleOutcome
		if i := slices.IndexFunc(c.Was.Rules, func(o domain.RuleOutcome) bool { return o.Rule == rule.id }); i >= 0 {
			o = &c.Was.Rules[i]
		}
		// The spam rule's only state is its flood limit, and the stored outcome shows whether that applied.
		repeatable := !rule.stateful || (rule.Name == tuning.Spam && !tuning.Flooded(o))
		if repeatable && !rule.gave(o) {
			if o, err = r.evaluate(ctx, rule, item, all); err != nil {
				return nil, nil, err
			}
		}
		if o != nil {
			all, by = append(all, *o), append(by, rule)
		}
	}
	for _, o := range c.Was.Rules {
		if r.space == domain.FirstSpace && conditions.PluginOf(&o) != o.Rule {
			all = append(all, o)
		}
	}
	return all, by, nil
}

// gave reports whether an outcome is from the rule's current version and configuration.
func (c *currentRule) gave(o *domain.RuleOutcome) bool {
	return o != nil && o.Failure == "" && o.Digest == c.Active && o.Config == c.config
}

func (r *currentRules) evaluate(ctx context.Context, rule *currentRule, item *domain.Item,
	earlier []domain.RuleOutcome) (o *domain.RuleOutcome, err error) {
	if rule.judge == nil {
		if rule.judge, err = r.console.Consult(ctx, rule.Rule); err != nil {
			return nil, err
		}
	}
	defer r.state.Reset()
	rule.handle(item)
	state := &domain.StateWithOutcomes{RuleState: r.state, Outcomes: earlier}
	if all := rule.judge.Judge(item, state).Outcomes; len(all) > 0 {
		o = &all[0]
		o.Rule = rule.id
	}
	return o, nil
}

// convert reduces a case to what tuning needs, and counts what each rule has contributed to it.
func (r *currentRules) convert(ctx context.Context, c *moderation.Case) (tuning.Item, error) {
	item := &c.Evidence.Item
	d := &c.Was
	j := c.Judgments
	it := tuning.Item{At: d.ID.Time().UnixMilli(), Was: fateOf(d), Rate: j.Rate, Decision: j.Human, Review: j.Review}
	reported := d.Reports > 0
	if s := item.Signals; s != nil {
		reported, s.Reports = reported || s.Reports > 0, 0 // the rules first saw the item without reports
	}
	it.Disputed = it.Was != tuning.Queued && (reported || j.Human != 0)
	outcomes, rules, err := r.outcomes(ctx, c)
	if err != nil {
		return it, err
	}
	countEffects(outcomes, rules)
	if d.Raid || d.Model != nil { // a raid ticket or an external model had the last word
		it.Base = it.Was
		return it, nil
	}
	for i, rule := range rules {
		if rule.dial == nil {
			continue
		}
		o := &outcomes[i]
		if level, ok := rule.dial.Level(item, o); ok && rule.dial.Holds(level) != (o.Action == domain.ActionHold) {
			rule.mismatches++
		} else if ok {
			it.Levels[slices.Index(r.dials, rule.dial)], o.Action = level, domain.ActionNone
		}
	}
	switch action, review := moderation.Conclude(outcomes); {
	case action == domain.ActionReject:
		it.Base = tuning.Stopped
	case action == domain.ActionHold || review || heldWithoutRule(c):
		it.Base = tuning.Queued
	}
	return it, nil
}

// fateOf returns what an automatic decision did with an item when it arrived.
func fateOf(d *domain.Decision) tuning.Fate {
	switch {
	case d.Raid || d.Status == domain.Rejected:
		return tuning.Stopped
	case d.Reports > 0: // reports have hidden it since
		return tuning.Published
	case d.Status == domain.Held || d.Review:
		return tuning.Queued
	}
	return tuning.Published
}

// heldWithoutRule reports whether something other than the rules held an item, such as a lockdown or pre-moderation.
func heldWithoutRule(c *moderation.Case) bool {
	d := &c.Was
	signals := c.Evidence.Item.Signals
	return (signals != nil && signals.HoldGuest) || c.Evidence.Item.HeldByLinks() ||
		(d.Status == domain.Held && d.Reports == 0 && !slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
			return o.Catches()
		}))
}

// countEffects checks for each rule whether the result would differ without it.
func countEffects(outcomes []domain.RuleOutcome, rules []*currentRule) {
	action, review := moderation.Conclude(outcomes)
	for i, rule := range rules {
		o := &outcomes[i]
		if !rule.gave(o) {
			continue
		}
		matched := o.Action >= domain.ActionFlag || o.Review || len(o.Exempts)+len(o.Matches) > 0
		changed := false
		if matched {
			other, otherReview := moderation.Conclude(slices.Delete(slices.Clone(outcomes), i, i+1))
			changed = max(other, domain.ActionAllow) != max(action, domain.ActionAllow) ||
				(action < domain.ActionHold && otherReview != review)
		}
		rule.effect.add(matched, changed)
		for name, effect := range rule.named {
			// An allow rule works by keeping the plugin's other rules from matching, which the outcome does not show.
			matched := slices.ContainsFunc(o.Matches, func(m domain.RuleMatch) bool { return m.Name == name })
			effect.add(matched, matched && (changed || o.Action <= domain.ActionAllow))
		}
	}
}

func (e *ruleEffect) add(matched, changed bool) {
	e.evaluated++
	if matched {
		e.matched++
	}
	if changed {
		e.changed++
	}
}

// dropUnreliableDials gives up the dials that do not explain their rule's verdicts, as can happen with an uploaded
// module that has a built-in rule's name.
func (r *currentRules) dropUnreliableDials(h *tuning.History) {
	for _, rule := range r.rules {
		if rule.dial != nil && rule.mismatches > len(h.Items)/1000 {
			h.Drop(rule.dial)
			rule.dial = nil
		}
	}
}

func (r *currentRules) untuned() (all []api.UntunedRule) {
	for _, rule := range r.rules {
		switch {
		case !tuning.Scores(rule.Name) || rule.dial != nil:
		case rule.own:
			all = append(all, api.UntunedRule{Rule: rule.Name, Reason: api.UntunedUnsupported})
		default:
			all = append(all, api.UntunedRule{Rule: rule.Name, Reason: api.UntunedInherited})
		}
	}
	return all
}

// ineffective lists the own rules that never changed an outcome. The rule builder's rules are listed one by one.
func (r *currentRules) ineffective() (all []api.IneffectiveRule) {
	for _, rule := range r.rules {
		effects := rule.named
		if !rule.builder {
			effects = map[string]*ruleEffect{"": &rule.effect}
		}
		for name, e := range effects {
			if rule.own && e.evaluated >= minEvaluated && e.changed == 0 {
				all = append(all, api.IneffectiveRule{
					Rule:      rule.Name,
					Name:      name,
					Evaluated: e.evaluated,
					Matched:   e.matched,
				})
			}
		}
	}
	slices.SortFunc(all, func(a, b api.IneffectiveRule) int {
		return cmp.Or(cmp.Compare(a.Rule, b.Rule), cmp.Compare(a.Name, b.Name))
	})
	return all
}
