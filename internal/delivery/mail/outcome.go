package mail

import (
	"time"

	"ticketing/domain"
)

// An Observer learns whether the SMTP server works. Its methods must not block.
type Observer interface {
	EmailSent()
	// LocalEmailSent is called instead of EmailSent if the server may host the recipient's domain.
	LocalEmailSent()
	// LastEmailSent returns when the server last accepted an email from any node.
	LastEmailSent() time.Time
	// EmailFailed is not called for a failure that concerns only one email. unreachable means that the failure
	// occurred while connecting or authenticating. cause contains no recipient.
	EmailFailed(cause string, unreachable bool)
	// LoginsPaused makes emails fail as Unavailable without a connection. It does not apply to a test email or to Check.
	LoginsPaused() bool
}

// Observe sets the observer of all later emails. Call it before the Mailer is shared.
func (m *Mailer) Observe(o Observer) { m.observer = o }

// recordSent records that the server has accepted an email.
func (m *Mailer) recordSent(to string) {
	m.sent.Add(1)
	m.refusals.accepted(to)
	relayed := m.relays.accepted(m.from.Address, to)
	if m.observer == nil {
		return
	}

	if relayed {
		m.observer.EmailSent()
	} else {
		m.observer.LocalEmailSent()
	}
}

// assess records a failure after the login. outage means that other emails are likely to fail too. final means that the
// server has clearly and permanently rejected the mailbox or the message.
func (m *Mailer) assess(email domain.EmailMessage, err error, reply string) (outage, final bool) {
	concerns, permanent := classify(err, reply)
	switch concerns {
	case scopeServer:
		return true, false
	case scopeRelay:
		return !m.relays.refused(email.To), false
	case scopeMailbox:
		return false, permanent
	}

	mark := successMark{local: m.sent.Load()}
	if m.observer != nil {
		mark.cluster = m.observer.LastEmailSent()
	}
	isolated, widespread := m.refusals.add(email.To, mark)
	if widespread || (concerns == scopeUnknown && !isolated) {
		return true, false
	}
	return false, permanent && concerns == scopeContent
}
