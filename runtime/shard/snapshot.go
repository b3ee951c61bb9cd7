package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
)

// A Snapshot is a copy of a shard's state, taken during a [Freeze]. It must be closed before the store is.
type Snapshot struct {
	shard store.ShardID
	view  *pebble.Snapshot
	spec  Spec
}

// Snapshot takes a snapshot of this replica, which need not be the leader. It returns Unavailable if the replica has
// not applied the freeze with the given id, or if that freeze has ended, because the snapshot would then be
// inconsistent with those of other shards.
func (a *Actor) Snapshot(id string) (*Snapshot, error) {
	view := a.log.DB().NewSnapshot()
	meta, err := readMeta(view, a.shard)
	var applied uint64
	if err == nil {
		applied, err = store.Uint64(view, store.AppliedKey(a.shard))
	}
	// A snapshot install writes the applied index last. Without it, the state is only partly replaced.
	if err == nil && (applied < meta.Base || meta.Freeze.ID != id || !meta.Freeze.holds(meta.Time)) {
		err = domain.Errorf(domain.Unavailable, "Shard %v is not frozen on this node.", a.shard)
	}
	if err != nil {
		return nil, domain.Wrap("shard.Snapshot", errors.Join(err, view.Close()))
	}
	return &Snapshot{a.shard, view, a.cfg.Spec()}, nil
}

// WriteTo writes the snapshot in the format of [ReadCut], after passing state values through [Spec.Redact].
func (c *Snapshot) WriteTo(w io.Writer) (int64, error) {
	n := &countingWriter{w: w}
	var redact func(k, v []byte) ([]byte, error)
	if c.spec.Redact != nil {
		redact = func(k, v []byte) ([]byte, error) {
			if store.Kind(k[0]) != store.KindState {
				return v, nil
			}
			return c.spec.Redact(Key(k[1:]), v)
		}
	}
	err := replica.WriteCut(n, c.view, c.shard, redact)
	return n.written, err
}

// Close releases the database snapshot.
func (c *Snapshot) Close() error { return c.view.Close() }

type countingWriter struct {
	w       io.Writer
	written int64
}

func (c *countingWriter) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.written += int64(n)
	return n, err
}

// A Producer names the event log of a shard.
type Producer struct {
	Service string
	Shard   int
}

// CutInfo holds a snapshot's positions in its own logs and in those of its producers.
type CutInfo struct {
	Applied uint64 // Raft index of the last command in the snapshot
	Meta
	Cursors map[Producer]Cursor
}

// ReadCut reads a snapshot, checks that its events are contiguous, and returns its positions. It passes every record to
// each, which may be nil. The key excludes the shard and kind, and key and value are valid only during the call. As
// with [replica.ReadCut], the snapshot is known to be intact only if the error is nil.
func ReadCut(src io.Reader, id store.ShardID, each func(kind store.Kind, key, value []byte) error) (CutInfo, error) {
	r := &cutReader{info: CutInfo{Meta: Meta{First: 1, Epoch: 1}, Cursors: map[Producer]Cursor{}}}
	var err error
	r.info.Applied, err = replica.ReadCut(src, id, func(key, value []byte) error {
		kind := store.Kind(key[0])
		if err := r.pair(kind, key[1:], value); err != nil {
			return err
		}
		if each == nil {
			return nil
		}
		return each(kind, key[1:], value)
	})
	if err == nil && (r.events != r.info.Head+1-r.info.First || r.info.First > r.info.Head+1) {
		err = fmt.Errorf("shard %v: the snapshot contains %d of the events %d to %d", id, r.events, r.info.First, r.info.Head)
	}
	if err == nil && r.info.Applied < r.info.Base {
		err = fmt.Errorf("shard %v: the snapshot was taken at entry %d, but records entry %d as executed", id,
			r.info.Applied, r.info.Base)
	}
	return r.info, err
}

type cutReader struct {
	info   CutInfo
	events uint64
}

func (r *cutReader) pair(kind store.Kind, key, value []byte) (err error) {
	switch kind {
	case store.KindMeta:
		return r.info.record(key, value)
	case store.KindEvent:
		if len(key) != 8 || binary.BigEndian.Uint64(key) != r.info.First+r.events {
			return fmt.Errorf("event %x follows event %d", key, r.info.First+r.events-1)
		}
		r.events++
	case store.KindCursor:
		p, c, err := decodeCursor(key, value)
		r.info.Cursors[p] = c
		return err
	case store.KindState, store.KindDedupe, store.KindDead, store.KindErasureIndex:
	default:
		return fmt.Errorf("key %x%x has a kind that is unknown to this version", kind, key)
	}
	return nil
}

// record decodes a [store.KindMeta] record. These sort before the events.
func (i *CutInfo) record(key, value []byte) error {
	switch string(key) {
	case string(metaKey):
		m, err := decodeMeta(value)
		m.Freeze = i.Freeze
		i.Meta = m
		return err
	case string(freezeKey):
		f, err := decodeFreeze(value)
		i.Freeze = f
		return err
	}
	return fmt.Errorf("record %q is unknown to this version", key)
}

func decodeCursor(key, value []byte) (Producer, Cursor, error) {
	name, number, ok := bytes.Cut(key, []byte{'/'})
	if !ok || len(number) != 2 || len(value) != 16 {
		return Producer{}, Cursor{}, fmt.Errorf("cursor %x has an unknown format", key)
	}
	return Producer{string(name), int(binary.BigEndian.Uint16(number))},
		Cursor{binary.BigEndian.Uint64(value), binary.BigEndian.Uint64(value[8:])}, nil
}

// CheckCuts verifies that the snapshots of a cluster's shards are mutually consistent: every cursor must be in the
// epoch and the retained range of its producer's log.
func CheckCuts(cuts map[Producer]CutInfo) error {
	var errs []error
	for who, c := range cuts {
		for from, at := range c.Cursors {
			log, ok := cuts[from]
			switch {
			case !ok:
				errs = append(errs, fmt.Errorf("%s/%d reads %s/%d, which is missing", who.Service, who.Shard,
					from.Service, from.Shard))
			case at.Epoch != log.Epoch:
				errs = append(errs, fmt.Errorf("%s/%d reads epoch %d of %s/%d, which is in epoch %d", who.Service, who.Shard,
					at.Epoch, from.Service, from.Shard, log.Epoch))
			case at.Seq > log.Head:
				errs = append(errs, fmt.Errorf("%s/%d has read event %d of %s/%d, which ends with event %d", who.Service, who.Shard,
					at.Seq, from.Service, from.Shard, log.Head))
			case at.Seq+1 < log.First:
				errs = append(errs, fmt.Errorf("%s/%d has read up to event %d of %s/%d, which begins with event %d", who.Service,
					who.Shard, at.Seq, from.Service, from.Shard, log.First))
			}
		}
	}
	return errors.Join(errs...)
}
