package rollout

import (
	"math/rand/v2"
	"testing"
	"time"
)

// A run has its share of a core and no more, however small that is, and however badly it sleeps; it has not saved up what it slept too long.
func TestPace(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, share := range []float64{0.01, 0.05, 0.25, 0.9, 1} {
		p := pace{share: share}
		var work, rest time.Duration
		for work < 20*time.Second {
			d := time.Duration(r.Int64N(int64(20 * time.Millisecond)))
			work += d
			for p.worked(d); p.owed >= minRest; {
				d := min(p.owed, sayEvery) + time.Duration(r.Int64N(int64(2*time.Millisecond)))
				rest += d
				p.rested(d)
			}
		}
		if got := float64(work) / float64(work+rest); got < share*0.995 || got > share*1.005 {
			t.Errorf("of a share of %v it took %.4f", share, got)
		}
		if p.rested(time.Hour); p.owed != -maxCredit {
			t.Errorf("after an hour's sleep it owes %v", p.owed)
		}
	}
}
