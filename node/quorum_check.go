package node

// HasQuorum reports whether this node has been in contact with a majority within leaseLife, and is not half connected.
// Load balancers see the result at /quorumz. It does not block.
func (n *Node) HasQuorum() bool { return n.site.valid() && !n.links.Report().HalfConnected }
