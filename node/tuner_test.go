package node

import (
	"context"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/node/tuner"
	"ticketing/node/workers"
)

func TestTuningIsThrottledAndCanBeCanceled(t *testing.T) {
	t.Parallel()
	n, err := Open(t.Context(), smallConfig(1), quietOptions(t, vfs.NewMem()))
	if err != nil {
		t.Fatal(err)
	}
	defer closeNode(t, n)
	paused, now := make(chan context.Context), time.Now()
	pool := workers.NewPool(workers.Clock{Now: func() time.Time { return now },
		Pause: func(ctx context.Context, _ time.Duration) {
			paused <- ctx
			<-ctx.Done()
		}}, tuner.Limits())
	work := func(*workers.Throttle) error {
		now = now.Add(time.Hour) // the next run must pause after its first page
		return nil
	}
	if err := pool.Run(t.Context(), work); err != nil {
		t.Fatal(err)
	}

	runs, operator, query := n.newTuner(pool), domain.ID{1}, api.TuningQuery{Budget: 10, Days: 28}
	result := make(chan error)
	go func() { result <- second(runs.Tune(t.Context(), operator, "", query)) }()
	var running context.Context
	select {
	case running = <-paused:
	case err := <-result:
		t.Fatalf("the run ended without a pause: %v", err)
	}
	for range tuner.Limits().Queue {
		pool.Admit()
	}
	if _, err := runs.Tune(t.Context(), domain.ID{2}, "", query); domain.KindOf(err) != domain.Limited {
		t.Errorf("with a full queue: %v", err)
	}
	runs.CancelTuning(domain.ID{2}, "")
	if runs.CancelTuning(operator, "chess"); running.Err() != nil {
		t.Error("a cancellation by another account, or in another space, ended the run")
	}
	runs.CancelTuning(operator, "")
	if err := <-result; domain.KindOf(err) != domain.Conflict {
		t.Errorf("the canceled run returned %v", err)
	}
	if err := pool.Run(t.Context(), work); err != nil {
		t.Errorf("the canceled run kept its worker: %v", err)
	}
}
