package replica

import (
	"time"

	"github.com/hashicorp/raft"
)

// assume sends entries and takes them for stored if nothing else is heard in a moment: a leader then waits for nobody.
// It is what a build without quorum does.
func (t *transport) assume(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) {
	heard := make(chan *raft.AppendEntriesResponse, 1)
	sent := *a // raft uses its request again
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
		*resp = raft.AppendEntriesResponse{Term: a.Term, LastLog: a.PrevLogEntry + uint64(len(a.Entries)), Success: true}
	}
}
