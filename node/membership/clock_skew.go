package node

import (
	"context"
	"log/slog"
	"time"

	"ticketing/actors/control/placement"
)

// wrongClocks tells the log once whose clocks are wrong, by node.
type wrongClocks map[string]wrongClock

type wrongClock struct {
	since time.Time
	told  bool
}

// look takes how far clocks are ahead. A report that was late looks like a clock that is behind, until the next one.
func (w wrongClocks) look(log *slog.Logger, clocks map[string]time.Duration, now time.Time) {
	for node, ahead := range clocks {
		switch was, known := w[node]; {
		case ahead.Abs() < placement.ClockTolerance:
			if delete(w, node); was.told {
				log.Info("a node's clock is right again", "node", node)
			}
		case !known:
			w[node] = wrongClock{since: now}
		case !was.told && now.Sub(was.since) > aliveFor:
			w[node] = wrongClock{told: true}
			log.Warn("a node's clock is wrong: set it right", "node", node, "ahead", ahead.String())
		}
	}
}

// watchDisk tells the log when the disk hangs, and when it answers again, until running ends.
func (n *Node) watchDisk(running context.Context) {
	for hung := false; running.Err() == nil; n.pause(running, time.Second) {
		why := n.store.Hanging()
		if why != "" && !hung {
			n.log.Warn("the disk hangs: if it goes on, the node ends", "error", why, "after", n.cfg.DiskTimeout.String())
		} else if why == "" && hung {
			n.log.Info("the disk answers again")
		}
		hung = why != ""
	}
}
