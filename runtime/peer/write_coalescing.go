package peer

import (
	"net"
	"sync"
)

const (
	// recordBytes is the maximum payload of a TLS record.
	recordBytes = 16 << 10
	// coalesceBytes is the size of a coalesced socket write.
	coalesceBytes = 256 << 10
)

// A coalescer sits below TLS, which writes each record separately, and merges the records of a large write into a few
// socket writes. Most cluster traffic is snapshots of 100 MB or more, and waking the peer for each record would take a
// third of the CPU time of a transfer.
type coalescer struct {
	net.Conn

	mu      sync.Mutex
	holding bool
	held    []byte
	err     error // sticky, because the TLS stream is unusable after a failed write
}

// Write implements net.Conn.
func (g *coalescer) Write(p []byte) (int, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.err != nil:
		return 0, g.err
	case !g.holding:
		return g.Conn.Write(p)
	}
	if g.held = append(g.held, p...); len(g.held) >= coalesceBytes {
		g.flush()
	}
	return len(p), g.err
}

// flush writes the buffered bytes. g.mu must be held.
func (g *coalescer) flush() {
	if g.err == nil && len(g.held) > 0 {
		_, g.err = g.Conn.Write(g.held)
	}
	g.held = g.held[:0]
}

// buffers pools the coalescing buffers.
var buffers = sync.Pool{New: func() any { return new(make([]byte, 0, coalesceBytes+2*recordBytes)) }}

// coalesce calls write, and coalesces the TLS records that it produces.
func (g *coalescer) coalesce(write func() (int, error)) (int, error) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	g.hold(*buffer)
	n, err := write()
	if late := g.hold(nil); err == nil && late != nil {
		return 0, late
	}
	return n, err
}

// hold flushes, and then starts buffering into buffer, or stops buffering if it is nil.
func (g *coalescer) hold(buffer []byte) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.flush()
	g.holding = buffer != nil
	g.held = buffer
	return g.err
}
