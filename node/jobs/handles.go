package jobs

import (
	"context"
	"time"

	"ticketing/domain"
)

const handleSweepRetry = 250 * time.Millisecond

// StartHandleSweep runs [users.Client.SweepHandles] once the cluster uses format 6 and this node leads the control
// service. The returned channel is closed when the sweep is done or has to wait.
func (r *Runner) StartHandleSweep(running context.Context) <-chan struct{} {
	settled, settle := context.WithCancel(running)
	r.Go(func() {
		defer settle()
		failures := failureLog{log: r.Log, job: "handle assignment"}
		for ; running.Err() == nil; pause(running, handleSweepRetry) {
			if r.Format() >= domain.Format6 && r.LeadsControl() {
				err := r.Users.SweepHandles(running)
				if err == nil {
					return
				}
				failures.record(running, err)
			}
			settle()
		}
	})
	return settled.Done()
}
