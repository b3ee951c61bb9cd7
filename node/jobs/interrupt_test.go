package jobs

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
)

func TestInterruptRunsBetweenTwoSteps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got []string
		r := NewRunner(&Runner{Log: slog.New(slog.DiscardHandler), Go: func(f func()) { go f() }})
		ctx, stop := context.WithCancel(t.Context())
		r.Start(ctx, Job{Name: "long", Step: func(ctx context.Context) (bool, error) {
			got = append(got, "start")
			<-ctx.Done()
			got = append(got, "end")
			return false, ctx.Err()
		}})

		synctest.Wait()
		r.Interrupt(func() { got = append(got, "change") })
		synctest.Wait()
		stop()
		synctest.Wait()

		if want := []string{"start", "end", "change", "start", "end"}; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}
