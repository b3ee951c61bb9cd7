package rollout

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
)

// An operator who runs expensive trials without a pause gets a burst, and then half of one core.
func TestTrialsStayWithinTheirShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, start, worked := newTrialLimiter(), time.Now(), time.Duration(0)
		for time.Since(start) < time.Hour {
			err := l.run(t.Context(), func() error {
				time.Sleep(time.Second) // virtual time
				worked += time.Second
				return nil
			})
			if err != nil || worked <= trialBurst && time.Since(start) != worked {
				t.Fatalf("%v of work took %v: %v", worked, time.Since(start), err)
			}
		}
		if worked < 30*time.Minute || worked > 30*time.Minute+trialBurst {
			t.Errorf("trials ran for %v of one hour", worked)
		}
	})
}

func TestTrialsRunOneAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, release, done := newTrialLimiter(), make(chan struct{}), make(chan error)
		ctx, cancel := context.WithCancel(t.Context())
		var started atomic.Int32
		trial := func() error {
			started.Add(1)
			<-release
			return nil
		}
		for range trialQueue {
			go func() { done <- l.run(ctx, trial) }()
		}
		synctest.Wait()
		if err := l.run(ctx, trial); domain.KindOf(err) != domain.Limited || started.Load() != 1 {
			t.Errorf("with a full queue: %v, and %d trials have started", err, started.Load())
		}
		cancel()
		for range trialQueue - 1 {
			if err := <-done; domain.KindOf(err) != domain.Limited {
				t.Errorf("a trial that gave up waiting: %v", err)
			}
		}
		close(release)
		if err := errors.Join(<-done, l.run(t.Context(), trial)); err != nil {
			t.Error(err)
		}
	})
}
