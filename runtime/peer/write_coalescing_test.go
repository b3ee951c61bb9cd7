package peer

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
)

// tap counts what is written to a connection. If stuck, nothing that is written gets through until it is closed.
type tap struct {
	net.Conn
	writes  int
	stuck   bool
	writing chan struct{} // closed when a stuck write has begun
	closed  chan struct{}
	once    sync.Once
}

func (c *tap) Write(p []byte) (int, error) {
	c.writes++
	if !c.stuck {
		return c.Conn.Write(p)
	}
	close(c.writing)
	<-c.closed
	return 0, net.ErrClosed
}

func (c *tap) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

// tapped opens a stream with a tap below it.
func tapped(t *testing.T) (*stream, *tap) {
	w := newWorld(t)
	w.node("n1", nil)
	conn, err := w.quietNode("n2", nil).Open(t.Context(), "n1", "echo", nil)
	if err != nil {
		t.Fatal(err)
	}
	s := conn.(*stream)
	c := &tap{Conn: s.below.Conn, writing: make(chan struct{}), closed: make(chan struct{})}
	s.below.Conn = c
	return s, c
}

// TestLargeWrites: what is written arrives as it is, in few pieces, whatever the sizes.
func TestLargeWrites(t *testing.T) {
	s, c := tapped(t)
	defer s.Close()
	if _, err := io.CopyN(io.Discard, s, int64(len("n2::"))); err != nil {
		t.Fatal(err)
	}
	rng := rand.New(rand.NewPCG(1, 2))
	sent := make([]byte, 3<<20)
	for i := range sent {
		sent[i] = byte(rng.Uint32())
	}
	got := make(chan []byte)
	go func() {
		b := make([]byte, len(sent))
		n, _ := io.ReadFull(s, b)
		got <- b[:n]
	}()
	for left := sent; len(left) > 0; {
		n := min(len(left), 1+rng.IntN([]int{100, recordBytes + 2, 4 * coalesceBytes}[rng.IntN(3)]))
		before := c.writes
		if wrote, err := s.Write(left[:n]); err != nil || wrote != n {
			t.Fatalf("%d of %d bytes were written (%v)", wrote, n, err)
		}
		if pieces := c.writes - before; pieces > 2+n/coalesceBytes {
			t.Errorf("%d bytes were written in %d pieces", n, pieces)
		}
		left = left[n:]
	}
	if b := <-got; !bytes.Equal(b, sent) {
		t.Errorf("%d bytes came back, or others than the %d that were sent", len(b), len(sent))
	}
}

// TestCloseWhileWriting: Close ends a write whose records nobody takes, and does not wait for it.
func TestCloseWhileWriting(t *testing.T) {
	s, c := tapped(t)
	c.stuck = true
	ended := make(chan error)
	go func() {
		_, err := s.Write(make([]byte, 2*recordBytes))
		ended <- err
	}()
	<-c.writing
	_ = s.Close()
	if err := <-ended; !errors.Is(err, net.ErrClosed) {
		t.Errorf("the write ended with %v", err)
	}
	if _, err := s.Write([]byte("x")); err == nil {
		t.Error("something can be written behind what was lost")
	}
}
