package hooks

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// deliveryErased is the state of an event about erased content. The event keeps its place in the spool, but has no
// type, and is neither sent nor listed.
const deliveryErased = "erased"

func eraser() *shard.Eraser {
	return &shard.Eraser{
		Tables: string([]byte{tableEvent}),
		Match:  concernsEvent,
		Erase:  func(tx *shard.Tx, _ domain.Erasures, k shard.Key) { eraseEvent(tx, k) },
	}
}

// externalErased reports that an external item was deleted, or an external author erased.
func (s *service) externalErased(tx *shard.Tx, ev *domain.Event, x *domain.ExternalErased) error {
	e := domain.WebhookEvent{
		Type:    domain.HookAuthorErased,
		At:      ev.At,
		Author:  x.Author,
		Outside: externalRef(&x.Text),
		Space:   x.Text.Space,
	}
	if !x.Subject.IsZero() {
		e.Type = domain.HookItemDeleted
		e.Kind = domain.KindText
		e.Subject = x.Subject
		e.Rev = x.Rev
	}
	e.ID = eventID(ev, e.Type)
	s.publish(tx, &e)
	return nil
}

// concernsEvent implements shard.Eraser.
func concernsEvent(es domain.Erasures, _ shard.Key, decode func(any)) bool {
	var e domain.WebhookEvent
	decode(&e)
	return es.Covers(e.Author, e.Subject) && !announcesDeletion(&e)
}

// announcesDeletion reports whether an event is about a deletion. Receivers still need such events after an erasure.
func announcesDeletion(e *domain.WebhookEvent) bool {
	return e.Type == domain.HookItemDeleted || e.Type == domain.HookAuthorErased
}

// eraseEvent leaves only an event's place in the spool.
func eraseEvent(tx *shard.Tx, k shard.Key) {
	var e domain.WebhookEvent
	var spool domain.WebhookSpool
	webhook := domain.ID(k[len(at(tableEvent)):])
	if !tx.Get(k, &e) || !tx.Get(spoolKey(webhook), &spool) {
		return
	}
	if e.Type == domain.HookNoticeDecided { // the sender still needs the answer
		tx.Put(k, &domain.WebhookEvent{
			ID:      e.ID,
			Type:    e.Type,
			At:      e.At,
			Spooled: e.Spooled,
			Space:   e.Space,
			Notice:  e.Notice,
			Undone:  e.Undone,
		})
		return
	}

	tx.Put(k, &domain.WebhookEvent{Spooled: e.Spooled})
	tx.Put(deliveryKey(webhook, numberIn(k)), &domain.Delivery{State: deliveryErased})
	advance(&tx.View, webhook, &spool)
	tx.Put(spoolKey(webhook), &spool)
}
