package webhook

import "time"

// A budget allows at most 116 messages a day. Those for ordinary and for urgent tickets together stay below the 250
// that ntfy.sh accepts, which leaves some for server problems.
const (
	floodBurst    = 20
	floodInterval = 15 * time.Minute
)

// A messageBudget is a token bucket that slows down summaries while a flood lasts. The zero value is full.
type messageBudget struct {
	spentAt time.Time
	refill  time.Duration // from spentAt until the bucket is full
}

// delay returns how long the next message must wait.
func (b *messageBudget) delay(now time.Time) time.Duration {
	return remaining(b.spentAt, b.refill-(floodBurst-1)*floodInterval, now)
}

func (b *messageBudget) spend(now time.Time) {
	b.refill = min(remaining(b.spentAt, b.refill, now)+floodInterval, floodBurst*floodInterval)
	b.spentAt = now
}
