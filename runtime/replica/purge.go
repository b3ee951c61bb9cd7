package replica

import "github.com/hashicorp/raft"

// Purge makes the state durable, and deletes the log entries that already existed at the previous call, or when the
// replica was opened. It ignores the compaction thresholds, which an idle group would not reach for years. A follower
// that lacks the deleted entries needs a snapshot.
func (r *Replica) Purge() error {
	r.endLogWithBarrier()
	first, last := r.log.bounds()
	old := min(r.purgeable.Swap(last), max(last, 1)-1) // Raft needs the last entry
	if first == 0 || old < first {
		return nil
	}

	if r.held.Load() > 0 || r.running.Swap(true) {
		return nil // a follower still needs the entries, or a compaction is running
	}
	defer r.running.Store(false)

	if err := r.compact(); err != nil {
		return err
	}

	old = min(old, r.compacted())
	if old < first {
		return nil
	}
	return r.log.DeleteRange(first, old)
}

// endLogWithBarrier lets a leader append an empty entry after its last command, so that every replica can delete that
// command. Even a deletion contains its key, which can be an email address.
func (r *Replica) endLogWithBarrier() {
	_, last := r.log.bounds()
	if last != r.Applied() || r.raft.State() != raft.Leader || !r.beginAppend() {
		return
	}
	defer r.endAppend()

	_ = r.await(r.raft.Barrier(0)) // if leadership is lost, the next leader appends an empty entry
}
