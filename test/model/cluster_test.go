//go:build chaos

package model

import (
	"fmt"
	"os"
	"strconv"
	"testing"

	"ticketing/test/cluster"
)

// playOnCluster runs a sequence on three processes. After some of the writes, it kills a node before the events have
// been delivered, and starts it again a few steps later.
func (w *world) playOnCluster(seeds []uint64) {
	c := cluster.Start(w.t, cluster.Options{Config: fmt.Sprintf(
		"smtp: {url: 'smtp://%s', from: noreply@example.org}\n", w.smtp.Addr)})
	w.url, w.cluster = c.Nodes()[0].URL, true
	w.populate()
	var down *cluster.Node
	for _, seed := range seeds {
		w.step(seed, func(s *step) {
			switch {
			case !s.oneIn(6):
			case down != nil:
				down.Start()
				down.WaitReady()
				c.WaitSettled()
				down = nil
			default:
				down = c.Nodes()[s.next()%3]
				w.log = append(w.log, "            node "+down.Name+" is killed")
				down.Kill()
				w.url = c.Live()[0].URL
				for _, p := range filter(w.people, (*person).active) {
					w.checkStanding(p) // this may be another gateway
				}
			}
		})
	}
	w.checkEverything(*sample)
}

// TestChaosSequences runs CHAOS_ROUNDS sequences. They are not shortened, because timing decides what a kill interrupts.
func TestChaosSequences(t *testing.T) {
	count, _ := strconv.ParseUint(os.Getenv("CHAOS_ROUNDS"), 10, 64) // unset runs one
	for n := range max(count, 1) {
		var seeds []uint64
		for i := range uint64(80) {
			seeds = append(seeds, mix(n<<32+i)>>40)
		}
		if f := attempt(t, func(w *world) { w.playOnCluster(seeds) }); f != nil {
			t.Errorf("Sequence %d: %v", n, f)
		}
	}
}
