package shard

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Codes of the dead-letter operations, which every service has. They share the code space of the service's own
// operations, which start at 1.
const (
	OpLetters   uint16 = 0xff01 // Letters → []domain.DeadLetter
	OpRedeliver uint16 = 0xff02 // domain.Redeliver → nothing
)

// Letters is the query for up to Limit of a shard's dead letters. Those from the same log are in log order.
type Letters struct {
	Limit int `cbor:"1,keyasint"`
}

// deadLetter is the stored form of an event whose handler failed on every retry.
type deadLetter struct {
	Producer string           `cbor:"1,keyasint"`
	Shard    int              `cbor:"2,keyasint"`
	Seq      uint64           `cbor:"3,keyasint"`
	Type     domain.EventType `cbor:"4,keyasint"`
	Subject  domain.ID        `cbor:"5,keyasint"`
	Data     []byte           `cbor:"6,keyasint"`
	Error    string           `cbor:"7,keyasint"`
	ParkedAt time.Time        `cbor:"8,keyasint"`
	Author   domain.ID        `cbor:"9,keyasint,omitzero"`
}

func letterKey(producer string, shard int, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(cursorKey(producer, shard), seq)
}

// event returns the original event. Its data stays encoded if this version cannot decode it.
func (l *deadLetter) event() domain.Event {
	ev := domain.Event{Seq: l.Seq, Type: l.Type, At: l.ParkedAt, Subject: l.Subject, Author: l.Author, Data: l.Data}
	if wire.DecodeEventData(&ev) == nil {
		_, ev.Subject, ev.Author, ev.Rev = ev.Data.(domain.EventData).Header()
	}
	return ev
}

// park moves an event to the dead-letter list.
func (a *Actor) park(b *batch, d *delivery, ev *domain.Event, cause error) {
	raw, ok := ev.Data.([]byte)
	if !ok {
		raw = wire.Marshal(ev.Data)
	}
	l := deadLetter{d.sub.Producer, d.shard, ev.Seq, ev.Type, ev.Subject, raw, cause.Error(),
		time.UnixMilli(b.now).UTC(), ev.Author}
	b.set(write{kind: store.KindDead, key: letterKey(l.Producer, l.Shard, l.Seq), val: wire.Marshal(l)})
	a.cfg.Logger.Error("event moved to dead letters", "service", a.spec.Service, "shard", a.cfg.Index, "producer", l.Producer,
		"from", l.Shard, "seq", l.Seq, "error", cause)
}

// countDeadLetters refreshes the cached count that [Actor.DeadLetterCount] returns.
func (a *Actor) countDeadLetters() {
	if !a.leading {
		return
	}
	n := int64(0)
	v := a.committedView()
	v.scan(store.KindDead, nil, func(_, _ []byte) bool { n++; return true })
	a.parked.Store(n)
}

// DeadLetterCount returns the number of dead letters as of a few seconds ago. It is 0 unless this replica leads.
func (a *Actor) DeadLetterCount() int64 { return a.parked.Load() }

// letterHandlers returns the dead-letter operations for a service.
func (a *Actor) letterHandlers(spec *Spec) []Handler {
	return []Handler{
		Query(OpLetters, func(v *View, q *Letters) ([]domain.DeadLetter, error) { return a.listLetters(v, spec, q) }),
		Command(OpRedeliver, func(tx *Tx, c *domain.Redeliver) (struct{}, error) {
			return struct{}{}, redeliver(tx, spec, c)
		}),
	}
}

func (a *Actor) listLetters(v *View, spec *Spec, q *Letters) (out []domain.DeadLetter, err error) {
	v.scan(store.KindDead, nil, func(_, val []byte) bool {
		var l deadLetter
		if len(out) >= q.Limit {
			return false
		}
		if err = wire.Unmarshal(val, &l); err != nil {
			return false
		}
		out = append(out, domain.DeadLetter{
			ID: domain.LetterID{
				Service:  spec.Service,
				Shard:    a.cfg.Index,
				Producer: l.Producer,
				From:     l.Shard,
				Seq:      l.Seq,
			},
			Event:    l.Type.String(),
			Subject:  l.Subject,
			ParkedAt: l.ParkedAt,
			Error:    l.Error,
		})
		return true
	})
	return out, err
}

// redeliver applies a dead letter's event, at the time of the command. The effects and the deletion of the dead letter
// commit in the same entry.
func redeliver(tx *Tx, spec *Spec, c *domain.Redeliver) error {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.Errorf(domain.Forbidden, "Only an operator may redeliver an event.")
	}

	var l deadLetter
	var err error
	key := letterKey(c.Letter.Producer, c.Letter.From, c.Letter.Seq)
	if !tx.read(store.KindDead, key, func(val []byte) { err = wire.Unmarshal(val, &l) }) {
		return domain.Errorf(domain.NotFound, "Dead letter %v was not found. It may already have been delivered.", c.Letter)
	}

	sub := spec.subscriptionTo(l.Producer)
	if err == nil && sub == nil {
		err = fmt.Errorf("%s no longer subscribes to %s", spec.Service, l.Producer)
	}
	if err == nil {
		err = sub.reapply(tx, l.event())
	}
	if err != nil {
		return &domain.Error{
			Kind: domain.Conflict,
			Msg:  fmt.Sprintf("The event still cannot be processed: %v.", err),
			Err:  err,
		}
	}

	tx.set(store.KindDead, key, nil)
	return nil
}

// reapply runs the consumer's handler on a dead letter's event. It is a no-op for an event type that an older version
// did not know, and that this version knows but does not subscribe to.
func (s *Subscription) reapply(tx *Tx, ev domain.Event) error {
	if s.On[ev.Type] == nil && ev.Type.Known() {
		return nil
	}
	return s.take(tx, &ev)
}

// subscriptionTo returns the subscription to a producer, or nil.
func (s *Spec) subscriptionTo(producer string) *Subscription {
	i := slices.IndexFunc(s.Subscriptions, func(sub Subscription) bool { return sub.Producer == producer })
	if i < 0 {
		return nil
	}
	return &s.Subscriptions[i]
}

// LetterSlot returns the slot to which a stored dead letter is routed. ok is false if the service no longer subscribes
// to the producer.
func (s *Spec) LetterSlot(value []byte) (slot domain.Slot, ok bool, err error) {
	var l deadLetter
	if err := wire.Unmarshal(value, &l); err != nil {
		return 0, false, err
	}
	sub := s.subscriptionTo(l.Producer)
	if sub == nil {
		return 0, false, nil
	}
	ev := l.event()
	return sub.Route(&ev), true, nil
}
