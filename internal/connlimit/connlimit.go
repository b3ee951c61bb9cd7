// Package connlimit bounds the number of unauthenticated connections to a port, without letting one address take all of
// them. It suits ports whose legitimate exchanges are short. The gateway has a budget of its own.
package connlimit

import (
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"
)

// patience is how long a connection is safe from newcomers whose address has as many connections as its own.
const patience = time.Second

// A Set holds a limited number of connections. It is safe for concurrent use.
type Set struct {
	max int

	mu      sync.Mutex
	members []*member // oldest first
	counts  map[netip.Prefix]int
}

type member struct {
	conn    net.Conn
	network netip.Prefix
	added   time.Time
}

// NewSet returns a set for at most that many connections, which must be positive.
func NewSet(most int) *Set { return &Set{max: most, counts: map[netip.Prefix]int{}} }

// Add reports whether there is room for a connection. If the set is full, it closes the oldest connection of the
// address with the most, provided that the newcomer's address has fewer, or that this connection is over a second old.
//
// remove takes the connection out of the set without closing it, and is idempotent.
func (s *Set) Add(conn net.Conn) (remove func(), ok bool) {
	newcomer := &member{conn: conn, network: networkOf(conn.RemoteAddr()), added: time.Now()}
	s.mu.Lock()
	defer s.mu.Unlock()

	if len(s.members) >= s.max {
		victim := slices.MaxFunc(s.members, func(a, b *member) int { return s.counts[a.network] - s.counts[b.network] })
		if s.counts[victim.network] <= s.counts[newcomer.network] && time.Since(victim.added) < patience {
			return nil, false
		}
		_ = victim.conn.Close() // its owner notices, and closes it again
		s.remove(victim)
	}

	s.members = append(s.members, newcomer)
	s.counts[newcomer.network]++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.remove(newcomer)
	}, true
}

// held: mu
func (s *Set) remove(m *member) {
	i := slices.Index(s.members, m)
	if i < 0 {
		return
	}

	s.members = slices.Delete(s.members, i, i+1)
	s.counts[m.network]--
	if s.counts[m.network] == 0 {
		delete(s.counts, m.network)
	}
}

// networkOf returns an IPv4 address, or an IPv6 /64.
func networkOf(remote net.Addr) netip.Prefix {
	tcp, ok := remote.(*net.TCPAddr)
	if !ok {
		return netip.Prefix{}
	}
	addr := tcp.AddrPort().Addr().Unmap()
	return netip.PrefixFrom(addr, min(64, addr.BitLen())).Masked()
}

// Listener returns a listener whose open connections form a [Set]. It closes those that do not fit.
func Listener(ln net.Listener, most int) net.Listener { return &listener{ln, NewSet(most)} }

type listener struct {
	net.Listener
	open *Set
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if remove, ok := l.open.Add(c); ok {
			return &conn{c, remove}, nil
		}
		_ = c.Close()
	}
}

type conn struct {
	net.Conn
	remove func()
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.remove()
	return c.Conn.Close()
}
