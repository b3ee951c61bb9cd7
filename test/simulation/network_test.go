package simulation

import (
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"ticketing/runtime/store"
)

// rng is a random number generator that is safe for concurrent use.
type rng struct {
	mu sync.Mutex
	r  *rand.Rand
}

func newRng(seed, stream uint64) *rng { return &rng{r: rand.New(rand.NewPCG(seed, stream))} }

func (r *rng) IntN(n int) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.r.IntN(n)
}

// permille returns true with probability n/1000.
func (r *rng) permille(n int) bool { return n > 0 && r.IntN(1000) < n }

// upTo returns a random duration in [0, d].
func (r *rng) upTo(d time.Duration) time.Duration { return time.Duration(r.IntN(int(d) + 1)) }

// between returns a random duration in [lo, hi].
func (r *rng) between(lo, hi time.Duration) time.Duration { return lo + r.upTo(hi-lo) }

func pick[T any](r *rng, of ...T) T { return of[r.IntN(len(of))] }

// weather describes the network conditions. Probabilities are in thousandths, and the delay is in virtual time.
type weather struct {
	drop, double, late int
	delay              time.Duration // maximum latency; a late message takes up to 20 times as long
}

// network connects the nodes. Each direction of a link can be cut separately.
type network struct {
	rng *rng
	sum *tally

	mu    sync.Mutex
	sky   weather
	cut   map[[2]string]bool // from, to
	ports map[place]*port
}

// place identifies a replica by node and shard. A node has at most one replica of each shard.
type place struct {
	node  string
	shard store.ShardID
}

var (
	errDead    = errors.New("this node is dead")
	errTimeout = errors.New("no answer in time")
)

func newNetwork(r *rng, sky weather, sum *tally) *network {
	return &network{rng: r, sky: sky, sum: sum, cut: map[[2]string]bool{}, ports: map[place]*port{}}
}

// passes reports whether the link from one node to another is up.
func (n *network) passes(from, to string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return !n.cut[[2]string{from, to}]
}

// sever cuts the links from one set of nodes to another, in that direction only.
func (n *network) sever(from, to []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, a := range from {
		for _, b := range to {
			if a != b {
				n.cut[[2]string{a, b}] = true
			}
		}
	}
}

// heal restores all links.
func (n *network) heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.cut)
}

// turn sets the network conditions and returns the previous ones.
func (n *network) turn(sky weather) (was weather) {
	n.mu.Lock()
	defer n.mu.Unlock()
	was, n.sky = n.sky, sky
	return was
}

func (n *network) weather() weather {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.sky
}

// delay returns a random latency for one message.
func (n *network) delay() time.Duration {
	sky := n.weather()
	if n.rng.permille(sky.late) {
		return n.rng.upTo(20 * sky.delay)
	}
	return n.rng.upTo(sky.delay)
}

// carry delivers a message by calling arrive in a new goroutine. The message may be dropped, or duplicated if mayDouble
// is true. A node's messages to itself always arrive.
func (n *network) carry(from, to string, arrive func(), mayDouble bool) {
	copies := 1
	if from != to {
		sky := n.weather()
		if !n.passes(from, to) {
			return
		}
		if n.rng.permille(sky.drop) {
			n.sum.add("messages dropped", 1)
			return
		}
		if mayDouble && n.rng.permille(sky.double) {
			n.sum.add("messages doubled", 1)
			copies = 2
		}
	}
	for range copies {
		go func() {
			if from != to {
				time.Sleep(n.delay())
				if !n.passes(from, to) {
					return
				}
			}
			arrive()
		}()
	}
}

// nodeOf returns the node name in a Raft server ID. An ID is the name, optionally followed by a dot and a unique
// number.
func nodeOf(id string) string {
	node, _, _ := strings.Cut(id, ".")
	return node
}

// torn is a snapshot stream with latency. It breaks when either node crashes, when the link is cut, or at random.
type torn struct {
	io.Reader
	net      *network
	from, to *port
	left     int // bytes until the stream breaks; negative for no limit
}

var errTorn = errors.New("the connection broke")

func (s *torn) Read(p []byte) (int, error) {
	time.Sleep(s.net.delay() / 4)
	if s.from.silent() || s.to.silent() || !s.net.passes(s.from.node.name, s.to.node.name) || s.left == 0 {
		s.net.sum.add("snapshot streams torn", 1)
		return 0, errTorn
	}
	p = p[:min(len(p), 1<<10)]
	if s.left > 0 {
		p = p[:min(len(p), s.left)]
	}
	n, err := s.Reader.Read(p)
	if s.left > 0 {
		s.left -= n
	}
	return n, err
}
