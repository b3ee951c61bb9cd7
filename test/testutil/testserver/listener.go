package testserver

import (
	"net"

	"ticketing/node"
)

// orderedListener delays each request until the read model has finished the change in progress. A test that has seen
// a change in one list can then expect it in the other lists, the totals and the search results. A read of one item or
// thread proves nothing about them, because the item's service may have answered it.
type orderedListener struct {
	net.Listener
	node *node.Node
}

func (l orderedListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if tcp, ok := c.(*net.TCPConn); ok {
		return orderedConn{tcp, l.node}, nil
	}
	return c, err
}

// orderedConn embeds the concrete type, because the gateway uses its CloseWrite and SyscallConn.
type orderedConn struct {
	*net.TCPConn
	node *node.Node
}

func (c orderedConn) Read(p []byte) (int, error) {
	defer c.node.AwaitReadModel()
	return c.TCPConn.Read(p)
}
