package node

// HasQuorum reports whether this node has been in contact with a majority within leaseLife, and is not giving up its
// shards because of its links or its disk. Load balancers see the result at /quorumz. It does not block.
func (n *Node) HasQuorum() bool {
	return n.site.valid() && !n.links.Report().HalfConnected && !n.links.DiskReport().Yielding
}
