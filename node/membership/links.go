package membership

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
)

// Thresholds of [Links], in probe rounds of a second. Rounds are counted instead of time, so a node that gets no CPU
// does not conclude that its peers were silent.
const (
	// workingFor is how long a response proves that a link works. It allows for one late probe.
	workingFor = 2
	// brokenAfter is how long a peer must be silent for its link to count as broken. It is several election timeouts,
	// so a stall that trips it has already cost the stalled node its leaderships.
	brokenAfter = 5
	// yieldAfter is how long a node must look half connected before it acts. Its peers notice a crash or a restart up
	// to two rounds apart, and in between, one link looks broken.
	yieldAfter = 3
	// interruptedAfter is how long a peer must be silent for that to count as an interruption of its link.
	interruptedAfter = 4
	// flappingAfter is how many interruptions make a link count as broken, even while it works.
	flappingAfter = 3
	// steadyAfter is how long a link must go without an interruption for the earlier ones to be forgotten.
	steadyAfter = 20
	// recoveryRounds is how long a node's links must work before it gets its shards back.
	recoveryRounds = int(placement.RecoverAfter / time.Second)
)

// Links tracks which members a node can connect to, and decides whether the node is half connected: able to keep its
// Raft leaderships, but not to do a leader's work. Each node decides for itself, from its own probes and those that its
// peers report, because the control leader can be one end of the broken link. The same probes compare the nodes' disks;
// see [Links.DecideDisk]. The zero value has no links. Links is safe for concurrent use.
type Links struct {
	mu        sync.Mutex
	self      string
	peers     map[string]*peerLink
	suspected int  // consecutive rounds in which this node looked half connected
	half      bool // this node is half connected
	recovery  int  // rounds left until this node may lead again
	disk      diskState
}

// peerLink is the state of the link to one member.
type peerLink struct {
	silent        int               // rounds since a probe of either kind succeeded
	unanswered    int               // rounds since a call succeeded, which needs a connection in each direction
	interruptions int               // since the link was last steady
	steady        int               // rounds since the last interruption
	startedAt     time.Time         // when the member's process started
	report        domain.LinkReport // the member's own view, as of its last response
	disk          domain.DiskReport // as of its last response to a call
}

// beginRound advances the link's counters.
func (p *peerLink) beginRound() {
	p.silent++
	p.unanswered++
	p.steady++

	if p.silent == interruptedAfter {
		p.interruptions++
	}
	if p.silent >= interruptedAfter {
		p.steady = 0
	}
	if p.steady >= steadyAfter {
		p.interruptions = 0
	}
}

// A Probe says how to test the link to a member in one round.
type Probe struct {
	Node string
	// Call sends an RPC, which is cheap and takes the same path as commands.
	Call bool
	// Dial opens a new connection. It tells a broken link from a long queue, and tests only one direction.
	Dial bool
}

// BeginRound starts a probe round of the node self, and returns the probes to send. A new member's link counts as
// working until its probes fail.
func (l *Links) BeginRound(self string, members []string) (probes []Probe) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.peers == nil {
		l.self = self
		l.peers = map[string]*peerLink{}
	}
	maps.DeleteFunc(l.peers, func(node string, _ *peerLink) bool { return !slices.Contains(members, node) })

	for _, node := range members {
		if node == l.self {
			continue
		}
		if l.peers[node] == nil {
			l.peers[node] = &peerLink{}
		}

		p := l.peers[node]
		p.beginRound()
		probes = append(probes, Probe{Node: node, Call: !p.broken(), Dial: p.unanswered > 1})
	}
	return probes
}

// CallSucceeded records a member's response to a call. The response may belong to an earlier round.
func (l *Links) CallSucceeded(node string, startedAt time.Time, report domain.LinkReport) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.peers[node]
	if p == nil {
		return
	}

	p.silent = 0
	p.unanswered = 0
	p.report = report
	if !startedAt.Equal(p.startedAt) { // the silence was a restart, and no fault of the link
		p.startedAt = startedAt
		p.interruptions = 0
	}
}

// DialSucceeded records a member's response on a new connection.
func (l *Links) DialSucceeded(node string, report domain.LinkReport) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if p := l.peers[node]; p != nil {
		p.silent = 0
		p.report = report
	}
}

func (p *peerLink) working() bool  { return p.silent <= workingFor }
func (p *peerLink) broken() bool   { return p.silent >= brokenAfter }
func (p *peerLink) flapping() bool { return p.interruptions >= flappingAfter }

// Responsive reports whether a member has responded to a recent call.
func (l *Links) Responsive(node string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.peers[node]
	return p != nil && p.unanswered <= workingFor
}

// Unresponsive reports whether calls to a member have been failing for several rounds.
func (l *Links) Unresponsive(node string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.peers[node]
	return p != nil && p.unanswered >= brokenAfter
}

// Report returns this node's view, for its peers and the control leader.
func (l *Links) Report() domain.LinkReport {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.report()
}

func (l *Links) report() domain.LinkReport {
	r := domain.LinkReport{HalfConnected: l.half, Recovering: !l.half && l.recovery > 0}
	for _, node := range slices.Sorted(maps.Keys(l.peers)) {
		switch p := l.peers[node]; {
		case p.broken() || p.flapping():
			r.Broken = append(r.Broken, node)
		case p.working():
			r.Working = append(r.Working, node)
		}
	}
	return r
}

// Decide updates whether this node is half connected, once per round. led lists the voters' nodes of each group that
// this node leads. The result lists the other nodes that must not take over its shards.
func (l *Links) Decide(led [][]string) (unfit []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	views := map[string]domain.LinkReport{l.self: l.report()}
	for node, p := range l.peers {
		if p.working() {
			views[node] = p.report
		}
	}

	yielding := chooseYielding(views, len(l.peers)+1)
	// A leader that cannot connect to a quorum normally steps down within a second. If it still leads, its heartbeats
	// pass where other traffic does not, as on a path that drops large packets.
	if slices.Contains(yielding, l.self) || slices.ContainsFunc(led, l.lacksMajorityOf) {
		l.suspected++
	} else {
		l.suspected = 0
	}

	cutOff := l.lacksMajorityOf(append(slices.Collect(maps.Keys(l.peers)), l.self))
	relapsed := l.recovery > 0 && (l.suspected > 0 || cutOff)
	l.half = l.suspected >= yieldAfter || relapsed
	if l.half {
		l.recovery = recoveryRounds
	} else if l.recovery > 0 {
		l.recovery--
	}

	for node, view := range views {
		// A half-connected node may reach only a node with a slow disk, which then passes the shards on.
		slow := !l.half && node != l.self && l.peers[node].disk.Yielding
		if view.HalfConnected || slow {
			yielding = append(yielding, node)
		}
	}
	return yielding
}

// lacksMajorityOf reports whether this node cannot connect to half or more of the given nodes.
func (l *Links) lacksMajorityOf(nodes []string) bool {
	broken := 0
	for _, node := range nodes {
		if p := l.peers[node]; p != nil && p.broken() {
			broken++
		}
	}
	return broken > 0 && 2*broken >= len(nodes)
}

// chooseYielding returns the nodes that must give up their shards so that no broken link connects two leaders. views
// holds the known reports, by node. It returns nil if the remaining nodes would not be a majority of the members.
//
// The node with the most broken links is chosen first. Ties go to the last name, so that both ends of a link choose the
// same node although they cannot talk to each other.
func chooseYielding(views map[string]domain.LinkReport, members int) (yielding []string) {
	running := map[string]bool{}
	for node, view := range views {
		running[node] = true
		for _, peer := range view.Working {
			running[peer] = true
		}
	}

	broken := map[string]map[string]bool{} // symmetric; a node that nobody can connect to counts as down
	for node := range running {
		broken[node] = map[string]bool{}
	}
	for node, view := range views {
		for _, peer := range view.Broken {
			if running[peer] {
				broken[node][peer] = true
				broken[peer][node] = true
			}
		}
	}

	for {
		worst := slices.MaxFunc(slices.Collect(maps.Keys(broken)), func(a, b string) int {
			return cmp.Or(cmp.Compare(len(broken[a]), len(broken[b])), cmp.Compare(a, b))
		})
		if len(broken[worst]) == 0 {
			break
		}

		yielding = append(yielding, worst)
		for peer := range broken[worst] {
			delete(broken[peer], worst)
		}
		delete(broken, worst)
	}

	if len(broken) <= members/2 {
		return nil
	}
	return yielding
}
