package edge

import (
	"cmp"
	"maps"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
)

// What a connection reserves for its buffers and stacks, in bytes. It pays for more as it takes it.
const (
	connectionCost = 40 << 10 // includes a header of headerAllowance, a smallBody and a smallResponse
	tlsCost        = 16 << 10 // includes records of up to tlsAllowance
	streamCost     = 12 << 10
)

const (
	// browserUsage is more than the connections of one browser take.
	browserUsage = 1 << 20

	// Data in sockets counts twice, because it is outside the memory limit. It must fit into what the limit leaves.
	socketWeight = 2
	// receiveBuffer is what Linux accepts by default for a connection that the server does not read.
	receiveBuffer = 128 << 10

	// Sockets are measured while more than fewConnections are open. The interval grows with their number.
	fewConnections     = 8
	socketInterval     = 100 * time.Millisecond
	socketIntervalEach = 100 * time.Microsecond
)

// A connectionBudget bounds what the open connections hold, apart from larger bodies and responses: their buffers,
// their parsed headers, and the data in their sockets.
type connectionBudget struct {
	*budget
	cost      int64 // of a new connection
	measuring atomic.Bool
}

// newConnectionBudget returns a budget of a third of the memory limit. An operator who has chosen the number of
// connections gets room for that many.
func newConnectionBudget(c *Config) *connectionBudget {
	cost := int64(connectionCost)
	if c.TLS != nil {
		cost += tlsCost
	}

	memory := cmp.Or(c.MemoryLimit, assumedMemory)
	limit := memory / 3
	if int64(c.MaxConns) > memory/memoryPerConnection {
		limit = int64(c.MaxConns) * (cost + streamCost)
	}

	b := newBudget(limit, limit)
	b.favorsLighter = true
	b.transferGrace *= 2 // an upload must outlast the stalled one whose reservation it waits for
	return &connectionBudget{budget: b, cost: cost}
}

// maxStreams returns how many event streams leave a third of the budget to other connections.
func (b *connectionBudget) maxStreams() int { return int(b.limit / 3 * 2 / (b.cost + streamCost)) }

// admit charges a new connection, for which the listener has found room.
func (b *connectionBudget) admit(c *conn, client clientID) {
	c.noteProgress() // it may have waited for the server to start
	c.own = b.charge(c, client, b.cost)
	if b.used.Load() <= fewConnections*b.cost {
		return
	}

	c.own.chargeSocket(socketMemory(c.Conn)) // what has arrived while it was in the listener's backlog
	if b.measuring.CompareAndSwap(false, true) {
		time.AfterFunc(socketInterval, b.measureSockets)
	}
}

// makeRoom evicts stalled connections for a new one, and a few more for those that follow. A client with no more
// connections than a browser does not displace its own.
func (b *connectionBudget) makeRoom(newcomer clientID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	used := b.used.Load()
	missing := max(used-b.limit, 0) + b.cost + used/32
	b.evict(missing, func(r *reservation) bool { return r.client != newcomer || r.usage.held > browserUsage })
}

// measureSockets charges each connection for what waits in its socket, which counts toward a container's memory limit.
// A running transfer is exempt, because its buffers only follow its speed, and another budget limits such transfers.
func (b *connectionBudget) measureSockets() {
	b.mu.Lock()
	all := slices.Collect(maps.Keys(b.granted))
	b.mu.Unlock()

	now := uptime()
	for _, r := range all {
		var size int64
		if stalled := r.conn.stalledFor(now); stalled == 0 || stalled >= socketInterval {
			size = socketMemory(r.conn.Conn)
		}
		r.chargeSocket(size)
	}

	if len(all) <= fewConnections {
		b.measuring.Store(false)
		return
	}
	time.AfterFunc(max(socketInterval, time.Duration(len(all))*socketIntervalEach), b.measureSockets)
}

// chargeSocket replaces what a connection pays for the data in its socket.
func (r *reservation) chargeSocket(size int64) {
	r.grow(socketWeight * (size - r.socketBytes.Swap(size)))
}

// peerClient identifies the client of a connection that has not sent a request.
func (g *Edge) peerClient(nc net.Conn) clientID { return g.networkClient(addrOf(nc.RemoteAddr())) }

// followProxy charges a trusted proxy's connection to the client for which it carries a request.
func (g *Edge) followProxy(ctx *fasthttp.RequestCtx, c *conn) {
	if len(g.Config.Proxies) > 0 {
		c.own.transfer(g.networkClient(g.clientAddr(ctx)))
	}
}
