package credentials

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// revocationWindow is how far back revocations matter: a token's lifetime of 15 minutes, plus a margin for clock skew.
const revocationWindow = 17 * time.Minute

// Revocations follows the event logs of the users service, and passes ended sessions and user changes to the gateway.
// It also tracks how current each log is.
type Revocations struct {
	pending atomic.Int64 // logs whose revocationWindow has not been read yet
	began   time.Time
	// whole holds, for each log, the start time of the last poll that reached the end of the leader's log. It is in
	// nanoseconds after began, or 0 if there was no such poll.
	whole []atomic.Int64
	// applied holds, for each log, the cursor up to which the gateway has the revocations. It is nil while pending.
	applied []atomic.Pointer[shard.Cursor]
}

// NewRevocations returns the state for a users service with that many shards.
func NewRevocations(shards int) *Revocations {
	r := &Revocations{
		began:   time.Now(),
		whole:   make([]atomic.Int64, shards),
		applied: make([]atomic.Pointer[shard.Cursor], shards),
	}
	r.pending.Store(int64(shards))
	return r
}

// Loaded reports whether the revocationWindow of every log has been passed to the gateway.
func (r *Revocations) Loaded() bool { return r.pending.Load() == 0 }

const (
	// revocationPoll is the timeout of a long poll for revocations.
	revocationPoll = time.Second
	// revocationAge is how long a complete poll counts as current. It is longer than a leader election.
	revocationAge = 5 * time.Second
)

// RevocationConsumer is the name under which the gateway polls the users service's logs.
const RevocationConsumer = "gateway"

// Revokes reports whether an event invalidates sessions or cached identities.
func Revokes(ev *domain.Event) bool {
	return ev.Type == domain.EvSessionEnded || ev.Type == domain.EvUserChanged
}

// revocationRetry is the delay after a failed poll.
const revocationRetry = 500 * time.Millisecond

// Current reports whether this node knows every revocation for a user that is older than a few seconds.
func (r *Revocations) Current(user domain.ID) bool {
	at := r.whole[user.Slot().Shard(len(r.whole))].Load()
	return at > 0 && time.Since(r.began)-time.Duration(at) < revocationAge
}

// EventLogs reads the event logs of a service, on whichever node they are.
type EventLogs interface {
	// Window returns the cursors before the first event since a time, and at the end of the log.
	Window(ctx context.Context, service string, index int, since time.Time) (from, head shard.Cursor, err error)
	// PollNewest waits for events on the shard's leader. complete reports that the log has no further ones.
	PollNewest(ctx context.Context, service string, index int, c shard.Consumer, after shard.Cursor,
		wait time.Duration) (evs []domain.Event, upto shard.Cursor, complete bool, err error)
}

// A Feed connects the event logs to the gateway.
type Feed struct {
	Logs    EventLogs
	Gateway interface {
		Revoke(user, session domain.ID, at time.Time)
		RoleChanged(user domain.ID)
	}
	Now func() time.Time
	Log *slog.Logger
}

// Follow reads the recent part of one shard's log, and then follows it until ctx ends.
func (r *Revocations) Follow(ctx context.Context, f Feed, index int) {
	c := shard.Consumer{Service: RevocationConsumer, Shard: index, Want: Revokes}
	at := f.load(ctx, c)
	r.pending.Add(-1)
	wait := time.Duration(0) // the first poll returns at once, so that the log is current sooner
	for ctx.Err() == nil {
		r.applied[index].Store(new(at))
		asked := time.Since(r.began)
		evs, upto, whole, err := f.Logs.PollNewest(ctx, users.Name, index, c, at, wait)
		wait = 0
		switch {
		case err == nil:
			wait = shard.UntilMultiple(revocationPoll)
			f.revoke(evs)
			at = upto
			if whole {
				r.whole[index].Store(int64(asked))
			}
		case errors.Is(err, shard.ErrTrimmed), errors.Is(err, shard.ErrAhead):
			f.Log.Error("failed to follow session revocations", "shard", index, "error", err)
			at = f.load(ctx, c) // the cursor is invalid; missed revocations lapse with their tokens
		default:
			backOff(ctx)
		}
	}
}

// Includes reports whether the gateway knows every revocation up to a position in a users log.
func (r *Revocations) Includes(ctx context.Context, logs shard.Source, p domain.Position) bool {
	at := r.applied[p.Shard].Load()
	return at != nil && !shard.Pending(ctx, logs, Revokes, *at, p)
}

// Applied reports whether the gateway knows every revocation that the logs contain now.
func (r *Revocations) Applied(ctx context.Context, logs EventLogs) bool {
	for i := range r.applied {
		at := r.applied[i].Load()
		if at == nil {
			return false
		}
		c := shard.Consumer{Service: RevocationConsumer, Shard: i, Want: Revokes}
		if evs, _, _, err := logs.PollNewest(ctx, users.Name, i, c, *at, 0); err != nil || len(evs) > 0 {
			return false
		}
	}
	return true
}

// load applies the recent revocations, and returns how far it has read. It retries until it succeeds or ctx ends.
func (f Feed) load(ctx context.Context, c shard.Consumer) (at shard.Cursor) {
	for ctx.Err() == nil {
		from, head, err := f.Logs.Window(ctx, users.Name, c.Shard, f.Now().Add(-revocationWindow))
		for at = from; err == nil && at.Seq < head.Seq && ctx.Err() == nil; {
			var evs []domain.Event
			evs, at, _, err = f.Logs.PollNewest(ctx, users.Name, c.Shard, c, at, revocationRetry)
			f.revoke(evs)
		}
		if err == nil {
			return at
		}
		f.Log.Debug("session revocations not available yet", "shard", c.Shard, "error", err)
		backOff(ctx)
	}
	return at
}

func (f Feed) revoke(evs []domain.Event) {
	for i := range evs {
		switch e := evs[i].Data.(type) {
		case *domain.SessionEnded:
			f.Gateway.Revoke(e.User, e.Session, e.At)
		case *domain.UserChanged:
			f.Gateway.RoleChanged(e.User.ID)
		}
	}
}

func backOff(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(revocationRetry):
	}
}
