package shard

import (
	"context"
	"encoding/binary"
	"errors"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// MaxFreeze bounds how long a freeze may last.
const MaxFreeze = 10 * time.Minute

// thawPollInterval is how often a puller checks whether a freeze has ended.
const thawPollInterval = 20 * time.Millisecond

// A Freeze is a replicated lease that suspends event delivery to a shard, so that snapshots of different shards are
// consistent with each other. Commands continue. The zero value means no freeze.
//
// Expiry is decided by the shard's latest time: from Until on, an entry may deliver events. So if a state has the
// record and its time is before Until, it contains no delivery since the freeze committed, regardless of leader changes
// and clocks.
type Freeze struct {
	ID    string // identifies the holder
	Until int64  // Unix milliseconds
}

// holds reports whether the freeze blocks deliveries at the given latest time, in Unix milliseconds.
func (f Freeze) holds(at int64) bool { return f.ID != "" && at < f.Until }

var (
	freezeKey = []byte("freeze")
	errFreeze = errors.New("shard: the freeze record has an unknown format")
)

const maxFreezeID = 64 // bytes

func (f Freeze) encode() []byte {
	return append(binary.BigEndian.AppendUint64(nil, uint64(f.Until)), f.ID...)
}

func decodeFreeze(v []byte) (Freeze, error) {
	if len(v) <= 8 || len(v) > 8+maxFreezeID {
		return Freeze{}, errFreeze
	}
	return Freeze{ID: string(v[8:]), Until: int64(binary.BigEndian.Uint64(v))}, nil
}

// freezeOf returns the freeze that results from an operation on a [store.KindMeta] key.
func freezeOf(op wire.Op) (Freeze, error) {
	switch {
	case string(op.Key) != string(freezeKey) || op.Op == wire.OpDeleteRange:
		return Freeze{}, errors.New("shard: an entry writes an unknown record")
	case op.Op == wire.OpDelete:
		return Freeze{}, nil
	}
	return decodeFreeze(op.Value)
}

// Internal requests that start and end a freeze.
type (
	freezeFeeds struct {
		id    string
		until time.Time
	}
	thawFeeds struct{ id string }
)

// Freeze suspends deliveries to the shard until the given clock time, at most [MaxFreeze] from now, and returns once
// that is committed. Another call with the same id moves the deadline. It must be called on the leader. An Unavailable
// error means that another freeze is active, that this replica does not lead, or that the outcome is unknown. The call
// is safe to retry.
func (a *Actor) Freeze(ctx context.Context, id string, until time.Time) error {
	return domain.Wrap("shard.Freeze", a.sendInternal(ctx, &freezeFeeds{id, until}))
}

// Thaw ends the freeze with the given id. It is a no-op if that freeze is gone. It fails like [Actor.Freeze].
func (a *Actor) Thaw(ctx context.Context, id string) error {
	return domain.Wrap("shard.Thaw", a.sendInternal(ctx, &thawFeeds{id}))
}

// sendInternal sends an internal command and waits for its reply.
func (a *Actor) sendInternal(ctx context.Context, cmd any) error {
	r := &Request{Cmd: cmd, Reply: make(chan Reply, 1)}
	a.self.Send(r)
	select {
	case reply := <-r.Reply:
		return reply.Err
	case <-ctx.Done():
		return &domain.Error{
			Kind:       domain.Unavailable,
			Msg:        "The shard did not respond in time.",
			RetryAfter: time.Second,
			Err:        ctx.Err(),
		}
	}
}

// freezeFeeds adds a freeze to the batch.
func (a *Actor) freezeFeeds(b *batch, c *freezeFeeds) error {
	duration := c.until.UnixMilli() - b.began.UnixMilli()
	switch {
	case c.id == "" || len(c.id) > maxFreezeID:
		return domain.Errorf(domain.BadRequest, "The freeze ID must be 1 to %d bytes long.", maxFreezeID)
	case clockUnset(b.began) && wentBack(b.now, b.began):
		return domain.Errorf(domain.Conflict, "The server's clock is not set. Synchronize it with NTP.")
	case duration <= 0 || duration > MaxFreeze.Milliseconds():
		return domain.Errorf(domain.BadRequest, "A freeze can last at most %v. Check that the nodes' clocks agree.",
			MaxFreeze)
	case b.freeze.holds(b.latest()) && b.freeze.ID != c.id:
		return &domain.Error{
			Kind:       domain.Unavailable,
			Msg:        "Another backup is starting. Try again in a moment.",
			RetryAfter: 5 * time.Second,
		}
	}
	b.freeze = Freeze{c.id, b.latest() + duration}
	a.frozen = freezeTimer{}
	b.set(write{kind: store.KindMeta, key: freezeKey, val: b.freeze.encode()})
	return nil
}

// thawFeeds deletes the freeze record if it has the given ID.
func (a *Actor) thawFeeds(b *batch, c *thawFeeds) {
	if b.freeze.ID != c.id {
		return
	}
	b.freeze = Freeze{}
	b.set(write{kind: store.KindMeta, key: freezeKey})
}

// A freezeTimer ends a freeze while the shard's latest time stands still, because the clock is behind it.
type freezeTimer struct {
	freeze Freeze
	seenAt time.Time // has a monotonic reading
}

// thawExpired deletes the record of a freeze that expired without a call to Thaw.
func (a *Actor) thawExpired() {
	meta := a.cfg.Machine.Meta()
	f := meta.Freeze
	if !a.leading || f.ID == "" {
		return
	}

	now := a.cfg.Now()
	if a.frozen.freeze != f {
		a.frozen = freezeTimer{f, now}
	}
	at := now.UnixMilli()
	if at < meta.Time {
		at = meta.Time + now.Sub(a.frozen.seenAt).Abs().Milliseconds()
	}
	if !f.holds(at) {
		a.enqueue(&Request{Cmd: &thawFeeds{f.ID}})
	}
}

// awaitThaw blocks until this replica's state has no active freeze, or ctx is done.
func (a *Actor) awaitThaw(ctx context.Context) {
	for ctx.Err() == nil && a.cfg.Machine.Meta().Freeze.holds(a.cfg.Now().UnixMilli()) {
		pause(ctx, thawPollInterval)
	}
}
