package node

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// reachPatience is how long a leadership transfer waits for the target to connect to the other replicas. The transfer
// also works without that, but more slowly.
const reachPatience = 500 * time.Millisecond

// whichShard identifies a shard in an RPC.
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

// reachOut connects the local replica of a shard to its peers, because it is about to become their leader.
func (n *Node) reachOut(_ context.Context, _ string, s whichShard) (nothing, error) {
	g := n.replicaOf(shardKey{s.Service, s.Shard})
	if g == nil {
		return nothing{}, domain.Errorf(domain.Unavailable, "This node has no replica of %s.", system.Name(s.Service, s.Shard))
	}
	g.replica.ReachOut()
	return nothing{}, nil
}
