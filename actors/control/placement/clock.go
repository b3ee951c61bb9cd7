package placement

import (
	"slices"
	"time"
)

// ClockTolerance is how far a node's clock may be from the others' before operators hear of it. Reports may be on their way for most of it.
const ClockTolerance = 2 * time.Second

// ClockLimit is how far a node's clock may be from the others' before the node leads nothing and is not ready. From
// 30 s on other nodes refuse the tokens that it gives out; from 10 minutes on a leader takes a request that is sent
// again for one that it has forgotten.
const ClockLimit = 10 * time.Second

// Clocks says how far the clock of each node that is alive is ahead of what most say: of the median, as one clock alone cannot move that.
func Clocks(heard map[string]Heard) map[string]time.Duration {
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
