package cluster

import (
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"time"
)

// A Mode determines how the network treats traffic from one node to another.
type Mode int

const (
	Pass Mode = iota // data is delivered
	Hold             // data is stalled until the link heals, as with TCP retransmission
	Cut              // connections are reset, and new ones refused
)

// link is one direction between two nodes.
type link struct{ from, to string }

// way is the state of a link.
type way struct {
	mode  Mode
	delay time.Duration // added to each forwarded chunk
}

// Network injects faults between the nodes, using a proxy in front of each node.
type Network struct {
	tb     testing.TB
	owner  func(from, to int) string // finds the node that owns a connection; "" if none does
	runs   func(node string) bool
	spaces *namespaces // if not nil, replaces the proxies

	mu      sync.Mutex
	changed *sync.Cond
	ways    map[link]way
	conns   map[*proxied]struct{}
	fronts  []net.Listener
	closed  bool
	running sync.WaitGroup
}

// proxied is a connection through a proxy.
type proxied struct {
	from, to string
	in, out  net.Conn
}

func (p *proxied) close() { _ = errors.Join(reset(p.in), reset(p.out)) }

// reset aborts a connection with a TCP RST.
func reset(c net.Conn) error {
	if tcp, ok := c.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0)
	}
	return c.Close()
}

func newNetwork(tb testing.TB, owner func(from, to int) string, runs func(node string) bool) *Network {
	n := &Network{tb: tb, owner: owner, runs: runs, ways: map[link]way{}, conns: map[*proxied]struct{}{}}
	n.changed = sync.NewCond(&n.mu)
	return n
}

// front starts a node's proxy, and returns the proxy's address.
func (n *Network) front(node, target string) string {
	n.tb.Helper()
	ln := listen(n.tb)
	n.mu.Lock()
	n.fronts = append(n.fronts, ln)
	n.mu.Unlock()
	n.running.Go(func() {
		for {
			in, err := ln.Accept()
			if err != nil {
				return
			}
			n.running.Go(func() { n.connect(in, node, target) })
		}
	})
	return ln.Addr().String()
}

// connect proxies one connection to a node until it is closed.
func (n *Network) connect(in net.Conn, node, target string) {
	if !n.runs(node) { // check first: peers keep redialing, and identifying them is expensive
		_ = reset(in)
		return
	}
	from := n.owner(in.RemoteAddr().(*net.TCPAddr).Port, in.LocalAddr().(*net.TCPAddr).Port)
	if from == "" || n.cut(from, node) {
		_ = reset(in)
		return
	}
	out, err := net.Dial("tcp", target)
	if err != nil {
		_ = reset(in)
		return
	}
	p := &proxied{from, node, in, out}
	n.mu.Lock()
	if n.closed {
		n.mu.Unlock()
		p.close()
		return
	}
	n.conns[p] = struct{}{}
	n.mu.Unlock()
	var both sync.WaitGroup
	both.Go(func() { n.copy(p, link{from, node}, out, in) })
	both.Go(func() { n.copy(p, link{node, from}, in, out) })
	both.Wait()
	n.mu.Lock()
	delete(n.conns, p)
	n.mu.Unlock()
	p.close()
}

// cut reports whether the link between two nodes is cut in either direction.
func (n *Network) cut(from, to string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.ways[link{from, to}].mode == Cut || n.ways[link{to, from}].mode == Cut
}

// copy forwards one direction of a connection. Held data is forwarded when the link heals.
func (n *Network) copy(p *proxied, l link, dst, src net.Conn) {
	buf := make([]byte, 64<<10)
	for {
		k, err := src.Read(buf)
		if k > 0 {
			if !n.pass(p, l) {
				break
			}
			if _, err := dst.Write(buf[:k]); err != nil {
				break
			}
		}
		if errors.Is(err, io.EOF) {
			if tcp, ok := dst.(*net.TCPConn); ok && n.pass(p, l) {
				_ = tcp.CloseWrite()
			}
			return
		}
		if err != nil {
			break
		}
	}
	p.close()
}

// pass blocks while the link is held, and then applies its delay. It returns false if the connection must be closed.
func (n *Network) pass(p *proxied, l link) bool {
	n.mu.Lock()
	for n.ways[l].mode == Hold && !n.closed {
		if _, open := n.conns[p]; !open {
			break
		}
		n.changed.Wait()
	}
	w := n.ways[l]
	closed := n.closed
	n.mu.Unlock()
	if w.delay > 0 {
		time.Sleep(w.delay) // injected latency, not synchronization
	}
	return !closed && w.mode != Cut
}

// Set sets the mode of the link from one node to another. The reverse link keeps its mode.
func (n *Network) Set(from, to string, mode Mode) { n.set(from, to, way{mode: mode}) }

// Delay adds latency to the traffic from one node to another.
func (n *Network) Delay(from, to string, by time.Duration) { n.set(from, to, way{delay: by}) }

func (n *Network) set(from, to string, w way) {
	if n.spaces != nil {
		n.spaces.set(from, to, w)
		return
	}
	n.mu.Lock()
	n.ways[link{from, to}] = w
	var ends []*proxied
	if w.mode == Cut {
		for p := range n.conns {
			if (p.from == from && p.to == to) || (p.from == to && p.to == from) {
				ends = append(ends, p)
			}
		}
	}
	n.changed.Broadcast()
	n.mu.Unlock()
	for _, p := range ends {
		p.close()
	}
}

// Split partitions two sets of nodes from each other, in both directions.
func (n *Network) Split(mode Mode, some, others []string) {
	for _, a := range some {
		for _, b := range others {
			if a != b {
				n.Set(a, b, mode)
				n.Set(b, a, mode)
			}
		}
	}
}

// Drop resets all of a node's connections and discards their held data, as a crash of its machine would.
func (n *Network) Drop(node string) {
	n.mu.Lock()
	var ends []*proxied
	for p := range n.conns {
		if p.from == node || p.to == node {
			ends = append(ends, p)
			delete(n.conns, p) // unblocks pass
		}
	}
	n.changed.Broadcast()
	n.mu.Unlock()
	for _, p := range ends {
		p.close()
	}
}

// Heal removes all network faults.
func (n *Network) Heal() {
	if n.spaces != nil {
		n.spaces.heal()
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.ways)
	n.changed.Broadcast()
}

func (n *Network) close() {
	n.mu.Lock()
	n.closed = true
	for _, ln := range n.fronts {
		_ = ln.Close()
	}
	for p := range n.conns {
		p.close()
	}
	n.changed.Broadcast()
	n.mu.Unlock()
	n.running.Wait()
}
