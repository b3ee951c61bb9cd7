package rollout

import (
	"context"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/node/replay"
	"ticketing/node/workers"
	"ticketing/plugins/backtest"
)

// previewTimeout is the time after which a preview returns what it has evaluated so far.
const previewTimeout = 5 * time.Second

// Previews evaluates draft configs of the conditions plugin on recent content, on the node that received the request.
type Previews struct {
	rules    *Controller
	editor   domain.RuleEditor
	pool     *workers.Pool
	requests *workers.Requests
}

var _ domain.RulePreviewService = (*Previews)(nil)

// NewPreviews returns a node's preview service.
func NewPreviews(c *Controller, pool *workers.Pool, requests *workers.Requests) *Previews {
	return &Previews{rules: c, editor: NewEditor(NewSpaces(c)), pool: pool, requests: requests}
}

// PreviewRules implements domain.RulePreviewService.
func (p *Previews) PreviewRules(ctx context.Context, r domain.PreviewRequest) (domain.RulePreview, error) {
	ctx, release := p.requests.Supersede(ctx, workers.Key("preview", r.Key))
	defer release()
	var result domain.RulePreview
	err := p.pool.Run(ctx, func(t *workers.Throttle) (err error) {
		result, err = p.run(ctx, &r, t)
		return err
	})
	switch {
	case err == nil:
	case workers.Canceled(ctx):
		err = domain.Errorf(domain.Conflict, "A newer preview replaced this one.")
	case ctx.Err() != nil:
		err = domain.Errorf(domain.Unavailable, "The backtest timed out. Try again.")
	}
	return result, domain.Wrap("rollout.PreviewRules", err)
}

func (p *Previews) run(ctx context.Context, r *domain.PreviewRequest,
	t *workers.Throttle) (none domain.RulePreview, _ error) {
	if err := t.Wait(ctx); err != nil {
		return none, err
	}
	rule, err := p.editor.DraftConditions(ctx, r.Space, r.Config)
	if err != nil {
		return none, err
	}
	judge, err := p.rules.console.Consult(ctx, rule)
	if err != nil {
		return none, err
	}
	defer judge.Close()
	run := previewRun{
		Throttle:   t,
		rules:      p.rules,
		preview:    backtest.NewPreview(judge),
		fillHandle: p.rules.accounts.HandleFiller(ctx, r.Config),
		authors:    recentNames{seen: map[string]bool{}},
		filter: moderation.RecentFilter{
			Space:    r.Space,
			Rule:     conditions.Plugin,
			Outcomes: replay.ReadsOutcomes(r.Config),
		},
	}
	run.preview.Fields = decodeConditions(rule.Name, rule.Config).DeclaredFields()
	tests, err := run.tests(ctx, r.Tests)
	if err == nil && !r.TestsOnly {
		err = run.scan(ctx)
	}
	result := run.preview.Result()
	result.Tests = tests
	result.Truncated = run.truncated
	if err == nil && !r.TestsOnly && r.Space == domain.FirstSpace && stopsNames(&rule) {
		result.Names, err = run.names(ctx, rule)
	}
	return result, err
}

// A previewRun feeds stored content to one preview.
type previewRun struct {
	*workers.Throttle
	rules      *Controller
	preview    *backtest.Preview
	filter     moderation.RecentFilter
	truncated  bool
	fillHandle func(*domain.Item)
	authors    recentNames
}

func (r *previewRun) tests(ctx context.Context, tests []domain.PreviewTest) ([]*domain.PreviewSample, error) {
	results := make([]*domain.PreviewSample, len(tests))
	for i, test := range tests {
		if test.Item != nil {
			results[i] = r.preview.Test(&domain.Decision{}, &backtest.Case{Item: test.Item, Rules: test.Outcomes})
		} else if c, err := r.rules.moderation.RecentCase(ctx, r.filter, test.Decision); err != nil {
			return nil, err
		} else if c != nil {
			results[i] = r.preview.Test(&c.Was, r.convert(c))
		}
		if err := r.Wait(ctx); err != nil {
			return nil, err
		}
	}
	return results, nil
}

func (r *previewRun) scan(ctx context.Context) error {
	r.Account() // loading the draft may have compiled its plugin, which must not use up the scan's time
	deadline := r.Time().Add(previewTimeout)
	for c, err := range r.rules.recentContent(ctx, r.filter) {
		if c != nil {
			r.authors.add(&c.Evidence.Item)
		}
		if err != nil || (c != nil && r.preview.Add(&c.Was, r.convert(c)) == domain.PreviewDecisions) {
			return err
		}
		if err := r.Wait(ctx); err != nil {
			return err
		}
		if r.truncated = r.Time().After(deadline); r.truncated {
			break
		}
	}
	return nil
}

// convert keeps only the outcomes that the draft could have read. It drops the outcome of the config that the draft
// replaces, and for the server's rules also those of a space's rules, which run later.
func (r *previewRun) convert(c *moderation.Case) *backtest.Case {
	own := conditions.Plugin
	if r.filter.Space != domain.FirstSpace {
		own = domain.SpaceRuleName(r.filter.Space, own)
	}
	earlier := slices.DeleteFunc(c.Was.Rules, func(o domain.RuleOutcome) bool {
		return o.Rule == own || (r.filter.Space == domain.FirstSpace && conditions.PluginOf(&o) != o.Rule)
	})
	r.fillHandle(&c.Evidence.Item)
	return &backtest.Case{Item: &c.Evidence.Item, Rules: earlier, Status: c.Status, Human: c.Reviewed()}
}
