package spam

import (
	"context"
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// singleModule is a [host.Source] with one module.
type singleModule []byte

// Module implements [host.Source].
func (s singleModule) Module(context.Context, domain.Digest) ([]byte, error) { return s, nil }

// Run evaluates items with a module that was derived from the built-in rule. The module is compiled in this process.
func Run(ctx context.Context, module, config []byte, items []*domain.Item) ([]domain.RuleOutcome, error) {
	h := host.New(singleModule(module), host.Options{})
	defer h.Close()
	return runOn(ctx, h, domain.Rule{Name: Rule, Active: domain.DigestOf(module), Config: config}, items)
}

// runOn evaluates each item without stored state, so that the flood limit has no effect.
func runOn(ctx context.Context, engine domain.RuleEngine, rule domain.Rule,
	items []*domain.Item) ([]domain.RuleOutcome, error) {
	rule.Limits.WallMicros = uint32(time.Second.Microseconds()) // a busy machine must not change the result
	judge, err := engine.Open(ctx, domain.RuleSet{Generation: 1, Rules: []domain.Rule{rule}})
	if err != nil {
		return nil, err
	}
	defer judge.Close()
	all := make([]domain.RuleOutcome, len(items))
	for i, item := range items {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		if all[i] = judge.Judge(item, nil).Outcomes[0]; all[i].Failure != "" {
			return nil, fmt.Errorf("the rule failed on an example: %s", all[i].Failure)
		}
	}
	return all, nil
}

// Rule is the name of the rule that this package trains.
const Rule = "spam"
