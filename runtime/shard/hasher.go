package shard

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
)

const (
	// hashIndexTimeout is how long a hash waits for its index to be chosen and applied.
	hashIndexTimeout = 20 * time.Second
	// hashAbandonedAfter ends a hash for which nobody waits, because its snapshot keeps deleted data on disk.
	hashAbandonedAfter = time.Minute
	// hashStepBytes is how much is hashed between two pauses.
	hashStepBytes = 1 << 20
)

var (
	errHashUnknown = domain.Errorf(domain.Unavailable,
		"The replica is not part of this comparison. It was unavailable, or another comparison has started.")
	errHashBehind = domain.Errorf(domain.Unavailable, "The replica is behind the others.")
)

// A Hasher hashes a replica's state at a log index that all replicas share, while entries continue to be applied.
//
// The caller runs Begin on every replica, and passes the highest result to each one's Choose. From Begin on, a replica
// keeps a database snapshot after each entry, so it either has the chosen state or will reach it. Nothing is written to
// the log.
type Hasher struct {
	shard store.ShardID
	db    *pebble.DB

	mu     sync.Mutex // held while a job is replaced
	closed bool
	job    atomic.Pointer[hashJob]
}

type hashJob struct {
	id      domain.ID
	history *snapshotHistory
	cancel  context.CancelFunc
	abandon *time.Timer
	bytes   atomic.Uint64

	done chan struct{} // closed after sum and err are set, and all snapshots are released
	sum  [32]byte
	err  error
}

// Hasher returns the hasher of this replica, which need not be the leader.
func (a *Actor) Hasher() *Hasher { return &a.cfg.Machine.hasher }

// Begin cancels any earlier hash, and returns the lowest index that Choose accepts.
func (h *Hasher) Begin(id domain.ID) (uint64, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return 0, errHashUnknown
	}
	h.stopJob()

	ctx, cancel := context.WithCancel(context.Background())
	job := &hashJob{
		id:      id,
		history: newSnapshotHistory(h.db),
		cancel:  cancel,
		abandon: time.AfterFunc(hashAbandonedAfter, cancel),
		done:    make(chan struct{}),
	}
	h.job.Store(job) // before the first snapshot, so that no later entry is missed
	index, err := job.history.addCurrent(h.shard)

	go func() {
		defer close(job.done)
		defer job.history.close()
		job.sum, job.err = job.run(ctx, h.shard)
	}()
	if err != nil {
		h.stopJob()
	}
	return index, err
}

// Choose sets the index at which the state is hashed.
func (h *Hasher) Choose(id domain.ID, index uint64) {
	if job := h.job.Load(); job != nil && job.id == id {
		job.history.choose(index)
	}
}

// Wait returns the hash when it is complete, or its progress when ctx is done.
func (h *Hasher) Wait(ctx context.Context, id domain.ID) (domain.ReplicaHash, error) {
	var result domain.ReplicaHash
	job := h.job.Load()
	if job == nil || job.id != id {
		return result, errHashUnknown
	}

	job.abandon.Reset(hashAbandonedAfter)
	select {
	case <-job.done:
		if errors.Is(job.err, context.Canceled) {
			return result, errHashUnknown
		}
		if job.err != nil {
			return result, job.err
		}
		result.Hash = hex.EncodeToString(job.sum[:])
	case <-ctx.Done():
	}

	result.Index = job.history.chosenIndex()
	result.Bytes = job.bytes.Load()
	return result, nil
}

// applied is called after each entry, and before the next one is applied.
func (h *Hasher) applied(index uint64) {
	if job := h.job.Load(); job != nil {
		job.history.add(index)
	}
}

// close returns when the hasher no longer uses the database.
func (h *Hasher) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	h.stopJob()
}

func (h *Hasher) stopJob() {
	if job := h.job.Swap(nil); job != nil {
		job.abandon.Stop()
		job.cancel()
		<-job.done
	}
}

// run pauses for as long as it works, so that it takes at most half of one core and of the disk's time.
func (j *hashJob) run(ctx context.Context, shard store.ShardID) ([32]byte, error) {
	view, err := j.history.awaitChosen(ctx, hashIndexTimeout)
	if err != nil {
		return [32]byte{}, err
	}

	meta := store.StateKey(shard, store.KindMeta, metaKey)
	stepEnd := uint64(hashStepBytes)
	stepBegan := time.Now()
	return store.HashFunc(view, shard, func(key, value []byte) ([]byte, error) {
		if bytes.Equal(key, meta) { // the later fields differ on a healthy replica that ran an older release
			value = value[:min(len(value), metaLen)]
		}

		total := j.bytes.Add(uint64(len(key) + len(value)))
		if total < stepEnd {
			return value, nil
		}

		pause(ctx, time.Since(stepBegan))
		stepEnd = total + hashStepBytes
		stepBegan = time.Now()
		return value, ctx.Err()
	})
}
