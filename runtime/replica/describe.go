package replica

import "fmt"

// Describe returns the replica's Raft state on one line, for diagnostics. Entries appear as index@term. It works even
// if Raft's main goroutine is blocked, so the values may be from slightly different moments.
func (r *Replica) Describe() string {
	s := r.raft.Stats()
	_, leader := r.raft.LeaderWithID()
	first, last := r.log.bounds()
	return fmt.Sprintf("%s in term %s, leader %q, stored log %d..%d, last entry %s@%s, snapshot %s@%s, "+
		"committed %s, applied %d, log pins %d, members %v",
		s["state"], s["term"], leader, first, last, s["last_log_index"], s["last_log_term"],
		s["last_snapshot_index"], s["last_snapshot_term"], s["commit_index"], r.Applied(), r.held.Load(), r.Members())
}
