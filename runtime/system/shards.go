package system

import (
	"fmt"
	"maps"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"ticketing/runtime/shard"
)

// Name is the deterministic name of a shard's actor, the same on every node.
func Name(service string, shard int) string { return fmt.Sprintf("%s/shard/%02d", service, shard) }

// A Shard is this node's routing entry for a shard: its local replica, if any, and its last known leader.
type Shard struct {
	Service string
	Index   int
	sys     *System
	local   atomic.Pointer[Local]
	leader  atomic.Pointer[string] // cached leader; nil if unknown
	waiting counter

	mu   sync.Mutex
	news chan struct{} // guarded by mu; closed when a new leader is known; nil without waiters
}

// Local is the actor of a shard's replica on this node, and its mailbox.
type Local struct {
	Ref
	Actor *shard.Actor
}

// Define registers a service's shards. It must be called before any request to the service.
func (s *System) Define(service string, shards int) {
	all := make([]*Shard, shards)
	for i := range all {
		all[i] = &Shard{Service: service, Index: i, sys: s}
	}
	next := maps.Clone(*s.shards.Load())
	next[service] = all
	s.shards.Store(&next)
}

// Shards returns the shards of a service, whether or not this node has replicas of them.
func (s *System) Shards(service string) []*Shard { return (*s.shards.Load())[service] }

// Shard returns a shard, or nil if it does not exist.
func (s *System) Shard(service string, index int) *Shard {
	if all := s.Shards(service); index >= 0 && index < len(all) {
		return all[index]
	}
	return nil
}

// Spawn starts the actor of this node's replica.
func (sh *Shard) Spawn(a *shard.Actor) (Ref, error) {
	ref, err := sh.sys.spawnShard(Name(sh.Service, sh.Index), a)
	if err == nil {
		sh.local.Store(&Local{ref, a})
	}
	return ref, err
}

// Stop stops the actor of this node's replica. After an error, the actor may still be reading the store.
func (sh *Shard) Stop() error {
	if l := sh.local.Swap(nil); l != nil {
		return l.stop()
	}
	return nil
}

// Local returns the actor of this node's replica, or nil if there is none or sh is nil. The replica can stop at any
// time, so callers must keep the result instead of calling Local again.
func (sh *Shard) Local() *shard.Actor {
	if sh == nil {
		return nil
	}
	if l := sh.local.Load(); l != nil {
		return l.Actor
	}
	return nil
}

// Leader returns the last known leader's node, from the local replica or a leader hint. It returns "" if there is none.
func (sh *Shard) Leader() string {
	if n := sh.leader.Load(); n != nil {
		return *n
	}
	if l := sh.local.Load(); l != nil {
		return l.Actor.Leader()
	}
	return ""
}

// SetLeader caches the leader's node. An empty name clears the cache.
func (sh *Shard) SetLeader(node string) {
	switch was := sh.leader.Load(); {
	case node == "":
		sh.leader.Store(nil)
	case was == nil || *was != node:
		sh.leader.Store(&node)
		sh.mu.Lock()
		defer sh.mu.Unlock()
		if sh.news != nil {
			close(sh.news)
			sh.news = nil
		}
	}
}

// leaderChanged returns a channel that is closed when this node learns of a new leader.
func (sh *Shard) leaderChanged() <-chan struct{} {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if sh.news == nil {
		sh.news = make(chan struct{})
	}
	return sh.news
}

// Doubt removes an unresponsive node from the leader cache.
func (sh *Shard) Doubt(node string) { sh.invalidateLeader(node) }

// invalidateLeader clears the cached leader if it is still node, which did not respond or does not lead.
func (sh *Shard) invalidateLeader(node string) {
	if n := sh.leader.Load(); n != nil && *n == node {
		sh.leader.CompareAndSwap(n, nil)
	}
}

// parseName is the inverse of Name.
func parseName(name string) (service string, index int, ok bool) {
	service, number, ok := strings.Cut(name, "/shard/")
	if !ok {
		return "", 0, false
	}
	index, err := strconv.Atoi(number)
	return service, index, err == nil
}
