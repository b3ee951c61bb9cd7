package control

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func (s *service) spaceRules(v *shard.View, q *bySlug) (set domain.RuleSet, err error) {
	v.Get(at(tableSpaceRules, []byte(q.Slug)), &set)
	return set, nil
}

type setSpaceRule struct {
	domain.SetRule `cbor:"1,keyasint"`
	Space          string `cbor:"2,keyasint"`
}

// setSpaceRule commits the next generation of a space's own rules. It does not change version states, which reflect
// only the server-wide rules.
func (s *service) setSpaceRule(tx *shard.Tx, c *setSpaceRule) (set domain.RuleSet, err error) {
	if !c.By.Operates(c.Space) {
		return set, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	return s.changeSpaceRule(tx, c.Space, &c.SetRule)
}

// changeSpaceRule is setSpaceRule for a change that is already authorized.
func (s *service) changeSpaceRule(tx *shard.Tx, slug string, c *domain.SetRule) (set domain.RuleSet, err error) {
	if _, err := s.space(&tx.View, &bySlug{slug}); err != nil {
		return set, err
	}

	server := currentRuleSet(&tx.View)
	set, err = s.policy.Change(rulesIn(&tx.View, slug), c, tx.At(),
		func(name string, d domain.Digest) (domain.PluginVersion, bool) {
			v, _, ok := findVersion(&tx.View, &server, name, d)
			return v, ok
		})
	if err != nil {
		return set, err
	}

	if err := FitsSpace(&set); err != nil {
		return set, err
	}
	if err := checkPins(tx, slug, c); err != nil {
		return set, err
	}

	set.By = c.By.ID
	return set, s.commitSpaceRules(tx, scopedName{slug, c.Name}, &set, reasonFor(c))
}

// commitSpaceRules stores the generation of a space's rules in which one rule has changed.
func (s *service) commitSpaceRules(tx *shard.Tx, rule scopedName, next *domain.RuleSet, why string) error {
	space, err := s.space(&tx.View, &bySlug{rule.Space})
	if err != nil {
		return err
	}
	before := rulesIn(&tx.View, rule.Space)
	recordRevision(tx, rule, &before, next, why)
	tx.Put(at(tableSpaceRules, []byte(rule.Space)), next)
	putSpace(tx, &space)
	return nil
}

// FitsSpace reports why rules cannot be those of a space. Shadows have a size limit of their own, so that a space can
// test a change to its largest rule.
func FitsSpace(set *domain.RuleSet) error {
	rules := 0
	size := 0
	shadowSize := 0
	for i := range set.Rules {
		r := &set.Rules[i]
		if r.Canary != nil || r.Signed || r.Limits != (domain.RuleLimits{}) {
			return domain.Errorf(domain.Invalid, "Canaries, signatures and limits are available only for server-wide "+
				"rules. A space rule can set a version, configuration, scope, failure policy and shadow.")
		}
		if r.Shadow != nil {
			shadowSize += len(r.Shadow.Config)
		}
		if !r.Idle() {
			rules++
			size += len(r.Config)
		}
	}

	if rules > domain.MaxSpaceRules || max(size, shadowSize) > domain.MaxRuleConfig {
		return domain.Errorf(domain.Invalid,
			"A space can have at most %d rules, with at most %d bytes of configuration in total.",
			domain.MaxSpaceRules, domain.MaxRuleConfig)
	}
	return nil
}

type sinceMark struct {
	Mark uint64 `cbor:"1,keyasint"`
}

// spacesSince returns the spaces that changed after a mark, in the order of their changes, and as many as fit in one
// command. If the mark is ahead of the stored one, as after a restore or recovery, it starts from the beginning.
func (s *service) spacesSince(v *shard.View, q *sinceMark) (out []domain.SpaceRules, err error) {
	const overhead = 512 // approximate size in bytes of a space or a rule
	marks, _ := s.spaceMarks(v, nil)
	if q.Mark == marks.Spaces {
		return nil, nil
	}

	all, _ := s.spaces(v, nil)
	all = slices.DeleteFunc(all, func(one domain.Space) bool { return one.Changed <= q.Mark && q.Mark < marks.Spaces })
	slices.SortFunc(all, func(a, b domain.Space) int { return cmp.Compare(a.Changed, b.Changed) })
	for size := 0; len(all) > 0 && size < chunkSize; all = all[1:] {
		set, _ := s.spaceRules(v, &bySlug{all[0].Slug})
		one := domain.SpaceRules{Space: all[0]}
		size += overhead + len(one.Space.Link)
		for _, r := range slices.DeleteFunc(set.Rules, domain.Rule.Idle) {
			one.Rules = append(one.Rules, domain.Rule{
				Name:      domain.SpaceRuleName(one.Space.Slug, r.Name),
				Active:    r.Active,
				Version:   r.Version,
				Config:    r.Config,
				OnFailure: r.OnFailure,
				Scope:     r.Scope,
				Shadow:    r.Shadow,

				BeforeSending: r.BeforeSending,
			})
			size += overhead + totalSize(configsOf(r.Config, r.Shadow))
		}
		out = append(out, one)
	}
	return out, nil
}

// SpaceRules returns a space's own rules.
func (c Client) SpaceRules(ctx context.Context, space string) (domain.RuleSet, error) {
	return system.Query[domain.RuleSet](ctx, c.sys, Name, 0, opSpaceRules, &bySlug{space})
}

// SetSpaceRule changes one of a space's rules. The caller must check that the plugin starts with the configuration.
func (c Client) SetSpaceRule(ctx context.Context, space string, cmd domain.SetRule) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opSetSpaceRule, &setSpaceRule{cmd, space})
	return set, err
}

// SpacesSince returns the next batch of spaces that changed after mark, with their running rules. An empty result means
// that the caller is up to date.
func (c Client) SpacesSince(ctx context.Context, mark uint64) ([]domain.SpaceRules, error) {
	return system.Query[[]domain.SpaceRules](ctx, c.sys, Name, 0, opSpacesSince, &sinceMark{mark})
}
