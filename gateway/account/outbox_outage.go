package account

import (
	"time"

	"ticketing/domain"
)

// During an outage, the mail server accepts no email: it is down, or refuses the login, the sender or the volume. A
// failure then says nothing about the email, so it does not use up a retry. Each new email still gets its first
// attempt, because the cause may be a single message. Of the others, only one is tried at a time. They stay due, so the
// first poll after the outage sends them.

// maxOutageDelay is the longest time between two retries during an outage.
const maxOutageDelay = time.Hour

// outage reports whether the email check fails, and since when.
func (o *Outbox) outage() (since time.Time, failing bool) {
	check := o.health.EmailHealth()
	return check.At, check.State == domain.HealthFailing
}

// withoutHeldRetries returns the due emails that need not wait for the end of an outage.
func (o *Outbox) withoutHeldRetries(due []domain.Mail) []domain.Mail {
	if len(due) == 0 {
		return nil
	}
	since, failing := o.outage()
	if !failing {
		return due
	}

	var ready []domain.Mail
	var longestDue *domain.Mail
	for i := range due {
		switch m := &due[i]; {
		case m.Tries == 0 || o.isAbandoned(m):
			ready = append(ready, *m)
		case longestDue == nil || m.Next.Before(longestDue.Next):
			longestDue = m
		}
	}

	if longestDue != nil && o.isOutageRetryDue(since) {
		ready = append(ready, *longestDue)
	}
	return ready
}

// isOutageRetryDue waits as long after a failure as the outage had lasted before it, which doubles the delay.
func (o *Outbox) isOutageRetryDue(since time.Time) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.held == 0 && o.now().Sub(o.failedAt).Abs() >= min(o.failedAt.Sub(since), maxOutageDelay)
}
