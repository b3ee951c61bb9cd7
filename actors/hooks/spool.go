package hooks

import (
	"fmt"
	"net/http"
	"sort"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// publish queues an event for the subscribed webhooks of the server and of the event's space.
func (s *service) publish(tx *shard.Tx, e *domain.WebhookEvent) {
	s.enqueue(tx, "", e)
	if e.Space != domain.FirstSpace {
		s.enqueue(tx, e.Space, e)
	}
}

// enqueue queues an event for the subscribed webhooks of one space, or of the server if space is empty.
func (s *service) enqueue(tx *shard.Tx, space string, e *domain.WebhookEvent) {
	var subscribers []interest
	tx.Get(interestsKey(space), &subscribers)
	for _, i := range subscribers {
		if i.in(e.Type) {
			s.appendToSpool(tx, &i, e)
		}
	}
}

// appendToSpool appends an event to a webhook's spool and returns its number. If the spool is full, the oldest event is
// dropped. A webhook without a URL only stores the event for polling.
func (s *service) appendToSpool(tx *shard.Tx, to *interest, e *domain.WebhookEvent) uint64 {
	id := to.ID
	var spool domain.WebhookSpool
	tx.Get(spoolKey(id), &spool)
	spool.Last++
	number := assignNumber(tx, id, spool.Last)
	e.Spooled = tx.Now()
	tx.Put(eventKey(id, spool.Last), e)
	if about := aboutKey(e, eventKey(id, spool.Last)); about != nil {
		tx.Put(about, true)
	}

	if to.Kept {
		spool.Done = spool.Last
	} else if spool.Waiting() > domain.MaxWebhookWaiting {
		if to.Chat {
			requeueProblem(tx, id, &spool)
		}
		dropOldestPending(tx, id, &spool)
	}
	if spool.Last-spool.First >= domain.MaxWebhookEvents {
		deleteEvent(tx, id, spool.First)
		spool.First++
	}

	tx.Put(spoolKey(id), &spool)
	s.wakeSender()
	return number
}

// dropOldestPending advances past the oldest pending event and marks it as dropped, unless it was already settled out
// of order.
func dropOldestPending(tx *shard.Tx, id domain.ID, spool *domain.WebhookSpool) {
	d := delivery(&tx.View, id, spool.Done+1, spool)
	spool.Done++
	if settled(&d) {
		return
	}
	d.State = domain.DeliveryDropped
	d.Next = time.Time{}
	tx.Put(deliveryKey(id, spool.Done), &d)
	spool.Dropped++
	spool.DroppedAt = tx.At()
}

func deleteEvent(tx *shard.Tx, id domain.ID, n uint64) {
	var e domain.WebhookEvent
	tx.Get(eventKey(id, n), &e)
	if about := aboutKey(&e, eventKey(id, n)); about != nil {
		tx.Delete(about)
	}
	tx.Delete(eventKey(id, n))
	tx.Delete(deliveryKey(id, n))
}

// delivery returns an event's delivery state. After a replay, events that were settled in an earlier round are waiting
// again.
func delivery(v *shard.View, id domain.ID, n uint64, spool *domain.WebhookSpool) (d domain.Delivery) {
	known := v.Get(deliveryKey(id, n), &d)
	switch {
	case d.State == deliveryErased:
	case n > spool.Done && d.Round != spool.Round, n > spool.Done && !known:
		d = domain.Delivery{State: domain.DeliveryWaiting, Attempts: d.Attempts, Round: spool.Round}
	case n <= spool.Done && !settled(&d):
		d.State = domain.DeliveryKept
		d.Next = time.Time{}
	}
	return d
}

func settled(d *domain.Delivery) bool {
	return d.State != "" && d.State != domain.DeliveryWaiting
}

// advance moves Done past the events that need not be sent any more.
func advance(v *shard.View, id domain.ID, spool *domain.WebhookSpool) {
	for ; spool.Done < spool.Last; spool.Done++ {
		if d := delivery(v, id, spool.Done+1, spool); !settled(&d) {
			return
		}
	}
}

// report records the results of delivery attempts.
func (s *service) report(tx *shard.Tx, c *domain.DeliveryReport) (taken domain.ReportTaken, err error) {
	w, err := find(&tx.View, c.ID)
	if err != nil || c.Round != w.Round { // the webhook was deleted, or a replay has started
		return taken, nil
	}

	for i := range c.Results {
		if recordAttempt(tx, &w, &c.Results[i]) == domain.DeliveryRefused {
			taken.Refused = append(taken.Refused, c.Results[i].Number)
		}
	}

	advance(&tx.View, w.ID, &w.WebhookSpool)
	if reason := disableReason(tx, &w, c.Results); reason != "" && w.OffSince.IsZero() {
		w.OffSince = tx.At()
		w.OffReason = reason
		put(tx, &w)
		s.wakeSender()
		taken.Off = &w
		return taken, nil
	}

	tx.Put(spoolKey(w.ID), &w.WebhookSpool)
	return taken, nil
}

// disableReason returns why a webhook is to be disabled after these attempts, or "". A response does not count if its
// request began before the webhook was last changed: it may come from the previous URL.
func disableReason(tx *shard.Tx, w *domain.Webhook, results []domain.Delivered) string {
	for i := range results {
		switch a := &results[i].Attempt; {
		case a.At.Before(w.ChangedAt):
		case isChatGone(w, a.Status):
			return a.Error
		case a.Status == http.StatusGone:
			return "The receiver responded with 410 Gone."
		}
	}
	if !w.FailingAt.IsZero() && tx.At().Sub(w.FailingAt) >= domain.WebhookPatience {
		return fmt.Sprintf("Nothing has arrived since %s.", w.FailingAt.UTC().Format("2 January 2006, 15:04 UTC"))
	}
	return ""
}

// recordAttempt records one delivery attempt and returns the delivery's state.
func recordAttempt(tx *shard.Tx, w *domain.Webhook, r *domain.Delivered) string {
	d := delivery(&tx.View, w.ID, r.Number, &w.WebhookSpool)
	if r.Number <= w.Done || r.Number > w.Last || settled(&d) {
		return d.State
	}

	d.Tries++
	if d.Tries == 1 {
		d.Since = r.Attempt.At
	}
	d.Attempts = append(d.Attempts, r.Attempt)
	d.Attempts = d.Attempts[max(0, len(d.Attempts)-domain.MaxAttempts):]
	d.Next = r.Next
	switch {
	case r.Attempt.Error == "":
		d.State = domain.DeliveryDelivered
		w.Delivered++
		w.ArrivedAt = r.Attempt.At
		w.FailingAt = time.Time{}
		w.Failure = ""
	case r.Attempt.At.Sub(d.Since) >= domain.WebhookTries && w.ArrivedAt.After(d.Since):
		d.State = domain.DeliveryRefused
		d.Next = time.Time{}
		w.Refused++
	default:
		if w.FailingAt.IsZero() {
			w.FailingAt = r.Attempt.At
		}
		w.Failure = r.Attempt.Error
	}

	tx.Put(deliveryKey(w.ID, r.Number), &d)
	return d.State
}

func (s *service) test(tx *shard.Tx, c *domain.WebhookCommand) (e domain.WebhookEntry, err error) {
	w, err := findForUpdate(tx, c.By, c.ID)
	if err != nil {
		return e, err
	}
	if !w.OffSince.IsZero() {
		return e, domain.Errorf(domain.Conflict, "This webhook is disabled. Enable it first.")
	}

	s.saveEdited(tx, &w)
	e.Event = domain.WebhookEvent{
		Type: domain.HookTest,
		At:   tx.At(),
		ID:   domain.NewID(0, tx.At(), domain.Hash64([]byte(domain.HookTest), w.ID[:], c.Meta.ID[:])),
	}
	e.Number = s.appendToSpool(tx, interestOf(&w), &e.Event)
	e.Delivery.State = domain.DeliveryWaiting
	if w.URL == "" {
		e.Delivery.State = domain.DeliveryKept
	}
	return e, nil
}

// replay queues stored events for delivery again, starting at a time or an event.
func (s *service) replay(tx *shard.Tx, c *domain.ReplayWebhook) (domain.Webhook, error) {
	w, err := findForUpdate(tx, c.By, c.ID)
	if err != nil {
		return w, err
	}
	if w.URL == "" {
		return w, domain.Errorf(domain.Conflict, "This webhook has no endpoint URL. Poll or stream its events instead.")
	}

	since := c.Since
	if !c.Event.IsZero() {
		since = c.Event.Time()
	}
	from := firstEventSince(&tx.View, &w, since)
	if !c.Event.IsZero() {
		if from = numberOf(&tx.View, &w, from, c.Event); from == 0 {
			return w, domain.Errorf(domain.NotFound, "This event is no longer available for this webhook.")
		}
	}

	w.Done = min(w.Done, from-1)
	w.Round++
	advance(&tx.View, w.ID, &w.WebhookSpool) // past erased events
	s.saveEdited(tx, &w)
	return w, nil
}

// firstEventSince returns the number of the first event that was spooled at or after since, or w.Last+1 if there is
// none.
func firstEventSince(v *shard.View, w *domain.Webhook, since time.Time) uint64 {
	return w.First + uint64(sort.Search(int(w.Last+1-w.First), func(i int) bool {
		var e domain.WebhookEvent
		v.Get(eventKey(w.ID, w.First+uint64(i)), &e)
		return !e.Spooled.Before(since)
	}))
}

// numberOf returns the number of the event with the given ID, or 0 if there is none. The search starts at from.
func numberOf(v *shard.View, w *domain.Webhook, from uint64, id domain.ID) (n uint64) {
	v.ScanFrom(at(tableEvent, w.ID[:]), eventKey(w.ID, from), func(k shard.Key, decode func(any)) bool {
		var e struct {
			ID domain.ID `cbor:"1,keyasint"`
		}
		decode(&e)
		if e.ID == id {
			n = numberIn(k)
		}
		return n == 0
	})
	return n
}

// spooledEvents lists events with their deliveries, by their positions in the spool.
func (s *service) spooledEvents(v *shard.View, q *domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	w, err := find(v, q.ID)
	if err != nil {
		return nil, err
	}

	n := max(q.From+1, w.First)
	step := uint64(1)
	if q.Newest {
		n = w.Last
		step = ^uint64(0) // adding this subtracts one
		if q.From > 0 {
			n = min(n, q.From-1)
		}
	}

	all := []domain.WebhookEntry{}
	for ; n >= w.First && n <= w.Last && len(all) < q.Limit; n += step {
		e := domain.WebhookEntry{Number: n, Delivery: delivery(v, w.ID, n, &w.WebhookSpool)}
		if e.Delivery.State != deliveryErased && v.Get(eventKey(w.ID, n), &e.Event) {
			all = append(all, e)
		}
	}
	return all, nil
}
