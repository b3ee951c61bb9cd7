package system

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
)

// The node closes the store once Stop succeeds, so the actor must have left its handler by then.
func TestStopWaitsForABusyActor(t *testing.T) {
	for busy, wantStopped := range map[time.Duration]bool{0: true, 30 * time.Second: true, time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			s := New(slog.New(slog.DiscardHandler))
			defer s.Stop()

			finished := make(chan struct{}, 1)
			ref, err := s.spawn("busy", func(c actor.Context) {
				if c.Message() == "work" {
					<-time.After(busy)
					finished <- struct{}{}
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			ref.Send("work")
			synctest.Wait()

			err = ref.stop()
			if stopped := len(finished) == 1; stopped != wantStopped || stopped != (err == nil) {
				t.Errorf("busy for %v: the handler has returned: %v; error: %v", busy, stopped, err)
			}
			<-finished
		})
	}
}
