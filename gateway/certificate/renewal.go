package certificate

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/mholt/acmez/v3/acme"
)

const (
	// The pause after an order triples, from the first to the last of these, until the certificate is not due.
	// Let's Encrypt blocks a name after five failed validations in an hour, and an order fails two if it tries both
	// challenges. A blocked name would get no certificate right after the operator has fixed the cause.
	shortPause = 5 * time.Minute
	longPause  = time.Hour
	// adviceEvery is how often the authority is asked when to renew, unless it wants to be asked sooner.
	adviceEvery = 6 * time.Hour
	// orderTimeout bounds an order with all its challenges.
	orderTimeout = 5 * time.Minute
)

// A lease is a certificate, and the ones that follow it.
type lease struct {
	subject
	current atomic.Pointer[tls.Certificate] // nil: there is none yet
	hurry   atomic.Bool                     // pauses are over

	mu      sync.Mutex // held while the authority is asked, and for what follows
	advice  acme.RenewalInfo
	askAt   time.Time // for advice, not before
	orderAt time.Time // not before
	pause   time.Duration
}

// tend orders a certificate if there is none or it is due, unless the last order was too recent.
func (a *Authority) tend(ctx context.Context, l *lease) {
	l.mu.Lock()
	defer l.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	if l.hurry.Swap(false) {
		l.askAt = time.Time{}
		l.orderAt = time.Time{}
	}
	old := l.current.Load()
	if old != nil && !a.due(ctx, l, old.Leaf) {
		l.pause = 0
		return
	}
	if a.now().Before(l.orderAt) {
		return
	}
	var replaces *x509.Certificate
	if l.advice.HasWindow() && l.pause == 0 { // not again: it may be what the authority has refused
		replaces = old.Leaf
	}
	c, err := a.issuer.order(ctx, l.subject, replaces)
	l.pause = min(max(3*l.pause, shortPause), longPause)
	l.orderAt = a.now().Add(l.pause)
	if err == nil {
		a.take(l, c)
	} else if !errors.Is(err, context.Canceled) {
		a.log.Error("failed to obtain a certificate from the certificate authority",
			"host", l.host, "error", err, "again", l.orderAt.UTC())
	}
}

// take serves a new certificate from now on. held: l.mu
func (a *Authority) take(l *lease, c *tls.Certificate) {
	l.current.Store(c)
	l.advice = acme.RenewalInfo{}
	l.askAt = time.Time{}
	a.log.Info("serving a new certificate", "host", l.host, "until", c.Leaf.NotAfter.UTC())
	if err := a.issuer.store(l.file(), c); err != nil {
		a.log.Error("failed to store the certificate; a new one will be ordered at the next start",
			"host", l.host, "error", err)
	}
}

// due reports whether it is time to renew: by the authority's advice (RFC 9773), or without any when a third of the
// certificate's time is left. held: l.mu
func (a *Authority) due(ctx context.Context, l *lease, c *x509.Certificate) bool {
	now := a.now()
	if Late(c, now) { // whatever the advice is: operators are warned from now on
		return true
	}
	if !now.Before(l.askAt) {
		a.consult(ctx, l, c)
	}
	if l.advice.HasWindow() {
		return now.After(l.advice.SelectedTime)
	}
	return c.NotAfter.Sub(now) < c.NotAfter.Sub(c.NotBefore)/3
}

// consult asks the authority when to renew. Without an answer the last one holds. held: l.mu
func (a *Authority) consult(ctx context.Context, l *lease, c *x509.Certificate) {
	wait := adviceEvery
	advice, err := a.issuer.client.GetRenewalInfo(ctx, c)
	if err != nil {
		a.log.Debug("failed to get renewal information from the certificate authority", "host", l.host, "error", err)
	} else if !advice.SameWindow(l.advice) { // else the moment stays that was drawn
		l.advice = advice
	}
	if advice.RetryAfter != nil {
		wait = min(max(time.Until(*advice.RetryAfter), time.Minute), wait)
	}
	l.askAt = a.now().Add(wait)
}
