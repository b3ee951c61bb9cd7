package node

import (
	"context"
	"strconv"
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

func TestTruncatedTuningCallsNoRuleIneffective(t *testing.T) {
	t.Parallel()
	n, err := Open(t.Context(), smallConfig(1), quietOptions(t, vfs.NewMem()))
	if err != nil {
		t.Fatal(err)
	}
	defer closeNode(t, n)
	texts := make([]domain.JudgeText, 300)
	for i := range texts {
		id := strconv.Itoa(i)
		texts[i] = domain.JudgeText{Rev: 1, Keep: true, Text: domain.OutsideText{Key: id, Writer: id, Text: "A fine day."}}
	}
	if _, err := n.moderation.Judge(t.Context(), domain.Meta{At: time.Now()}, texts); err != nil {
		t.Fatal(err)
	}
	for _, step := range []time.Duration{0, 150 * time.Millisecond} { // the second run times out after 200 items
		now := time.Now().Add(time.Second)
		clock := workers.Clock{Pause: func(context.Context, time.Duration) {}, Now: func() time.Time {
			now = now.Add(step)
			return now
		}}
		unthrottled := workers.NewPool(clock, workers.Limits{Workers: 1, Share: 1, Queue: 1})
		got, err := n.newTuner(unthrottled).Tune(t.Context(), domain.ID{1}, "", api.TuningQuery{Budget: 10, Days: 28})
		if items := got.Earlier.Items + got.Later.Items; err != nil || items < 100 || got.Truncated != (step > 0) ||
			got.Truncated != (len(got.Ineffective) == 0) {
			t.Errorf("with steps of %v: %+v, %v", step, got, err)
		}
	}
}
