package account

import (
	"context"
	"time"

	"ticketing/domain"
)

// watch claims stored emails that are due for a retry, or that another node has abandoned, until ctx is done.
func (o *Outbox) watch(ctx context.Context) {
	t := time.NewTicker(mailsEvery)
	defer t.Stop()
	for {
		o.takeUp(ctx)
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-o.look:
		}
	}
}

// wake makes watch poll immediately.
func (o *Outbox) wake() {
	select {
	case o.look <- struct{}{}:
	default:
	}
}

func (o *Outbox) takeUp(ctx context.Context) {
	due, err := o.kept.Mails(ctx, o.now())
	if err != nil {
		o.log.Debug("failed to list queued emails", "error", err.Error())
		return
	}
	for i := range due {
		m := &due[i]
		if m.Handed || !o.now().Before(m.Until) {
			o.giveUp(m)
			continue
		}
		m.Next = o.now().Add(mailTurn)
		if !o.room() {
			return // a later poll finds the email again
		}
		if o.change(m, false) == nil {
			o.queue <- m
			continue
		}
		o.leave()
	}
}

// giveUp drops an email that has expired or may already have been sent.
func (o *Outbox) giveUp(m *domain.Mail) {
	why := "the email expired before it could be sent"
	if m.Handed {
		why = "the sending node stopped; the email may have been sent and will not be retried"
	}
	if o.change(m, true) == nil {
		o.lost(m, why)
	}
}

// room reserves a place in the queue, and reports whether one was free.
func (o *Outbox) room() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.stopping || o.held >= o.capacity {
		return false
	}
	o.held++
	return true
}

// leave frees a place that reserveSlot reserved.
func (o *Outbox) leave() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.held--
	o.rest()
}
