package workers

import (
	"math/rand/v2"
	"testing"
	"time"
)

// The duty cycle holds for any share, even with imprecise timers. Oversleeping earns only a bounded credit.
func TestPace(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, share := range []float64{0.01, 0.05, 0.25, 0.9, 1} {
		p := Pace{Share: share}
		var work, rest time.Duration
		for work < 20*time.Second {
			d := time.Duration(r.Int64N(int64(20 * time.Millisecond)))
			work += d
			for p.Worked(d); p.Due() > 0; {
				d := min(p.Due(), time.Second) + time.Duration(r.Int64N(int64(2*time.Millisecond)))
				rest += d
				p.Rested(d)
			}
		}
		if got := float64(work) / float64(work+rest); got < share*0.995 || got > share*1.005 {
			t.Errorf("of a share of %v it took %.4f", share, got)
		}
		if p.Rested(time.Hour); p.owed != -maxCredit {
			t.Errorf("after an hour's sleep it owes %v", p.owed)
		}
	}
}
