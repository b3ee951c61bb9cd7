package shard

import (
	"context"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/runtime/store"
)

// maxHistory limits the snapshots of a history. A snapshot copies no data, but compactions must preserve its versions.
const maxHistory = 4096

// A snapshotHistory keeps a database snapshot for each applied index until an index is chosen, and then only that one.
type snapshotHistory struct {
	db      *pebble.DB
	reached chan *pebble.Snapshot // receives the chosen snapshot, which remains in views

	mu     sync.Mutex
	views  map[uint64]*pebble.Snapshot // by index; nil after close
	chosen bool
	index  uint64
}

func newSnapshotHistory(db *pebble.DB) *snapshotHistory {
	return &snapshotHistory{db: db, reached: make(chan *pebble.Snapshot, 1), views: map[uint64]*pebble.Snapshot{}}
}

// addCurrent adds the current state, and returns its index. Entries may be applied concurrently.
func (h *snapshotHistory) addCurrent(shard store.ShardID) (uint64, error) {
	view := h.db.NewSnapshot()
	index, err := appliedIndex(view, shard)

	h.mu.Lock()
	defer h.mu.Unlock()
	if err != nil || h.views[index] != nil {
		_ = view.Close()
		return index, err
	}
	h.views[index] = view
	return index, nil
}

func appliedIndex(view pebble.Reader, shard store.ShardID) (uint64, error) {
	meta, err := readMeta(view, shard)
	if err != nil {
		return 0, err
	}

	index, err := store.Uint64(view, store.AppliedKey(shard))
	if err == nil && index < meta.Base { // a snapshot transfer writes the index last
		err = errHashBehind
	}
	return index, err
}

// add adds the current state, which must stay at the given index during the call.
func (h *snapshotHistory) add(index uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.views == nil || h.views[index] != nil || len(h.views) >= maxHistory || (h.chosen && index != h.index) {
		return
	}

	h.views[index] = h.db.NewSnapshot()
	if h.chosen {
		h.reached <- h.views[index]
	}
}

// choose releases the snapshots of all other indexes. Only the first call has an effect.
func (h *snapshotHistory) choose(index uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.chosen {
		return
	}

	h.chosen = true
	h.index = index
	for at, view := range h.views {
		if at == index {
			h.reached <- view
			continue
		}
		_ = view.Close()
		delete(h.views, at)
	}
}

func (h *snapshotHistory) chosenIndex() uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.index
}

// awaitChosen returns the state at the chosen index, which is valid until close.
func (h *snapshotHistory) awaitChosen(ctx context.Context, timeout time.Duration) (pebble.Reader, error) {
	select {
	case view := <-h.reached:
		return view, nil
	case <-time.After(timeout):
		return nil, errHashBehind
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (h *snapshotHistory) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, view := range h.views {
		_ = view.Close()
	}
	h.views = nil
}
