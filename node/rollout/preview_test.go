package rollout

import (
	"context"
	"testing"
	"time"

	"ticketing/domain"
)

func TestPreviewsAreSupersededAndBounded(t *testing.T) {
	paused := make(chan struct{})
	p := NewPreviews(OpenController(t), func(ctx context.Context, _ time.Duration) {
		paused <- struct{}{}
		<-ctx.Done()
	})
	for range cap(p.workers) - 1 {
		<-p.workers
	}
	worker := <-p.workers
	worker.owed = time.Hour // the next preview must pause before it does anything
	p.workers <- worker

	request := domain.PreviewRequest{Key: "editor", Config: []byte(`{"any":[{"links":1}]}`)}
	first := make(chan error)
	go func() {
		_, err := p.PreviewRules(t.Context(), request)
		first <- err
	}()
	<-paused
	for len(p.queue) < cap(p.queue) {
		p.queue <- struct{}{}
	}
	if _, err := p.PreviewRules(t.Context(), domain.PreviewRequest{}); domain.KindOf(err) != domain.Limited {
		t.Errorf("with a full queue: %v", err)
	}
	_, release := p.rules.requests.supersede(t.Context(), requestKey("preview", request.Key))
	if err := <-first; domain.KindOf(err) != domain.Conflict {
		t.Errorf("the superseded preview returned %v", err)
	}
	if release(); p.rules.requests.count() != 0 || len(p.workers) != 1 {
		t.Errorf("%d keys and %d idle workers remain", p.rules.requests.count(), len(p.workers))
	}
}

// slowEditor calls delay before it returns a draft.
type slowEditor struct {
	domain.RuleEditor
	delay func()
}

func (e slowEditor) DraftConditions(ctx context.Context, space string, config []byte) (domain.Rule, error) {
	e.delay()
	return e.RuleEditor.DraftConditions(ctx, space, config)
}

func TestSlowLoadingDoesNotTruncateThePreview(t *testing.T) {
	c, now := OpenController(t), time.Now()
	p := NewPreviews(c, func(context.Context, time.Duration) {})
	p.rules = &Controller{moderation: c.moderation, console: c.console, now: func() time.Time { return now }}
	p.editor = slowEditor{p.editor, func() { now = now.Add(2 * previewTimeout) }}
	got, err := p.PreviewRules(t.Context(), domain.PreviewRequest{Config: []byte(`{"any":[{"links":1}]}`)})
	if err != nil || got.Truncated {
		t.Errorf("%+v, %v", got, err)
	}
}

func (c *cancelable) count() (n int) {
	for range c.running.Range {
		n++
	}
	return n
}
