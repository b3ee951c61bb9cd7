package node

// HasQuorum reports whether this node has been in contact with a majority within leaseLife. Load balancers see the
// result at /quorumz. It does not block.
func (n *Node) HasQuorum() bool { return n.site.valid() }
