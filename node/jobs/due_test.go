package jobs

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestJobsAreDueUntilTheyRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewRunner(&Runner{Log: slog.New(slog.DiscardHandler), Go: func(f func()) { go f() }})
		signal, finish := make(chan struct{}, 1), make(chan bool)
		step := func(ctx context.Context) (more bool, _ error) {
			select {
			case more = <-finish:
			case <-ctx.Done():
			}
			return more, nil
		}
		poll := func(ctx context.Context) (bool, error) {
			<-ctx.Done()
			return false, nil
		}
		want := func(when string, names ...string) {
			t.Helper()
			synctest.Wait()
			if got := r.Due(); !slices.Equal(got, names) {
				t.Errorf("%s, these jobs are due: %q, want %q", when, got, names)
			}
		}

		r.Start(t.Context(), Job{Name: "hourly", Every: time.Hour, Wake: signal, Step: step},
			Job{Name: "feed", Continuous: true, Step: poll})
		want("at the start", "hourly")
		finish <- true
		want("with more work", "hourly")
		finish <- false
		want("after the work")

		wake(signal)
		want("after a signal", "hourly")
		finish <- false
		want("after its work")

		time.Sleep(time.Hour)
		want("after an hour", "hourly")
	})
}
