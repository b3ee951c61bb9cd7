package membership

import (
	"log/slog"
	"time"

	"ticketing/actors/control/placement"
)

// ClockMonitor logs once when a node's clock is skewed, and again when it is corrected.
type ClockMonitor map[string]wrongClock

type wrongClock struct {
	since time.Time
	told  bool
}

// Check takes each node's clock offset. It warns only about skew that lasts longer than aliveFor, because a delayed
// report looks like a slow clock until the next report arrives.
func (w ClockMonitor) Check(log *slog.Logger, clocks map[string]time.Duration, now time.Time) {
	for node, ahead := range clocks {
		switch was, known := w[node]; {
		case ahead.Abs() < placement.ClockTolerance:
			delete(w, node)
			if was.told {
				log.Info("node clock is back in sync", "node", node)
			}
		case !known:
			w[node] = wrongClock{since: now}
		case !was.told && now.Sub(was.since) > aliveFor:
			w[node] = wrongClock{told: true}
			log.Warn("node clock is out of sync; synchronize it", "node", node, "ahead", ahead.String())
		}
	}
}
