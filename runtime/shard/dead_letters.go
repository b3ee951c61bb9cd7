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

// Codes of the operations that shards answer for every service, on the wire like a service's own, which count from 1.
const (
	OpLetters   uint16 = 0xff01 // Letters → []domain.DeadLetter
	OpRedeliver uint16 = 0xff02 // domain.Redeliver → nothing
)

// Letters asks a shard for dead letters: those of one log in order, and no more than Limit.
type Letters struct {
	Limit int `cbor:"1,keyasint"`
}

// letter is what is stored of an event that no retry could get applied.
type letter struct {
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

// event is what was parked. Its data stay encoded if this version cannot read them.
func (l *letter) event() domain.Event {
	ev := domain.Event{Seq: l.Seq, Type: l.Type, At: l.ParkedAt, Subject: l.Subject, Author: l.Author, Data: l.Data}
	if wire.DecodeEventData(&ev) == nil {
		_, ev.Subject, ev.Author, ev.Rev = ev.Data.(domain.EventData).Header()
	}
	return ev
}

// park puts an event into the dead-letter list.
func (a *Actor) park(b *batch, d *delivery, ev *domain.Event, cause error) {
	raw, ok := ev.Data.([]byte)
	if !ok {
		raw = wire.Marshal(ev.Data)
	}
	l := letter{d.sub.Producer, d.shard, ev.Seq, ev.Type, ev.Subject, raw, cause.Error(),
		time.UnixMilli(b.now).UTC(), ev.Author}
	b.set(write{kind: store.KindDead, key: letterKey(l.Producer, l.Shard, l.Seq), val: wire.Marshal(l)})
	a.cfg.Logger.Error("event moved to dead letters", "service", a.spec.Service, "shard", a.cfg.Index, "producer", l.Producer,
		"from", l.Shard, "seq", l.Seq, "error", cause)
}

// count notes how many dead letters the shard has, so that whoever asks for it costs nothing.
func (a *Actor) count() {
	if !a.leading {
		return
	}
	n := int64(0)
	v := View{shard: a.shard, db: a.log.DB(), fatal: a.fatal}
	v.scan(store.KindDead, nil, func(_, _ []byte) bool { n++; return true })
	a.parked.Store(n)
}

// Parked returns how many dead letters there were some seconds ago, if the shard leads here; elsewhere it is 0.
func (a *Actor) Parked() int64 { return a.parked.Load() }

// letterHandlers are the operations about dead letters, for a shard of the service.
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
		var l letter
		if len(out) >= q.Limit {
			return false
		}
		if err = wire.Unmarshal(val, &l); err != nil {
			return false
		}
		out = append(out, domain.DeadLetter{ID: domain.LetterID{Service: spec.Service, Shard: a.cfg.Index,
			Producer: l.Producer, From: l.Shard, Seq: l.Seq},
			Event: l.Type.String(), Subject: l.Subject, ParkedAt: l.ParkedAt, Error: l.Error})
		return true
	})
	return out, err
}

// redeliver lets the service take a parked event, whose effects have the time of the command. The letter goes in
// the same entry as they come.
func redeliver(tx *Tx, spec *Spec, c *domain.Redeliver) error {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.Errorf(domain.Forbidden, "Only an operator may redeliver an event.")
	}
	var l letter
	var err error
	key := letterKey(c.Letter.Producer, c.Letter.From, c.Letter.Seq)
	if !tx.read(store.KindDead, key, func(val []byte) { err = wire.Unmarshal(val, &l) }) {
		return domain.Errorf(domain.NotFound, "Dead letter %v was not found. It may already have been delivered.", c.Letter)
	}
	sub := spec.to(l.Producer)
	if err == nil && sub == nil {
		err = fmt.Errorf("%s no longer subscribes to %s", spec.Service, l.Producer)
	}
	if err == nil {
		err = sub.retake(tx, l.event())
	}
	if err != nil {
		return &domain.Error{Kind: domain.Conflict,
			Msg: fmt.Sprintf("The event still cannot be processed: %v.", err), Err: err}
	}
	tx.set(store.KindDead, key, nil)
	return nil
}

// retake lets the consumer's handler apply an event that was parked. One that an older version did not know, and that
// is of no interest to this one, has no effect.
func (s *Subscription) retake(tx *Tx, ev domain.Event) error {
	if s.On[ev.Type] == nil && ev.Type.Known() {
		return nil
	}
	return s.take(tx, &ev)
}

// to returns the subscription to a producer's events, nil if there is none.
func (s *Spec) to(producer string) *Subscription {
	i := slices.IndexFunc(s.Subscriptions, func(sub Subscription) bool { return sub.Producer == producer })
	if i < 0 {
		return nil
	}
	return &s.Subscriptions[i]
}

// LetterSlot returns the slot that a dead letter, as it is stored, is for; ok is false if the service does not listen
// to the producer any more.
func (s *Spec) LetterSlot(value []byte) (slot domain.Slot, ok bool, err error) {
	var l letter
	if err := wire.Unmarshal(value, &l); err != nil {
		return 0, false, err
	}
	sub := s.to(l.Producer)
	if sub == nil {
		return 0, false, nil
	}
	ev := l.event()
	return sub.Route(&ev), true, nil
}
