package migrate

import "context"

// StartHandleSweep gives a handle to each account that has none, once this node leads the control service. The returned
// channel is closed when the sweep is done or has to wait.
func (j *Jobs) StartHandleSweep(running context.Context) <-chan struct{} {
	return j.start(running, "handle assignment", func(ctx context.Context) (more bool, err error) {
		if !j.LeadsControl() {
			return false, errWaiting
		}
		return false, j.Users.SweepHandles(ctx)
	})
}
