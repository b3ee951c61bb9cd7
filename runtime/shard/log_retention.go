package shard

import (
	"encoding/binary"
	"fmt"
	"maps"
	"time"

	"ticketing/runtime/store"
)

// Lag is how far the registered consumers are behind a shard's log.
type Lag struct {
	Consumer string        // the last of them, such as tickets/2; empty if all have everything
	Age      time.Duration // of the oldest event that it lacks
}

// Lag returns how far consumers were behind some seconds ago, as the shard's leader knows it; elsewhere it is zero. One
// that the leader has not heard of yet counts as having what there was when the shard began to lead.
func (a *Actor) Lag() Lag {
	if lag := a.lag.Load(); lag != nil {
		return *lag
	}
	return Lag{}
}

// lagging finds the lag of a consumer that has the events up to a sequence number.
func (a *Actor) lagging(who ack, has uint64) (Lag, error) {
	at, found, err := a.Feed().timeOf(max(has+1, a.cfg.Machine.Meta().First))
	if !found || err != nil {
		return Lag{}, err
	}
	return Lag{fmt.Sprintf("%s/%d", who.service, who.shard), max(a.cfg.Now().Sub(at), 0)}, nil
}

// consumers are the registered ones that exist.
func (a *Actor) consumers() map[string]int {
	if a.cfg.Absent == nil {
		return a.cfg.Consumers
	}
	all := maps.Clone(a.cfg.Consumers)
	maps.DeleteFunc(all, func(service string, _ int) bool { return a.cfg.Absent(service) && !a.Feed().heard(service) })
	return all
}

// Old events are dropped when they are many, or have been old for long: an entry for each would
// keep a quiet shard awake.
const (
	manyOld  = 256
	longOver = time.Hour
)

// trimTo asks to drop events below a sequence number.
type trimTo struct{ seq uint64 }

// trim drops events that every registered consumer has behind it and whose retention time is
// over, by an entry of its own.
func (a *Actor) trim() {
	if !a.leading {
		return
	}
	who, acked, all := a.Feed().slowest(a.consumers(), a.ledFrom)
	lag, err := a.lagging(who, acked)
	if err != nil {
		a.cfg.Logger.Error("failed to find the oldest unconsumed event", "error", err)
		return
	}
	a.lag.Store(&lag)
	if !all {
		return
	}
	old, err := a.Feed().Since(a.cfg.Now().Add(-a.cfg.Retention))
	if err != nil {
		a.cfg.Logger.Error("failed to find expired events", "error", err)
		return
	}
	first, keep := a.cfg.Machine.Meta().First, min(acked, old.Seq)+1
	if keep >= first+manyOld || keep > first && a.overdue(first) || a.repliesOverdue() {
		a.enqueue(&Request{Cmd: &trimTo{keep}})
	}
}

// overdue reports whether the retention time of an event has been over for long.
func (a *Actor) overdue(seq uint64) bool {
	at, found, err := a.Feed().timeOf(seq)
	return err == nil && found && a.cfg.Now().Sub(at) > a.cfg.Retention+longOver
}

// dropEvents also forgets old replies, which otherwise go with whatever is written next.
func (a *Actor) dropEvents(b *batch, t *trimTo) {
	a.forget(b)
	if t.seq <= b.base.First || t.seq > b.base.Head+1 {
		return
	}
	key := func(seq uint64) []byte { return binary.BigEndian.AppendUint64(nil, seq) }
	b.deleteRange(store.KindEvent, key(b.base.First), key(t.seq))
	a.unindexEvents(b, t.seq)
}
