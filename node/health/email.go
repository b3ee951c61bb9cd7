package health

import (
	"cmp"
	"context"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/delivery/mail"
)

// sentPrecision is how exactly the record has the time of the last email, which saves a write for most emails.
const sentPrecision = time.Minute

// relayRefusalLife is how long only a relayed email disproves a refusal to relay.
const relayRefusalLife = 14 * day

// emailWatch has this node's latest email result, which may not be in the record yet.
type emailWatch struct {
	mu       sync.Mutex
	latest   control.EmailRecord // guarded by mu
	unstored bool                // guarded by mu
}

// emailResult returns the latest result of any node.
func (m *Monitor) emailResult() control.EmailRecord {
	record := m.Record.Read()

	m.email.mu.Lock()
	defer m.email.mu.Unlock()
	m.email.latest.DiscardIfFuture(m.Now())
	record.Merge(control.HealthRecord{Email: m.email.latest})
	return record.Email
}

// EmailSent records that the SMTP server has accepted an email. It does not block.
func (m *Monitor) EmailSent() {
	last := m.emailResult()
	if last.Error != "" || m.Now().Sub(last.SentAt) >= sentPrecision {
		m.setEmailResult(control.EmailRecord{SentAt: m.Now().UTC().Truncate(time.Millisecond)}, &last)
	}
}

// LocalEmailSent is EmailSent for a domain that the SMTP server may host. It does not disprove a refusal to relay.
func (m *Monitor) LocalEmailSent() {
	if !m.refusesToRelay() {
		m.EmailSent()
	}
}

// refusesToRelay reports whether the latest result is a recent refusal to relay. An old one lapses, because a site may
// have no members outside its own domain.
func (m *Monitor) refusesToRelay() bool {
	last := m.emailResult()
	return !last.Unreachable && mail.RelayRefused(last.Error) && m.Now().Sub(last.At) < relayRefusalLife
}

// LastEmailSent returns when the SMTP server last accepted an email from any node, to within sentPrecision.
func (m *Monitor) LastEmailSent() time.Time { return m.emailResult().SentAt }

// EmailFailed records a failure that may affect all emails. unreachable means that it occurred while connecting or
// authenticating. It does not block.
func (m *Monitor) EmailFailed(cause string, unreachable bool) {
	last := m.emailResult()
	switch refused := mail.LoginRefused(last.Error); {
	case !refused && mail.LoginRefused(cause):
		last.FailingSince = time.Time{} // an earlier outage does not confirm the refusal
	case refused && unreachable && !mail.LoginRefused(cause):
		cause = last.Error // this may be a ban, so logins stay paused
	}

	known := last.Error != "" && last.Unreachable == unreachable && m.isConfirmed(&last)
	age := m.Now().Sub(last.At)
	outdated := age >= day || (cause != last.Error && age >= sentPrecision)
	if !known || mail.LoginFailed(cause) || outdated {
		m.setEmailResult(control.EmailRecord{SentAt: last.SentAt, Error: cause, Unreachable: unreachable}, &last)
	}
}

// setEmailResult replaces the last result, even if that has a later time from another node's clock.
func (m *Monitor) setEmailResult(r control.EmailRecord, last *control.EmailRecord) {
	r.At = m.Now().UTC().Truncate(time.Millisecond)
	if !r.At.After(last.At) {
		r.At = last.At.Add(time.Millisecond)
	}
	if r.Error != "" {
		r.FailingSince = cmp.Or(last.FailingSince, r.At)
	}

	m.email.mu.Lock()
	defer m.email.mu.Unlock()
	m.email.latest = r
	m.email.unstored = true
	m.Wake()
}

// storeEmailResult copies this node's latest result to the record. After an error, the next step tries again.
func (m *Monitor) storeEmailResult(ctx context.Context) {
	m.email.mu.Lock()
	latest := m.email.latest
	unstored := m.email.unstored
	m.email.mu.Unlock()
	if !unstored {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, updateTimeout)
	defer cancel()
	if m.Record.Update(ctx, control.HealthRecord{Email: latest}) != nil {
		return
	}

	m.email.mu.Lock()
	defer m.email.mu.Unlock()
	m.email.unstored = m.email.latest != latest
}

// EmailHealth implements [domain.HealthService].
func (m *Monitor) EmailHealth() domain.HealthCheck {
	check := domain.HealthCheck{Name: domain.CheckEmail}
	if m.ProbeMail == nil {
		check.State = domain.HealthOff
		check.Summary = "The server sends no email, so members cannot reset their passwords."
		check.Remedy = "Set smtp.url and smtp.from, and restart the server."
		check.Link = manual + "email"
		return check
	}

	switch last := m.emailResult(); {
	case last.Error != "":
		check.State = domain.HealthFailing
		check.Summary = "The server cannot send email."
		check.Remedy = "Check your mail server and the settings smtp.url and smtp.from, and then send a test email."
		check.Detail = last.Error
		check.At = last.FailingSince
		check.Link = manual + "email#delivery-failures"
		if m.refusesToRelay() {
			check.Summary = "The mail server refuses to relay email to at least one address."
			check.Remedy = "Check the login in smtp.url, and that your mail server relays email for this server. " +
				"A test email to yourself can arrive despite this problem."
		}
		if mail.LoginFailed(last.Error) {
			check.Remedy = "Check your mail server and the user name and password in smtp.url. " +
				"Sending is paused to avoid a ban. A successful test email resumes it."
			check.Link = manual + "email#refused-logins"
		}
	case last.SentAt.IsZero():
		check.State = domain.HealthUnknown
		check.Summary = "No email has been sent yet."
		check.Remedy = "Send a test email from the overview page."
	default:
		check.State = domain.HealthOK
		check.Summary = "The mail server accepted the last email."
		check.At = last.SentAt
	}
	return check
}
