package replica

import (
	"time"

	"github.com/hashicorp/raft"
)

// assume sends entries, and fakes a successful response if no real one arrives promptly. Only the chaos_noquorum build
// uses it, to make the leader commit without a quorum.
func (t *transport) assume(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) {
	heard := make(chan *raft.AppendEntriesResponse, 1)
	sent := *a // Raft reuses the request
	go func() {
		var r raft.AppendEntriesResponse
		if t.Transport.AppendEntries(id, target, &sent, &r) == nil {
			heard <- &r
		}
	}()
	select {
	case r := <-heard:
		*resp = *r
	case <-time.After(10 * time.Millisecond):
		*resp = raft.AppendEntriesResponse{
			Term:    a.Term,
			LastLog: a.PrevLogEntry + uint64(len(a.Entries)),
			Success: true,
		}
	}
}
