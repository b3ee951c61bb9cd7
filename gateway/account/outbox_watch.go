package account

import (
	"context"
	"time"

	"ticketing/domain"
)

// watch takes up what waits in the cluster, until ctx ends: mails whose next try has come, and those that another node
// has left.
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

// wake makes watch look now.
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
			return // it comes again
		}
		if o.change(m, false) == nil {
			o.queue <- m
			continue
		}
		o.leave()
	}
}

// giveUp ends a mail that must not be sent any more.
func (o *Outbox) giveUp(m *domain.Mail) {
	why := "the email expired before it could be sent"
	if m.Handed {
		why = "the sending node stopped; the email may have been sent and will not be retried"
	}
	if o.change(m, true) == nil {
		o.lost(m, why)
	}
}

// room takes a place in the queue, if there is one.
func (o *Outbox) room() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.stopping || o.held >= o.capacity {
		return false
	}
	o.held++
	return true
}

// leave gives it back.
func (o *Outbox) leave() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.held--
	o.rest()
}
