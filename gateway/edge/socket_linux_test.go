package edge

import (
	"io"
	"net"
	"testing"
	"time"

	"ticketing/test/testutil/poll"
)

// blockedSocket returns a connection in a budget whose client has not read what it was sent.
func blockedSocket(t *testing.T) (ours *conn, theirs net.Conn, written int) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if theirs, err = net.Dial("tcp", ln.Addr().String()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { theirs.Close() })
	accepted, err := (&listener{Listener: ln}).Accept()
	if err != nil {
		t.Fatal(err)
	}

	ours = unwrapConn(accepted)
	data := make([]byte, 8<<20)
	poll.Until(t, "nothing more goes in", func() bool {
		_ = ours.SetWriteDeadline(time.Now().Add(300 * time.Millisecond))
		n, _ := ours.Conn.Write(data)
		written += n
		return n == 0 && unsentBytes(ours.Conn) > 0
	})
	ours.own = newBudget(1<<30, 1<<30).charge(ours, 1, connectionCost)
	return ours, theirs, written
}

func TestSocketOfAClientThatDoesNotReadStaysSmall(t *testing.T) {
	t.Parallel()
	c, _, _ := blockedSocket(t)
	defer c.Conn.Close()
	if size := socketMemory(c.Conn); size == 0 || size > 4*maxUnsent {
		t.Errorf("the socket holds %d bytes", size)
	}

	c.beginWork()
	(&connectionBudget{budget: c.own.budget}).measureSockets()
	if c.own.budget.used.Load() == connectionCost {
		t.Error("the socket is not charged")
	}
}

func TestClosedConnectionCountsUntilItsDataIsSent(t *testing.T) {
	t.Parallel()
	for _, evicted := range []bool{false, true} {
		c, client, written := blockedSocket(t)
		b := c.own.budget
		c.Close()
		c.own.release()
		if b.used.Load() == 0 {
			t.Error("the unsent data is not counted")
		}

		released := func() bool { return b.used.Load() == 0 }
		if evicted {
			c.evictNow()
			poll.Until(t, "the data is discarded", released)
		}
		n, err := io.Copy(io.Discard, client)
		if complete := err == nil && int(n) == written; complete == evicted {
			t.Errorf("evicted is %t, and the client gets %d of %d bytes: %v", evicted, n, written, err)
		}
		poll.Until(t, "the connection is released", released)
	}
}
