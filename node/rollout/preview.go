package rollout

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/conditions"
	"ticketing/plugins/backtest"
)

const (
	// Each preview worker uses at most previewShare of one core, and there is one worker for every coresPerPreview.
	previewShare    = 0.5
	coresPerPreview = 4
	previewQueue    = 16              // requests that may wait for a worker
	previewTimeout  = 5 * time.Second // after this, a preview returns what it has evaluated so far
)

// Previews evaluates draft configs of the conditions plugin on recent content, on the node that received the request.
type Previews struct {
	rules   *Controller
	editor  domain.RuleEditor
	pause   func(context.Context, time.Duration)
	queue   chan struct{} // one element per running or waiting request
	workers chan *pace    // the idle workers; each keeps its CPU debt between requests
}

var _ domain.RulePreviewService = (*Previews)(nil)

// NewPreviews returns a node's preview service. A preview calls pause to stay within its share of the CPU.
func NewPreviews(c *Controller, pause func(context.Context, time.Duration)) *Previews {
	n := max(1, runtime.GOMAXPROCS(0)/coresPerPreview)
	p := &Previews{rules: c, editor: NewEditor(NewSpaces(c)), pause: pause, queue: make(chan struct{}, n+previewQueue),
		workers: make(chan *pace, n)}
	for range n {
		p.workers <- &pace{share: previewShare}
	}
	return p
}

// PreviewRules implements domain.RulePreviewService.
func (p *Previews) PreviewRules(ctx context.Context, r domain.PreviewRequest) (domain.RulePreview, error) {
	ctx, release := p.rules.requests.supersede(ctx, requestKey("preview", r.Key))
	defer release()
	result, err := p.schedule(ctx, &r)
	switch {
	case err == nil:
	case errors.Is(context.Cause(ctx), errCanceled):
		err = domain.Errorf(domain.Conflict, "A newer preview replaced this one.")
	case ctx.Err() != nil:
		err = domain.Errorf(domain.Unavailable, "The preview timed out. Try again.")
	}
	return result, domain.Wrap("rollout.PreviewRules", err)
}

// schedule waits for a worker and runs the preview.
func (p *Previews) schedule(ctx context.Context, r *domain.PreviewRequest) (result domain.RulePreview, _ error) {
	err := p.withWorker(ctx, func(t *throttle) (err error) {
		result, err = p.run(ctx, r, t)
		return err
	})
	return result, err
}

// withWorker waits for a worker and runs a job on it. It is Limited if too many jobs are waiting.
func (p *Previews) withWorker(ctx context.Context, job func(*throttle) error) error {
	select {
	case p.queue <- struct{}{}:
		defer func() { <-p.queue }()
	default:
		return &domain.Error{Kind: domain.Limited, RetryAfter: time.Second,
			Msg: "Too many previews are running. Try again in a moment."}
	}
	select {
	case worker := <-p.workers:
		defer func() { p.workers <- worker }()
		t := throttle{pace: worker, previews: p, since: p.rules.now()}
		defer t.account()
		return job(&t)
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (p *Previews) run(ctx context.Context, r *domain.PreviewRequest, t *throttle) (none domain.RulePreview, _ error) {
	if err := t.wait(ctx); err != nil {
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
	run := previewRun{throttle: t, preview: backtest.NewPreview(judge), evidence: p.rules.moderation,
		fillHandle: p.rules.handleFiller(ctx, r.Config), authors: recentNames{seen: map[string]bool{}},
		filter: moderation.RecentFilter{Space: r.Space, Rule: conditions.Plugin, Outcomes: readsOutcomes(r.Config)}}
	tests, err := run.tests(ctx, r.Tests)
	if err == nil && !r.TestsOnly {
		err = run.scan(ctx)
	}
	result := run.preview.Result()
	result.Tests, result.Truncated = tests, run.truncated
	if err == nil && !r.TestsOnly && r.Space == domain.FirstSpace && stopsNames(&rule) {
		result.Names, err = run.names(ctx, rule)
	}
	return result, err
}

// readsOutcomes reports whether a config has a condition on the labels or scores of other rules.
func readsOutcomes(config []byte) bool {
	c, err := conditions.Decode(config)
	return err == nil &&
		(c.Uses(conditions.FieldLabels) || c.Uses(conditions.FieldScore) || c.Uses(conditions.FieldLabelScore))
}

// A previewRun feeds stored content to one preview.
type previewRun struct {
	*throttle
	preview    *backtest.Preview
	evidence   moderation.Client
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
		} else if c, err := r.evidence.RecentCase(ctx, r.filter, test.Decision); err != nil {
			return nil, err
		} else if c != nil {
			results[i] = r.preview.Test(&c.Was, r.convert(c))
		}
		if err := r.wait(ctx); err != nil {
			return nil, err
		}
	}
	return results, nil
}

func (r *previewRun) scan(ctx context.Context) error {
	r.account() // loading the draft may have compiled its plugin, which must not use up the scan's time
	deadline := r.since.Add(previewTimeout)
	for c, err := range r.evidence.RecentCases(ctx, r.filter) {
		if c != nil {
			r.authors.add(&c.Evidence.Item)
		}
		if err != nil || c != nil && r.preview.Add(&c.Was, r.convert(c)) == domain.PreviewDecisions {
			return err
		}
		if err := r.wait(ctx); err != nil {
			return err
		}
		if r.truncated = r.since.After(deadline); r.truncated {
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
		return o.Rule == own || r.filter.Space == domain.FirstSpace && conditions.PluginOf(&o) != o.Rule
	})
	r.fillHandle(&c.Evidence.Item)
	return &backtest.Case{Item: &c.Evidence.Item, Rules: earlier, Status: c.Status, Human: c.Human}
}

// throttle keeps one preview within its worker's share of the CPU.
type throttle struct {
	pace     *pace
	previews *Previews
	since    time.Time // the time since then has not been accounted for
}

func (t *throttle) lap() time.Duration {
	last := t.since
	t.since = t.previews.rules.now()
	return t.since.Sub(last)
}

func (t *throttle) account() { t.pace.worked(t.lap()) }

// wait pauses if the worker has exceeded its share, and returns the context's error.
func (t *throttle) wait(ctx context.Context) error {
	if t.account(); t.pace.owed >= minRest {
		t.previews.pause(ctx, min(t.pace.owed, time.Second))
		t.pace.rested(t.lap())
		t.pace.owed = min(t.pace.owed, 0) // time spent waiting for a shard must not stall later previews
	}
	runtime.Gosched() // a request that waits for this core goes first
	return ctx.Err()
}
