package node

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// reachPatience is how long a transfer of leadership waits until the next leader is connected to the others. Without that it only takes longer.
const reachPatience = 500 * time.Millisecond

// whichShard names a shard.
type whichShard struct {
	Service string `cbor:"1,keyasint"`
	Shard   int    `cbor:"2,keyasint"`
}

// prepareTransfer tells a node that it is about to lead a shard.
func (n *Node) prepareTransfer(node string, key shardKey) {
	ctx, cancel := context.WithTimeout(n.life, reachPatience)
	defer cancel()
	if _, err := call[nothing](ctx, n, node, callReachOut, whichShard{key.service, key.index}); err != nil {
		n.log.Debug("failed to prepare the next leader", "group", system.Name(key.service, key.index), "node", node, "error", err)
	}
}

// reachOut connects this node's replica of a shard to the others, because it is about to lead them.
func (n *Node) reachOut(_ context.Context, _ string, s whichShard) (nothing, error) {
	g := n.replicaOf(shardKey{s.Service, s.Shard})
	if g == nil {
		return nothing{}, domain.Errorf(domain.Unavailable, "This node has no replica of %s.", system.Name(s.Service, s.Shard))
	}
	g.replica.ReachOut()
	return nothing{}, nil
}
