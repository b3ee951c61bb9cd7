package cluster

import (
	"sync"
)

// readyNodes tracks the nodes that pass their readiness check.
type readyNodes struct {
	c *Cluster

	mu    sync.Mutex
	nodes []*Node
	next  int
}

// look refreshes the list by probing every live node.
func (r *readyNodes) look() {
	var ready []*Node
	for _, n := range r.c.Live() {
		if n.Ready() {
			ready = append(ready, n)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.nodes = ready
}

// pick returns the next ready node in round-robin order, or nil if there is none.
func (r *readyNodes) pick() *Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.nodes) == 0 {
		return nil
	}
	r.next++
	return r.nodes[r.next%len(r.nodes)]
}
