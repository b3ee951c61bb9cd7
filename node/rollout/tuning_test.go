package rollout

import (
	"context"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

func TestTuningIsThrottledAndCanBeCanceled(t *testing.T) {
	paused := make(chan struct{})
	tuner := NewTuner(NewSpaces(OpenController(t)), func(ctx context.Context, _ time.Duration) {
		paused <- struct{}{}
		<-ctx.Done()
	})
	worker := <-tuner.runs.workers
	worker.owed = time.Hour // the next run must pause after its first page
	tuner.runs.workers <- worker

	operator, query := domain.ID{1}, api.TuningQuery{Budget: 10, Days: 28}
	result := make(chan error)
	go func() {
		_, err := tuner.Tune(t.Context(), operator, "", query)
		result <- err
	}()
	select {
	case <-paused:
	case err := <-result:
		t.Fatalf("the run ended without a pause: %v", err)
	}
	for range tuningQueue {
		tuner.runs.queue <- struct{}{}
	}
	if _, err := tuner.Tune(t.Context(), domain.ID{2}, "", query); domain.KindOf(err) != domain.Limited {
		t.Errorf("with a full queue: %v", err)
	}
	tuner.CancelTuning(domain.ID{2}, "")
	if tuner.CancelTuning(operator, "chess"); tuner.spaces.rules.requests.count() != 1 {
		t.Error("a cancellation by another account, or in another space, ended the run")
	}
	tuner.CancelTuning(operator, "")
	if err := <-result; domain.KindOf(err) != domain.Conflict || len(tuner.runs.workers) != 1 {
		t.Errorf("the canceled run returned %v, and left %d idle workers", err, len(tuner.runs.workers))
	}
}
