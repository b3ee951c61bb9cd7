package authoring

import (
	"context"
	"fmt"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/plugins/golden"
	"ticketing/plugins/host"
)

// maxPreviewFailures ends a preview early, because each failure can take as long as the rule's limits allow.
const maxPreviewFailures = 20

// A Preview holds the results of one build of a plugin.
type Preview struct {
	Built
	Golden []Case
	// Outcomes has one entry for each sample, or fewer if the rule failed too often.
	Outcomes []domain.RuleOutcome
	// FailureLog is what the rule logged on the first sample that it failed on.
	FailureLog []domain.RuleLog
}

// BuildPreview builds the plugin in dir, runs its golden tests, and evaluates samples with its config.json. Samples
// with the same author share counters and key-value state.
func BuildPreview(ctx context.Context, dir string, samples []Sample) (p Preview, err error) {
	if p.Built, err = Build(ctx, dir); err != nil {
		return p, err
	}
	module, err := ReadModule(p.Path)
	if err != nil {
		return p, err
	}
	config, err := new(Data).config(dir)
	if err != nil {
		return p, err
	}
	b, err := open(module)
	if err == nil {
		defer b.close()
		p.Golden, err = b.run(ctx)
	}
	if err == nil {
		err = p.evaluate(ctx, b, host.WithEmptyLists(config), samples)
	}
	if err != nil {
		return p, fmt.Errorf("%s: %s", p.Path, message(err))
	}
	return p, nil
}

func (p *Preview) evaluate(ctx context.Context, b *bench, config []byte, samples []Sample) error {
	j, err := b.judge(ctx, config)
	if err != nil {
		return err
	}
	defer j.Close()
	states := map[string]*golden.State{}
	failures := 0
	for i := 0; i < len(samples) && failures < maxPreviewFailures && ctx.Err() == nil; i++ {
		sample := samples[i].Item
		sample.Repeat = 0 // each sample is evaluated once
		item := ruleitem.BuildNth(&sample, i)
		state := states[item.Author.Name]
		if state == nil || item.Author.Name == "" || sample.State != nil {
			state = golden.NewState(b.manifest.Name, sample.State)
			states[item.Author.Name] = state
		}

		o := lastOutcome(j, state, item)
		p.Outcomes = append(p.Outcomes, o)
		if o.Failure != "" {
			failures++
			if failures == 1 { // the log is optional, and only Try captures it for a single item
				_, p.FailureLog, _ = b.host.Try(ctx, domain.Rule{Name: o.Rule, Active: b.digest, Config: config}, item)
			}
		}
	}
	return ctx.Err()
}

// lastOutcome evaluates an item after its earlier items. It stops at the first failure.
func lastOutcome(j domain.Judge, initial *golden.State, item *domain.Item) (o domain.RuleOutcome) {
	for next, state := range initial.Play(item) {
		o = domain.RuleOutcome{Abstain: true} // a rule that does not read the type has no outcome for an event
		if outcomes := j.Judge(next, state).Outcomes; len(outcomes) > 0 {
			o = outcomes[0]
		}
		if o.Failure != "" {
			break
		}
	}
	return o
}
