package health

import (
	"context"
	"errors"
	"net"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/delivery/mail"
)

const (
	// probeInterval is how often the leader connects to the SMTP server, so that a quiet site notices an outage before
	// it needs to send.
	probeInterval = 5 * time.Minute
	// probeRetry is when a first failure is confirmed.
	probeRetry = 10 * time.Second
	// probeOutage is the interval while the server accepts no connection, so that no login is attempted.
	probeOutage  = 30 * time.Second
	probeTimeout = 15 * time.Second
	// retestDelay is how long a refusal waits for an ordinary email to disprove it.
	retestDelay = 3 * day

	// refusedLoginDelay is the interval after the last of the loginRetries.
	refusedLoginDelay = 4 * day
	// failedLoginDelay is the longest delay after a temporary failure of a login. Stalwart bans after 100 in a day.
	failedLoginDelay = time.Hour
)

// LoginsPaused reports whether the last login of any node has failed. Only the leader's probe and a test email log in
// then, so the number of failed logins does not depend on the number of emails.
func (m *Monitor) LoginsPaused() bool { return mail.LoginFailed(m.emailResult().Error) }

// loginRetries returns when a refused login is retried, counted from the first refusal. No week has more than five
// failed logins, because Fail2Ban in docker-mailserver bans an address after six. A cluster has two retries fewer,
// because three nodes can fail before they hear of each other. At 20 minutes, a password reset can still be sent.
func (m *Monitor) loginRetries() []time.Duration {
	if m.Clustered {
		return []time.Duration{20 * time.Minute, 84 * time.Hour}
	}
	return []time.Duration{5 * time.Minute, 20 * time.Minute, 12 * time.Hour, 84 * time.Hour}
}

// nextLogin returns when to retry after a refused login.
func (m *Monitor) nextLogin(r *control.EmailRecord) time.Time {
	for _, offset := range m.loginRetries() {
		if at := r.FailingSince.Add(offset); at.After(r.At) {
			return at
		}
	}
	return r.At.Add(refusedLoginDelay)
}

// confirmationDelay returns how long after a first failure a second one confirms it.
func (m *Monitor) confirmationDelay(r *control.EmailRecord) time.Duration {
	if mail.LoginRefused(r.Error) {
		return m.loginRetries()[0]
	}
	return probeRetry
}

func (m *Monitor) isConfirmed(r *control.EmailRecord) bool {
	return r.At.Sub(r.FailingSince) >= m.confirmationDelay(r)
}

// untilProbe returns the time until the next probe, which is not positive if that is due. After a failed login it
// depends on the record, so that a failover adds no login.
func (m *Monitor) untilProbe() time.Duration {
	last := m.emailResult()
	sinceProbe := m.Now().Sub(m.probedAt).Abs()
	sinceFailure := m.Now().Sub(last.At)

	switch {
	case !last.Unreachable:
		return probeInterval - sinceProbe
	case !m.probed && last.At.Before(m.started): // the owner may have restarted the server to fix the cause
		return 0
	case !m.isConfirmed(&last):
		return max(m.confirmationDelay(&last)-m.Now().Sub(last.FailingSince), probeRetry-sinceProbe)
	case m.noConnection || (!m.probeFailed && !mail.LoginFailed(last.Error)):
		return probeOutage - sinceProbe
	case mail.LoginRefused(last.Error):
		return m.nextLogin(&last).Sub(m.Now())
	case mail.LoginFailed(last.Error):
		return min(last.At.Sub(last.FailingSince), failedLoginDelay) - sinceFailure
	}
	return probeInterval - sinceProbe
}

// probeMail connects to the SMTP server if that is due, and returns the time until it should run again. A connection
// disproves only a failure to connect.
func (m *Monitor) probeMail(ctx context.Context) time.Duration {
	if m.ProbeMail == nil {
		return checkInterval
	}
	if wait := m.untilProbe(); wait > 0 {
		return wait
	}

	probe, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	err := m.ProbeMail(probe)
	if ctx.Err() != nil {
		return checkInterval
	}

	switch last := m.emailResult(); {
	case err == nil && last.Unreachable:
		m.setEmailResult(control.EmailRecord{SentAt: last.SentAt}, &last)
	case err == nil && last.Error != "":
		m.retestRefusal(ctx, last.FailingSince)
	case err != nil && (last.Error == "" || last.Unreachable):
		m.EmailFailed(err.Error(), true)
	}

	m.probed = true
	m.probeFailed = err != nil
	m.probedAt = m.Now()
	_, m.noConnection = errors.AsType[*net.OpError](err)
	return max(m.untilProbe(), probeRetry)
}

// retestRefusal emails the operators about an old refusal, at most once a day. Only an accepted email disproves a
// refusal, and a quiet site may have no other to send.
func (m *Monitor) retestRefusal(ctx context.Context, since time.Time) {
	if m.Now().Sub(since) < retestDelay || m.Now().Sub(m.retestedAt).Abs() < day || m.refusesToRelay() {
		return
	}

	m.retestedAt = m.Now()
	message := domain.HealthMessage{Sentences: []string{
		"The mail server refused at least one earlier email, but has accepted this one.",
		"Look for its reply in the server's log.",
	}}
	_ = m.TellByEmail(ctx, message) // the mailer reports the result to its observer
}
