package authoring

import (
	"context"
	"fmt"

	"ticketing/domain"
	"ticketing/plugins/golden"
	"ticketing/plugins/memstate"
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
		err = p.evaluate(ctx, b, config, samples)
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
	states := map[string]*memstate.State{}
	failures := 0
	for i := 0; i < len(samples) && failures < maxPreviewFailures && ctx.Err() == nil; i++ {
		item := golden.Item(&samples[i].Item, i)
		state := states[item.Author.Name]
		if state == nil || item.Author.Name == "" {
			state = memstate.New()
			states[item.Author.Name] = state
		}
		o := domain.RuleOutcome{Abstain: true} // a rule that does not read the type has no outcome for an event
		if outcomes := j.Judge(item, state).Outcomes; len(outcomes) > 0 {
			o = outcomes[0]
		}
		state.Settle()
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
