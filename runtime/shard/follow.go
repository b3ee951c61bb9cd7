package shard

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"ticketing/domain"
)

// loadChunk is the number of items that a bootstrap passes to the projection at a time.
const loadChunk = 256

// A Projection is a read model: a consumer whose state is not replicated by Raft, and can be discarded and rebuilt.
type Projection interface {
	// Cursor returns the position up to which a producer shard's log has been applied. ok is false if there is none.
	Cursor(producer string, shard int) (c Cursor, ok bool)
	// Apply applies events and advances the cursor atomically.
	Apply(producer string, shard int, from Cursor, events []domain.Event, to Cursor) error
	// Load adds items from a consistent snapshot of the producer's state, given as the events that create them.
	Load(producer string, shard int, events []domain.Event) error
	// Loaded completes a bootstrap. The loaded items are the state as of the cursor.
	Loaded(producer string, shard int, to Cursor) error
}

// An Exporter reads the event logs and the state of shards, on this node or another.
type Exporter interface {
	Source
	// Export streams a consistent snapshot of a shard's state to take, as the events that create it, and returns the
	// log cursor that corresponds to the snapshot. take owns each slice.
	Export(ctx context.Context, producer string, shard int, take func([]domain.Event) error) (Cursor, error)
}

// ErrPartial means that a projection has loaded only a part of a snapshot.
var ErrPartial = errors.New("shard: the snapshot was loaded only in part")

// Follow keeps a projection up to date with one producer shard until ctx is done, polling as the consumer name. If the
// projection has no cursor, it must have nothing of the shard, and Follow first loads the shard's state.
//
// A snapshot does not say what was deleted, so Follow never loads one over existing items. It returns [ErrTrimmed],
// [ErrAhead] or [ErrPartial] instead, and the caller must replace the projection. It retries after any other error.
func Follow(ctx context.Context, p Projection, name string, from Exporter, producer string, index int,
	log *slog.Logger) error {
	f := follower{p, Consumer{Service: name, Shard: index}, from, producer, index}
	for ctx.Err() == nil {
		at, ok := p.Cursor(producer, index)
		var err error
		if !ok {
			err = f.bootstrap(ctx)
		} else {
			err = f.follow(ctx, at)
		}
		if err == nil || ctx.Err() != nil {
			continue
		}

		if errors.Is(err, ErrTrimmed) || errors.Is(err, ErrAhead) || errors.Is(err, ErrPartial) {
			return fmt.Errorf("%s/%02d: %w", producer, index, err)
		}
		if !errors.Is(err, ErrNoLog) {
			log.Error("projection failed to follow the event log", "projection", name, "producer", producer,
				"shard", index, "error", err)
		}
		pause(ctx, followRetry)
	}
	return nil
}

// followRetry is how long a follower waits after an error.
const followRetry = 500 * time.Millisecond

// A follower feeds one producer shard's log into a projection.
type follower struct {
	p        Projection
	consumer Consumer
	from     Exporter
	producer string
	index    int
}

func (f follower) follow(ctx context.Context, at Cursor) error {
	durable := at
	seen := at
	for ctx.Err() == nil {
		evs, upto, err := f.from.Poll(ctx, f.producer, f.index, f.consumer, seen, durable.Seq, pollWait)
		if err != nil {
			return err
		}
		seen = upto
		if len(evs) == 0 && upto.Seq-durable.Seq < idleFlush {
			continue
		}
		if err := f.p.Apply(f.producer, f.index, durable, evs, upto); err != nil {
			return fmt.Errorf("shard: applying events %d…%d: %w", durable.Seq+1, upto.Seq, err)
		}
		durable = upto
		if len(evs) < pollEvents { // a full poll means that the projection is behind
			pause(ctx, lingerAfter(len(evs)))
		}
	}
	return nil
}

// bootstrap loads a consistent snapshot of the shard's state into the projection.
func (f follower) bootstrap(ctx context.Context) error {
	begun := false
	at, err := f.from.Export(ctx, f.producer, f.index, func(evs []domain.Event) error {
		begun = true
		return f.p.Load(f.producer, f.index, evs)
	})
	if err == nil {
		err = f.p.Loaded(f.producer, f.index, at)
	}
	if err != nil && begun {
		return fmt.Errorf("%w: %w", ErrPartial, err)
	}
	return err
}

// Export streams this replica's state, as described for [Exporter].
func (a *Actor) Export(take func([]domain.Event) error) (Cursor, error) {
	var at Cursor
	spec := a.cfg.Spec()
	var chunk []domain.Event
	flush := func() error {
		full := chunk
		chunk = nil
		return take(full)
	}
	emit := func(d domain.EventData) error {
		typ, subject, author, rev := d.Header()
		chunk = append(chunk, domain.Event{Type: typ, Subject: subject, Author: author, Rev: rev, Data: d})
		if len(chunk) < loadChunk {
			return nil
		}
		return flush()
	}
	err := a.Read(func(v *View) error {
		meta, err := readMeta(v.db, a.shard)
		if err != nil {
			return err
		}
		at = Cursor{meta.Epoch, meta.Head}
		if spec.Export != nil {
			return spec.Export(v, emit)
		}
		return nil
	})
	if err == nil && len(chunk) > 0 {
		err = flush()
	}
	return at, err
}
