package node

import (
	"context"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
)

// behindAfter is how long a shard may have no known leader before this node counts as behind. It is longer than a
// leader election.
const behindAfter = 4 * time.Second

// lagMonitor detects that this node has stopped receiving changes from the others.
type lagMonitor struct {
	since  map[shardKey]time.Time // when each shard's leader was lost; used by one goroutine
	behind atomic.Bool
}

// look updates behind from the shards' leaders. It is called about once a second.
func (l *lagMonitor) look(n *Node, now time.Time) {
	if l.since == nil {
		l.since = map[shardKey]time.Time{}
	}
	m, _ := n.members.Current()
	behind := false
	for i := range m.Placements {
		p := &m.Placements[i]
		if p.Service == control.Name { // the read model does not follow it
			continue
		}
		k := shardKey{p.Service, p.Shard}
		if sh := n.sys.Shard(p.Service, p.Shard); sh == nil || sh.Leader() != "" {
			delete(l.since, k)
		} else if _, ok := l.since[k]; !ok {
			l.since[k] = now
		}
		if at, ok := l.since[k]; ok && now.Sub(at) >= behindAfter {
			behind = true
		}
	}
	l.behind.Store(behind)
}

// Behind implements gateway.Health.
func (n *Node) Behind() bool { return n.lag.behind.Load() || n.store.Hangs() }

// dismissListeners ends the event streams while the disk is stalled, until running ends. This node receives no changes
// during a stall, so clients should reconnect to another one.
func (n *Node) dismissListeners(running context.Context) {
	for running.Err() == nil {
		if n.store.Hangs() {
			n.gateway.Dismiss()
		}
		n.pause(running, time.Second)
	}
}

// Format implements gateway.Health.
func (n *Node) Format() int { return n.members.Format() }
