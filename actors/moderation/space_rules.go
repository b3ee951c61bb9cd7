package moderation

import (
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const (
	// maxSpaceRuleSets limits how many spaces have their rules loaded on one shard.
	maxSpaceRuleSets = 256
	// fuelBurst is the period for which a space can save up unused fuel; see burstFuel.
	fuelBurst = 10 * time.Second
	// minBurstFuel covers two calls at the highest default limit and leaves some over, so that a long item does not
	// use up a shard's share however many shards there are.
	minBurstFuel = 500_000_000
	// shadowBurst is the part of fuelBurst that shadows and drafts may use. Beyond it they are skipped, so that they
	// do not starve the active rules.
	shadowBurst = fuelBurst / 4
	// failureFuel is the minimum cost of a failed call, because the plugin instance has to be replaced.
	failureFuel = 5_000_000
	// reopenAfter is the delay before a failed load is retried.
	reopenAfter = 15 * time.Second
)

// spaceRuleSet is a space's own rules on one shard. It is started for the first item and stopped when idle. Its
// failures do not count against a plugin version, so one space cannot get a rule quarantined for the others.
type spaceRuleSet struct {
	changed uint64 // the space's version when its rules were read
	rules   []domain.Rule
	judge   domain.Judge // nil if the rules could not be loaded
	// shadowed runs the same rules together with their shadows; nil if there are none, or they could not be loaded.
	shadowed domain.Judge
	opened   time.Time
	used     time.Time
	busy     bool    // used since the last closeIdleSpaceRules
	spent    float64 // a leaky bucket of fuel, which drains at the rate of the shard's share
	failures failureCosts

	allowsAds bool // see [service.isMarketplace]
}

// runSpaceRules runs a space's own rules, and charges their fuel to the space's quota, of which each shard has an equal
// share. If the share is used up or the rules cannot be loaded, their failure policies apply instead.
func (s *service) runSpaceRules(v *shard.View, space *storedSpace, item *domain.Item,
	state domain.RuleState) domain.Judgement {
	p := s.spaceRuleSetOf(v, item.Space, space.Changed)
	share := float64(space.Fuel) / float64(s.shards)
	p.spent = max(p.spent-share*v.Now().Sub(p.used).Abs().Seconds(), 0)
	p.used = v.Now()
	p.busy = true
	if p.spent == 0 {
		clear(p.failures)
	}

	hasSpareFuel := p.spent < share*shadowBurst.Seconds()
	switch burst := burstFuel(space, share); {
	case p.judge == nil:
		return p.failAll(item, domain.FailedLoading)
	case p.spent >= burst, p.spent >= burst/2 && p.failures.exceeded(item.Author.ID), item.Draft && !hasSpareFuel:
		return p.failAll(item, domain.FailedShare)
	}

	judge := p.judge
	if p.shadowed != nil && hasSpareFuel {
		judge = p.shadowed
	}
	judged := judge.Judge(item, state)
	before := p.spent
	p.spent += float64(judged.RestartFuel)
	for i := range judged.Outcomes {
		p.charge(&judged.Outcomes[i])
	}
	if slices.ContainsFunc(judged.Outcomes, func(o domain.RuleOutcome) bool { return ranAndFailed(&o) }) {
		p.failures.add(item.Author.ID, p.spent-before)
	}

	for i := range judged.Shadows {
		p.charge(&judged.Shadows[i].RuleOutcome)
	}
	return judged
}

// burstFuel returns how much fuel a space can save up on a shard that gets share per second. minBurstFuel does not
// apply if the operator has lowered the space's quota.
func burstFuel(space *storedSpace, share float64) float64 {
	saved := share * fuelBurst.Seconds()
	if space.Fuel < domain.UsualSpaceFuel {
		return saved
	}
	return max(saved, minBurstFuel)
}

// charge adds an outcome's fuel to the amount spent. A call that ran and failed costs at least failureFuel.
func (p *spaceRuleSet) charge(o *domain.RuleOutcome) {
	if ranAndFailed(o) {
		p.spent += float64(max(o.Fuel, failureFuel))
	} else {
		p.spent += float64(o.Fuel)
	}
}

func ranAndFailed(o *domain.RuleOutcome) bool {
	return o.Failure != "" && o.Failure != domain.FailedQuarantined
}

func (p *spaceRuleSet) close() {
	for _, j := range []domain.Judge{p.judge, p.shadowed} {
		if j != nil {
			j.Close()
		}
	}
}

// failAll returns a failed outcome, with the action of its failure policy, for each rule that applies to an item. No
// rule runs.
func (p *spaceRuleSet) failAll(item *domain.Item, why string) (j domain.Judgement) {
	for i := range p.rules {
		if r := &p.rules[i]; r.Applies(item.Kind) {
			j.Outcomes = append(j.Outcomes, domain.RuleOutcome{
				Rule:    r.Name,
				Version: r.Version,
				Digest:  r.Active,
				Config:  domain.DigestOf(r.Config),
				Failure: why,
				Action:  r.OnFailure.Action(),
			})
		}
	}
	return j
}

// spaceRuleSetOf returns a space's loaded rules. It reloads them if the space's version, changed, is new, or if a
// failed load is due for a retry. A full cache evicts the least recently used space.
func (s *service) spaceRuleSetOf(v *shard.View, slug string, changed uint64) *spaceRuleSet {
	p := s.spaceRules[slug]
	if p == nil {
		if len(s.spaceRules) >= maxSpaceRuleSets {
			oldest := slices.MinFunc(slices.Collect(maps.Values(s.spaceRules)),
				func(a, b *spaceRuleSet) int { return a.used.Compare(b.used) })
			s.closeSpaceRules(func(p *spaceRuleSet) bool { return p == oldest })
		}
		p = &spaceRuleSet{failures: failureCosts{}}
		s.spaceRules[slug] = p
	}

	if p.changed != changed || (p.judge == nil && v.Now().Sub(p.opened).Abs() >= reopenAfter) {
		old := *p
		defer old.close() // only after the new set holds the modules that both use
		p.changed = changed
		p.opened = v.Now()
		p.rules = rulesOf(v, slug)
		p.allowsAds = slices.ContainsFunc(p.rules, AllowsAds)
		p.shadowed = nil
		if slices.ContainsFunc(p.rules, func(r domain.Rule) bool { return r.Shadow != nil }) {
			p.shadowed = s.openSpaceRules(slug, domain.RuleSet{Rules: slices.Clone(p.rules)}, old.shadowed)
		}
		for i := range p.rules {
			p.rules[i].Shadow = nil
		}
		p.judge = s.openSpaceRules(slug, domain.RuleSet{Rules: p.rules}, old.judge)
	}
	return p
}

// rulesOf reads a space's rules. It suspends those whose active version is barred, and drops barred shadows.
func rulesOf(v *shard.View, slug string) (rules []domain.Rule) {
	var mark SpacesMark
	v.Get(spacesMarkKey(), &mark)
	v.Get(spaceRulesKey(slug), &rules)
	for i := range rules {
		if slices.Contains(mark.Barred, rules[i].Active) {
			rules[i].SuspendedUntil = v.Now()
		}
		if shadow := rules[i].Shadow; shadow != nil && slices.Contains(mark.Barred, shadow.Digest) {
			rules[i].Shadow = nil
		}
	}
	return rules
}

// openSpaceRules tests and loads a space's rules. On failure it logs the error and returns nil, so that the shard keeps
// serving other spaces. Unchanged rules take over their instances from previous, which may be nil.
func (s *service) openSpaceRules(slug string, set domain.RuleSet, previous domain.Judge) (j domain.Judge) {
	open := s.engine.Open
	if previous != nil {
		open = previous.Next
	}

	ctx, cancel := s.openContext()
	defer cancel()
	err := s.engine.Prove(ctx, set)
	if err == nil {
		j, err = open(ctx, set)
	}
	if err != nil {
		s.log.Warn("failed to load the rules of a space; applying their failure policies", "space", slug, "error", err)
		return nil
	}
	return j
}

// closeSpaceRules unloads the rule sets of the spaces for which the predicate returns true.
func (s *service) closeSpaceRules(which func(*spaceRuleSet) bool) {
	for slug, p := range s.spaceRules {
		if !which(p) {
			continue
		}
		p.close()
		delete(s.spaceRules, slug)
	}
}

type rest struct {
	domain.Meta `cbor:"1,keyasint"`
}

// closeIdleSpaceRules unloads the spaces' rule sets that have not been used since the previous call.
func (s *service) closeIdleSpaceRules(*shard.Tx, *rest) (struct{}, error) {
	s.closeSpaceRules(func(p *spaceRuleSet) bool { return !p.busy })
	for _, p := range s.spaceRules {
		p.busy = false
	}
	return struct{}{}, nil
}

// Rest makes a shard unload the spaces' rule sets that have not been used since the previous call.
func (c Client) Rest(ctx context.Context, index int) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, c.firstSlot(index), opRest, &rest{})
	return domain.Wrap("moderation.Rest", err)
}
