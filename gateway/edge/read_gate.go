package edge

import (
	"math"
	"runtime"
	"sync"
	"time"
)

const (
	// A round gives each slot half as much time as other work took in the previous round, within these limits.
	minRoundCredit = 2 * time.Millisecond
	maxRoundCredit = 20 * time.Millisecond

	// A yield that takes busyYield shows that the reads in the slots may be computing instead of waiting. They then
	// keep their slots for up to maxYields, so that expensive reads do not pile up.
	busyYield = 5 * time.Millisecond
	maxYields = 8

	// With more than blockedPerSlot unfinished reads for each slot, blocked reads keep their slots for blockedPause.
	// Otherwise a short stall, such as a held lock, would admit the whole queue.
	blockedPerSlot = 16
	blockedPause   = time.Millisecond

	// A read that builds the largest list takes tens of megabytes, and nothing tells it apart beforehand. Each
	// memoryPerRead of the memory limit therefore allows one more unfinished read. After one to two readEpochs, one is
	// taken to wait for something else, and no longer counts.
	memoryPerRead = 64 << 20
	readEpoch     = time.Second

	// Of this many admissions, one goes to the ordinary queue even if preferred reads are waiting.
	ordinaryEvery = 4
)

// A readGate keeps a backlog of reads out of the Go scheduler, where each step of a write would wait behind all of it.
//
// Reads run in rounds. A round has one slot for each CPU, and a credit of time. Once either is used up, reads queue,
// and the next round begins when the other runnable goroutines have had a turn. The credit is needed because short
// handlers on one CPU never overlap, so they would always find a free slot. A slot lasts only for its round, so a read
// that waits for a disk or another node does not hold up the others.
type readGate struct {
	slots     int
	maxRecent func() int           // limits the unfinished reads of this epoch and the previous one; must not block
	clock     func() time.Duration // monotonic
	yield     func()               // lets the other runnable goroutines run

	mu                  sync.Mutex
	round               uint64 // counts from 1
	running             int    // unfinished reads of this round
	unfinished          int    // of all rounds
	epoch               int64
	recent              [2]int // unfinished reads of this epoch and the previous one
	credit, spent       time.Duration
	preferred, ordinary readQueue
	dequeued            uint64
	pacing              bool // pace is running, which it does whenever a read is queued
}

// A readTurn is the admission of one read. The zero value is none.
type readTurn struct {
	round uint64
	epoch int64
	began time.Duration
}

// A reader describes who waits for a turn.
type reader struct {
	client    uint64 // a hash of the account or the network
	preferred bool
}

func newReadGate(slots int) *readGate {
	start := time.Now()
	return &readGate{
		slots:     slots,
		maxRecent: func() int { return math.MaxInt },
		round:     1,
		credit:    minRoundCredit,
		yield:     runtime.Gosched,
		clock:     func() time.Duration { return time.Since(start) },
	}
}

// tryEnter admits a read if it need not wait.
func (g *readGate) tryEnter() (readTurn, bool) {
	now := g.clock()
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.hasRoom() || g.hasQueued() {
		return readTurn{}, false
	}
	return g.admit(now), true
}

// held: mu
func (g *readGate) admit(now time.Duration) readTurn {
	g.advanceEpoch(now)
	g.running++
	g.unfinished++
	g.recent[0]++
	return readTurn{g.round, g.epoch, now}
}

// held: mu
func (g *readGate) advanceEpoch(now time.Duration) {
	switch epoch := int64(now / readEpoch); {
	case epoch == g.epoch+1:
		g.epoch = epoch
		g.recent = [2]int{0, g.recent[0]}
	case epoch > g.epoch:
		g.epoch = epoch
		g.recent = [2]int{}
	}
}

// enter waits for a turn. It returns false if the read is refused.
func (g *readGate) enter(r reader) (readTurn, bool) {
	queued := queuedRead{since: g.clock(), turn: make(chan readTurn, 1)}
	queue := &g.ordinary
	if r.preferred {
		queue = &g.preferred
	}

	g.mu.Lock()
	queue.push(r.client, queued)
	g.admitQueued()
	if !g.pacing && g.hasQueued() {
		g.pacing = true
		go g.pace()
	}
	g.mu.Unlock()

	turn := <-queued.turn
	turn.began = g.clock()
	return turn, turn.round != 0
}

// shed shortens each queue to keep reads at once, to free their connections.
func (g *readGate) shed(keep int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.preferred.refuseExcess(keep)
	g.ordinary.refuseExcess(keep)
}

// leave ends a turn, if there was one.
func (g *readGate) leave(t readTurn) {
	if t.round == 0 {
		return
	}

	took := g.clock() - t.began
	g.mu.Lock()
	defer g.mu.Unlock()
	g.unfinished--
	if age := g.epoch - t.epoch; age < int64(len(g.recent)) {
		g.recent[age]--
	}
	if t.round == g.round {
		g.running--
		g.spent += took / time.Duration(g.slots)
	}
	g.admitQueued()
}

// held: mu
func (g *readGate) hasRoom() bool { return g.running < g.slots && g.spent < g.credit && g.hasMemory() }

// held: mu
func (g *readGate) hasMemory() bool {
	recent := g.recent[0] + g.recent[1]
	return recent == 0 || recent < g.maxRecent()
}

// held: mu
func (g *readGate) hasQueued() bool { return g.preferred.length+g.ordinary.length > 0 }

// admitQueued fills the round's free slots. held: mu
func (g *readGate) admitQueued() {
	for g.hasRoom() && g.hasQueued() {
		g.dequeued++
		queue := &g.preferred
		if queue.length == 0 || (g.ordinary.length > 0 && g.dequeued%ordinaryEvery == 0) {
			queue = &g.ordinary
		}

		queue.pop().turn <- g.admit(g.clock())
	}
}

// pace begins rounds until no read is queued.
func (g *readGate) pace() {
	for more := true; more; {
		began := g.clock()
		g.awaitRoundEnd()
		more = g.beginRound(g.clock() - began)
	}
}

func (g *readGate) awaitRoundEnd() {
	for range maxYields {
		began := g.clock()
		g.yield()
		busy := g.clock()-began >= busyYield

		g.mu.Lock()
		full := g.running == g.slots
		hasMemory := g.hasMemory()
		manyBlocked := g.unfinished > blockedPerSlot*g.slots
		g.mu.Unlock()

		if full && busy {
			continue
		}
		if (full && manyBlocked) || !hasMemory {
			time.Sleep(blockedPause)
		}
		return
	}
}

// beginRound is given the duration of the previous round. It reports whether reads remain queued.
func (g *readGate) beginRound(previous time.Duration) bool {
	now := g.clock()
	g.mu.Lock()
	defer g.mu.Unlock()

	g.advanceEpoch(now)
	g.round++
	g.running = 0
	g.credit = min(max((previous-g.spent)/2, minRoundCredit), maxRoundCredit)
	g.spent = 0

	g.admitQueued()
	g.preferred.refuseOverdue(now)
	g.ordinary.refuseOverdue(now)
	g.pacing = g.hasQueued()
	return g.pacing
}
