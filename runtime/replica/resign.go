package replica

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"
)

// Resign gives up leadership, provided that a voter on an eligible node responds to heartbeats. It does nothing on a
// follower, and may take as long as [Replica.Transfer].
//
// A transfer needs a successor with the whole log, which a path that drops large packets prevents. The leader then
// sends no more requests in its term, as with a stalled disk, and the followers elect one of themselves.
func (r *Replica) Resign(eligible func(node string) bool) {
	term := r.raft.CurrentTerm()
	if !r.leads(term) {
		return
	}

	voters, err := r.transferTargets("")
	if err != nil {
		return
	}

	voters = slices.DeleteFunc(voters, func(s raft.Server) bool { return !eligible(string(s.Address)) })
	next, found := r.successor(voters, term)
	if found && errors.Is(r.Transfer(string(next.ID)), errTransfer) {
		r.resigned.Store(term)
	}
}
