package connlimit

import (
	"net"
	"testing"
	"testing/synctest"
	"time"
)

type client struct {
	net.Conn
	address string
	closed  bool
}

func (c *client) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.address)} }

func (c *client) Close() error {
	c.closed = true
	return nil
}

func TestOneNetworkCannotKeepOthersOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := NewSet(3)
		add := func(address string, want bool) (*client, func()) {
			t.Helper()
			c := &client{address: address}
			remove, ok := s.Add(c)
			if ok != want {
				t.Fatalf("%s: admitted is %t", address, ok)
			}
			return c, remove
		}
		friend, leave := add("192.0.2.1", true)
		first, removeFirst := add("2001:db8::1", true)
		second, _ := add("2001:db8::2", true)
		add("2001:db8::3", false)

		add("192.0.2.2", true)
		if !first.closed || second.closed || friend.closed {
			t.Error("want only the oldest connection of the busiest network closed")
		}
		removeFirst()
		add("2001:db8::3", false)

		leave()
		add("2001:db8::3", true)
		<-time.After(patience)
		add("2001:db8::4", true)
		if !second.closed || friend.closed || len(s.members) != 3 || len(s.counts) != 2 {
			t.Error("want an old connection replaced by one from its own network")
		}
	})
}
