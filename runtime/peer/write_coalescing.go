package peer

import (
	"net"
	"sync"
)

const (
	// recordBytes is what one record of TLS holds at most.
	recordBytes = 16 << 10
	// gatherBytes is how much is written to a socket at a time.
	gatherBytes = 256 << 10
)

// gather stands below TLS, which writes each of its records by itself: of a large write, it makes few. What is sent
// through the cluster is mostly states of 100 MB and more, and a third of the processor time of sending them went into
// waking the other side up for each record.
type gather struct {
	net.Conn

	mu      sync.Mutex
	holding bool
	held    []byte
	err     error // the first; what follows would not be understood
}

// Write implements net.Conn.
func (g *gather) Write(p []byte) (int, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.err != nil:
		return 0, g.err
	case !g.holding:
		return g.Conn.Write(p)
	}
	if g.held = append(g.held, p...); len(g.held) >= gatherBytes {
		g.release()
	}
	return len(p), g.err
}

// release writes what is held. held: mu
func (g *gather) release() {
	if g.err == nil && len(g.held) > 0 {
		_, g.err = g.Conn.Write(g.held)
	}
	g.held = g.held[:0]
}

// buffers are for what is held.
var buffers = sync.Pool{New: func() any { return new(make([]byte, 0, gatherBytes+2*recordBytes)) }}

// together lets write, which writes to TLS, write in large pieces.
func (g *gather) together(write func() (int, error)) (int, error) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	g.hold(*buffer)
	n, err := write()
	if late := g.hold(nil); err == nil && late != nil {
		return 0, late
	}
	return n, err
}

// hold begins to hold what is written, in a buffer, or ends it.
func (g *gather) hold(buffer []byte) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.release()
	g.holding, g.held = buffer != nil, buffer
	return g.err
}
