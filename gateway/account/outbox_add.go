package account

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// An email is stored by a command whose ID derives from the email's cause, so the shard accepts one email per cause.
// The command is bound to the email's own ID, which tells a repeated write from a second email. That ID stays random,
// because it determines the token of the email's link.

// storeRetryLife is how long a node keeps trying to store an email. The shard must still remember the first attempt.
const storeRetryLife = domain.KeyTTL / 2

// errAlreadyQueued means that another email with the same cause was queued before.
var errAlreadyQueued = errors.New("the email was already queued")

// causeOf identifies an email across the retries of a request. details distinguish several emails of one kind to one
// address. The cause is zero if c is nil or has no idempotency key.
func causeOf(c *edge.Call, m *domain.Mail, details ...string) domain.CommandID {
	if c == nil {
		return domain.CommandID{}
	}
	request := c.RetryID()
	if request.IsZero() {
		return request
	}
	return domain.DerivedCommandID("email", request[:], []byte(m.Kind), []byte(m.To),
		[]byte(strings.Join(details, "\x00")))
}

// queueEmail queues an email once for a request and all of its retries. The error is that of [queueFailure].
func (g *Handlers) queueEmail(c *edge.Call, m domain.Mail, details ...string) error {
	return queueFailure(c, g.Outbox.add(m, causeOf(c, &m, details...)))
}

// queueFailure returns an error of [Outbox.add] if the client should retry, and can do so without repeating anything.
// A handler may ignore it, because this node keeps trying to store the email.
func queueFailure(c *edge.Call, err error) error {
	if err == nil || errors.Is(err, errAlreadyQueued) || c == nil || c.RetryID().IsZero() {
		return nil
	}
	return err
}

// add queues an email. It returns errAlreadyQueued if the cause is not zero and already has an email. After any other
// error, the email may or may not be stored, and this node does not send it until it knows.
func (o *Outbox) add(m domain.Mail, cause domain.CommandID) error {
	if m.ID.IsZero() {
		m.ID = o.newID()
	}
	cause = cmp.Or(cause, domain.DerivedCommandID("email", m.ID[:]))

	err := o.persist(&m, cause)
	if errors.Is(err, errAlreadyQueued) {
		return err
	}

	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.stopping || o.held >= o.capacity:
		if m.Change == 0 { // a stored email is claimed again after its lease expires
			o.logDropped(&m, "the email queue is full")
		}
	case err != nil:
		o.log.Info("failed to store an email; will retry", "mail", m.Kind, "error", err.Error())
		o.held++
		o.waiting++
		time.AfterFunc(storeTimeout, func() { o.addAgain(m, cause) })
	default:
		o.held++
		o.queue <- &m
	}
	return err
}

// addAgain repeats an add whose outcome was unknown.
func (o *Outbox) addAgain(m domain.Mail, cause domain.CommandID) {
	o.mu.Lock()
	o.held--
	o.waiting--
	stopping := o.stopping
	o.mu.Unlock()

	switch {
	case stopping: // stop has logged the loss
	case !o.now().Before(m.Until) || o.now().Sub(m.ID.Time()) > storeRetryLife:
		o.logDropped(&m, "the email expired before it could be sent")
	default:
		_ = o.add(m, cause) // it schedules the next attempt
	}
}

// persist stores a new email, leased to this node.
func (o *Outbox) persist(m *domain.Mail, cause domain.CommandID) error {
	if o.store == nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	stored := *m
	stored.Change = 1
	stored.Next = o.now().Add(mailLease)
	meta := domain.Meta{ID: cause, Body: domain.Hash64(m.ID[:])}
	err := o.store.KeepMail(ctx, domain.KeepMail{Meta: meta, Mail: stored})

	switch domain.KindOf(err) {
	case domain.OK:
		*m = stored
	case domain.Reused:
		return errAlreadyQueued
	}
	return err
}
