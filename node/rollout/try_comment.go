package rollout

import (
	"context"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/rules/ruleitem"
	"ticketing/node/replay"
	"ticketing/node/workers"
	"ticketing/plugins/memstate"
)

// TryComment implements the method of domain.RulePreviewService.
func (p *Previews) TryComment(ctx context.Context, space *domain.Space, conditions map[string][]byte, text string,
	at time.Time) (d *domain.Decision, _ error) {
	if space == nil {
		space = &domain.Space{Slug: domain.FirstSpace}
	}
	item := moderation.SampleComment(space.Slug, text, at)
	item.EnsureSignals().Topic = &domain.TopicFacts{} // somebody else's, without a category or tags
	item.Signals.NewDomains = ruleitem.DomainsOnNewSite(item)

	err := p.pool.Run(ctx, func(*workers.Throttle) error {
		var outcomes []domain.RuleOutcome
		for _, owner := range slices.Compact([]string{domain.FirstSpace, space.Slug}) {
			rules, err := p.commentRules(ctx, owner, space, conditions[owner])
			if err != nil {
				return err
			}
			for _, r := range rules {
				o, err := p.tryRule(ctx, r, item, outcomes)
				if err != nil {
					return err
				}
				o.Rule = domain.SpaceRuleName(owner, r.Name)
				outcomes = append(outcomes, o)
			}
		}
		d = moderation.DryRun(item, outcomes)
		return nil
	})
	return d, domain.Wrap("rollout.TryComment", err)
}

// commentRules returns those of owner's rules that check a comment in a space, in the order of evaluation. Unless
// it is nil, conditions replaces the configuration of the conditions rule.
func (p *Previews) commentRules(ctx context.Context, owner string, space *domain.Space,
	conditions []byte) ([]domain.Rule, error) {
	set, err := NewEditor(NewSpaces(p.rules)).scope(owner).RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := p.rules.control.Versions(ctx)
	if err != nil {
		return nil, err
	}

	if conditions != nil {
		draft, err := p.editor.DraftConditions(ctx, owner, conditions)
		if err != nil {
			return nil, err
		}
		if ruleconfig.NoConditions(conditions) {
			draft.Active = domain.Digest{}
		}

		set.Rules = slices.Clone(set.Rules)
		if i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == draft.Name }); i >= 0 {
			set.Rules[i] = draft
		} else {
			set.Rules = append(set.Rules, draft)
		}
	}

	rules := rulesInOrder(&set, owner, space, versions)
	return slices.DeleteFunc(rules, func(r domain.Rule) bool { return !r.Applies(domain.KindComment) }), nil
}

// rulesInOrder returns the rules of owner's set that run in a space. Rules that read outcomes come last.
func rulesInOrder(set *domain.RuleSet, owner string, space *domain.Space,
	versions []domain.PluginVersion) []domain.Rule {
	var first, learned, readers []domain.Rule
	for _, r := range set.Rules {
		if owner != domain.FirstSpace {
			r.Limits = spaceLimits(&r)
		}
		switch {
		case r.Active.IsZero():
		case owner != space.Slug && (!domain.RunsInSpaces(r.Name) || slices.Contains(space.Without, r.Name)):
		case r.Name == domain.LearnedRule:
			learned = append(learned, r)
		case readsOutcomes(&r, versions):
			readers = append(readers, r)
		default:
			first = append(first, r)
		}
	}
	return slices.Concat(first, learned, readers)
}

func readsOutcomes(r *domain.Rule, versions []domain.PluginVersion) bool {
	if r.Name == domain.ConditionsRule {
		return replay.ReadsOutcomes(r.Config)
	}
	return slices.ContainsFunc(versions, func(v domain.PluginVersion) bool {
		return v.Digest == r.Active && slices.Contains(v.Manifest.Capabilities, "outcomes")
	})
}

// tryRule runs a rule's active version with empty state, unless that version is quarantined.
func (p *Previews) tryRule(ctx context.Context, r domain.Rule, item *domain.Item,
	earlier []domain.RuleOutcome) (domain.RuleOutcome, error) {
	if !r.SuspendedUntil.IsZero() {
		return domain.RuleOutcome{Abstain: true, Failure: domain.FailedQuarantined}, nil
	}

	judge, err := p.rules.console.Consult(ctx, r)
	if err != nil {
		return domain.RuleOutcome{}, err
	}
	defer judge.Close()
	return judge.Judge(item, &domain.StateWithOutcomes{RuleState: memstate.New(), Outcomes: earlier}).Outcomes[0], nil
}
