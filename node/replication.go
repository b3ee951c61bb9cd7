package node

import (
	"context"

	"ticketing/domain"
)

// configuredReplication returns the setting cluster.replication. Only the creation of a cluster applies it, and the
// status reports a value that differs from the cluster's.
func (n *Node) configuredReplication() int { return n.cfg.ClusterReplication }

// RaiseReplication implements [edge.Cluster]. A standalone node accepts it too, for the cluster that it
// may become.
func (n *Node) RaiseReplication(ctx context.Context, c domain.RaiseReplication) error {
	err := n.control.RaiseReplication(ctx, c)
	n.readMap() // so that the next status shows the change
	return err
}
