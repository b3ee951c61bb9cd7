package rollout

import (
	"context"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/workers"
)

func TestPreviewsAreSupersededAndBounded(t *testing.T) {
	paused, now := make(chan struct{}), time.Now()
	pool := workers.NewPool(workers.Clock{Now: func() time.Time { return now },
		Pause: func(ctx context.Context, _ time.Duration) {
			paused <- struct{}{}
			<-ctx.Done()
		}}, workers.Limits{Workers: 1, Share: 0.5})
	p := NewPreviews(OpenController(t), pool, new(workers.Requests))
	work := func(*workers.Throttle) error {
		now = now.Add(time.Hour) // the next preview must pause before it does anything
		return nil
	}
	if err := pool.Run(t.Context(), work); err != nil {
		t.Fatal(err)
	}

	request := domain.PreviewRequest{Key: "editor", Config: []byte(`{"any":[{"links":1}]}`)}
	first := make(chan error)
	go func() {
		_, err := p.PreviewRules(t.Context(), request)
		first <- err
	}()
	<-paused
	if _, err := p.PreviewRules(t.Context(), domain.PreviewRequest{}); domain.KindOf(err) != domain.Limited {
		t.Errorf("with a full queue: %v", err)
	}
	_, release := p.requests.Supersede(t.Context(), workers.Key("preview", request.Key))
	defer release()
	if err := <-first; domain.KindOf(err) != domain.Conflict {
		t.Errorf("the superseded preview returned %v", err)
	}
	if err := pool.Run(t.Context(), work); err != nil {
		t.Errorf("the superseded preview kept its worker: %v", err)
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
	clock := workers.Clock{Now: func() time.Time { return now }, Pause: func(context.Context, time.Duration) {}}
	p := NewPreviews(c, workers.NewPool(clock, workers.Interactive()), new(workers.Requests))
	p.editor = slowEditor{p.editor, func() { now = now.Add(2 * previewTimeout) }}
	got, err := p.PreviewRules(t.Context(), domain.PreviewRequest{Config: []byte(`{"any":[{"links":1}]}`)})
	if err != nil || got.Truncated {
		t.Errorf("%+v, %v", got, err)
	}
}
