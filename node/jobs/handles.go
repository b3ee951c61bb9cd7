package node

import (
	"context"
	"time"

	"ticketing/domain"
)

const (
	handleSweepRetry    = 250 * time.Millisecond
	handleSweepPatience = 2 * time.Second // how long a starting node waits for the sweep before it serves
)

// startHandleSweep runs [users.Client.SweepHandles] once the cluster uses format 6 and this node leads the control
// service. The returned channel is closed when the sweep is done or has to wait.
func (n *Node) startHandleSweep(running context.Context) <-chan struct{} {
	settled, settle := context.WithCancel(running)
	n.running.Go(func() {
		defer settle()
		for logged := ""; running.Err() == nil; n.pause(running, handleSweepRetry) {
			if n.Format() >= domain.Format6 && n.leadsControl() {
				err := n.users.SweepHandles(running)
				if err == nil {
					return
				}
				if domain.KindOf(err) != domain.Unavailable && running.Err() == nil && err.Error() != logged {
					logged = err.Error()
					n.log.Warn("failed to assign handles; retrying", "error", err)
				}
			}
			settle()
		}
	})
	return settled.Done()
}
