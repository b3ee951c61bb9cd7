package node

func (n *Node) configuredReplication() int { return 0 }
