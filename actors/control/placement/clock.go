package placement

import (
	"slices"
	"time"
)

// ClockTolerance is the clock skew at which operators are warned. Most of it allows for the delay of reports.
const ClockTolerance = 2 * time.Second

// ClockLimit is the clock skew at which a node gives up leadership and is not ready. At 30 seconds, other nodes would
// reject the tokens that it issues. At 10 minutes, a leader would treat a retried request as too old to deduplicate.
const ClockLimit = 10 * time.Second

// Clocks returns how far each live node's clock is ahead of the median, which a single outlier cannot distort. It
// returns nil if fewer than two nodes have reported a time.
func Clocks(heard map[string]ReceivedReport) map[string]time.Duration {
	ahead := map[string]time.Duration{}
	var all []time.Duration
	for node, h := range heard {
		if h.Alive && !h.Report.Clock.IsZero() {
			ahead[node] = h.Report.Clock.Sub(h.At)
			all = append(all, ahead[node])
		}
	}

	if len(all) < 2 {
		return nil
	}

	slices.Sort(all)
	usual := all[(len(all)-1)/2]
	for node := range ahead {
		ahead[node] = (ahead[node] - usual).Round(time.Millisecond)
	}
	return ahead
}
