package control

import (
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// A Survivor is the only remaining node of a cluster.
type Survivor struct {
	Node   string
	Number uint64 // the new incarnation and replica number; must exceed every number allocated so far
	At     time.Time
}

// A Rewrite replaces the value of a key in the control state. A nil Value deletes the key.
type Rewrite struct {
	Key   shard.Key
	Value []byte
}

// Survive returns the writes that reduce the cluster to the surviving node, with one replica of every shard. The other
// members are removed, and can rejoin only with an empty disk and a new token. If the cluster has no map yet, there are
// no writes.
func Survive(v *shard.View, s Survivor) ([]Rewrite, error) {
	var h clusterHead
	if !v.Get(headKey(), &h) {
		return nil, nil
	}

	var out []Rewrite
	put := func(k shard.Key, value any) { out = append(out, Rewrite{k, wire.Marshal(value)}) }
	found := false
	for _, m := range members(v) {
		if m.Node != s.Node {
			out = append(out, Rewrite{memberKey(m.Node), nil})
			put(formerKey(m.Node), s.At)
			continue
		}
		found = true
		m.Incarnation = s.Number
		m.State = domain.MemberUp
		put(memberKey(m.Node), &m)
	}

	if !found {
		return nil, fmt.Errorf("control: node %s is not a member of cluster %s", s.Node, h.Cluster)
	}

	for _, p := range placements(v) {
		p.Replicas = []domain.ReplicaPlace{{
			Node:  s.Node,
			ID:    domain.ReplicaID(s.Node, s.Number),
			Stage: domain.StageVoter,
		}}
		put(placeKey(p.Service, p.Shard), &p)
	}

	h.Version++
	h.Recovery = s.Number
	h.Next = max(h.Next, s.Number+1)
	put(headKey(), &h)
	return out, nil
}
