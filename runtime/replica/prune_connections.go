package replica

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// pruneEvery is the interval at which connections to removed replicas are released.
const pruneEvery = time.Minute

// runPruning calls pruneConnections periodically, until Raft stops.
func (r *Replica) runPruning(t *netTransport) {
	for r.sleep(pruneEvery) {
		r.pruneConnections(t)
	}
}

// pruneConnections releases the outbound connections to replicas that have left the group. Raft's transport drops a
// pooled connection only when a request on it fails, and a removed replica's ID is never used again. Each of these
// connections would keep a file descriptor and a 256 KiB buffer until this replica closes.
func (r *Replica) pruneConnections(t *netTransport) {
	links := t.layer.outbound() // before the members, so that a link to a new member cannot look stale
	members := r.Members()
	stale := slices.DeleteFunc(links, func(l *link) bool {
		return slices.ContainsFunc(members, func(m Member) bool { return m.ID == l.id })
	})
	for _, l := range stale {
		_ = l.Close()
	}

	// Each failed request evicts one closed connection from the pool. The only direct way, CloseStreams, would also
	// end the connections of the remaining members.
	for _, l := range stale {
		r.transport.warmUp(raft.ServerID(r.cfg.ID), raft.ServerID(l.id), raft.ServerAddress(l.node))
	}
}

// outbound returns the open connections that this replica has dialed.
func (s *streamLayer) outbound() []*link {
	s.mu.Lock()
	defer s.mu.Unlock()
	var links []*link
	for l := range s.links {
		if l.dialed {
			links = append(links, l)
		}
	}
	return links
}
