package workers

import "time"

const (
	// minRest is the shortest pause that is worth a timer.
	minRest = 10 * time.Millisecond
	// maxCredit bounds the credit for resting too long, so that a suspended machine does not resume with a burst.
	maxCredit = 100 * time.Millisecond
)

// A Pace limits a goroutine to a duty cycle: work adds to a debt of rest, and pauses repay it.
type Pace struct {
	Share float64       // of one core; above 0 and at most 1
	owed  time.Duration // negative after a pause that was longer than necessary
}

// Worked records time spent working.
func (p *Pace) Worked(d time.Duration) { p.owed += time.Duration(float64(d) * (1 - p.Share) / p.Share) }

// Rested records time spent idle.
func (p *Pace) Rested(d time.Duration) { p.owed = max(p.owed-d, -maxCredit) }

// Due returns how long to pause now, or 0 if the debt is too small for a pause.
func (p *Pace) Due() time.Duration {
	if p.owed < minRest {
		return 0
	}
	return p.owed
}
