package simulation

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// heartbeat is the Raft heartbeat timeout, after which followers start an election, in virtual time.
const heartbeat = 300 * time.Millisecond

// seat is the assignment of a replica to a node.
type seat struct {
	node    string
	shard   store.ShardID
	id      string // Raft server ID; never reused
	creates bool   // bootstraps the group
}

// world is the state of one run: the cluster, its clients and the faults.
type world struct {
	plan      *rng // for the setup and the fault schedule; only one goroutine uses it, so the seed determines them
	chance    *rng // for all other randomness
	sum       *tally
	log       *slog.Logger
	oracle    *oracle
	history   *history
	net       *network
	names     []string
	skews     map[string]time.Duration
	memtable  uint64
	threshold uint64
	trailing  uint64
	pipelines bool
	think     time.Duration // maximum client think time between requests
	items     [len(services)][]domain.ID
	injected  []string // names of the faults so far

	nums     atomic.Uint64
	stopping atomic.Bool
	clients  sync.WaitGroup
	ghosts   sync.WaitGroup // shutdowns of crashed nodes
	admin    chan struct{}  // semaphore: one membership change at a time
	opening  chan struct{}  // semaphore for opening replicas, so that none is missed or opened twice

	crashMu sync.Mutex
	mu      sync.Mutex
	nodes   map[string]*node
	disks   map[string]*storetest.Disk // each node's disk for its next start
	seats   []seat
	numbers int // counter for server IDs
	clones  uint64
	unsync  func() int     // percentage of unsynced data that a crash keeps
	hit     map[string]int // node → write operations between a snapshot's arrival and a crash
}

func newWorld(seed uint64, sum *tally) *world {
	plan, chance := newRng(seed, 1), newRng(seed, 2)
	w := &world{plan: plan, chance: chance, sum: sum, log: quiet, oracle: newOracle(), admin: make(chan struct{}, 1),
		opening: make(chan struct{}, 1), skews: map[string]time.Duration{}, nodes: map[string]*node{},
		disks: map[string]*storetest.Disk{}, hit: map[string]int{}}
	w.history = newHistory(w.oracle)
	for i := range 3 + plan.IntN(3) {
		name := fmt.Sprintf("n%d", i)
		w.names = append(w.names, name)
		w.disks[name] = storetest.NewDisk()
		w.skews[name] = plan.between(0, 10*time.Second) - 5*time.Second
	}
	w.memtable = uint64(16<<10) << plan.IntN(6)
	w.threshold = pick[uint64](plan, 30, 60, 200)
	w.trailing = pick[uint64](plan, 1, 5, 40)
	if *compactFlag > 0 {
		w.threshold = *compactFlag
		w.trailing = 1
	}
	w.pipelines = plan.IntN(2) == 0
	w.think = pick(plan, 20*time.Millisecond, 60*time.Millisecond)
	w.net = newNetwork(chance, weather{drop: pick(plan, 0, 2, 20), double: pick(plan, 0, 5, 30),
		late: pick(plan, 0, 10, 50), delay: pick(plan, time.Millisecond, 5*time.Millisecond, 20*time.Millisecond)}, sum)
	unsynced := pick(plan, 0, 30, 70, 100, -1)
	w.unsync = func() int {
		if unsynced < 0 {
			return pick(chance, 0, 30, 70, 100)
		}
		return unsynced
	}
	for service := range services {
		for i := range 8 {
			w.items[service] = append(w.items[service], newItem(service, domain.Slot(plan.IntN(domain.Slots)), byte(i)))
		}
	}
	return w
}

// aborted reports whether the oracle has found a violation, which ends the run.
func (w *world) aborted() bool { return w.oracle.err() != nil }

func (w *world) anyItem(service int) domain.ID { return pick(w.chance, w.items[service]...) }

// newAdd returns a random addition with a unique number.
func (w *world) newAdd() *add {
	service := w.chance.IntN(len(services))
	c := &add{Item: w.anyItem(service), Peer: w.anyItem(1 - service), Num: w.nums.Add(1), Loud: w.chance.permille(600),
		Fail: w.chance.permille(30)}
	at := time.Now().UTC().Truncate(time.Millisecond)
	c.Meta = domain.Meta{ID: domain.NewCommandID(at, c.Num), At: at, Fresh: true}
	if w.chance.permille(300) { // as if the client had sent an idempotency key
		c.Meta = domain.Meta{ID: domain.KeyCommandID(c.Item, "add", fmt.Sprint(c.Num)), At: at}
	}
	return c
}

// up returns the named node if it is running, and otherwise a random running node. It returns nil if all are down.
func (w *world) up(name string) *node {
	w.mu.Lock()
	defer w.mu.Unlock()
	if n := w.nodes[name]; n != nil && !n.dead.Load() {
		return n
	}
	running := w.running()
	if len(running) == 0 {
		return nil
	}
	return pick(w.chance, running...)
}

// running returns the running nodes, ordered by name. held: mu
func (w *world) running() (ns []*node) {
	for _, name := range w.names {
		if n := w.nodes[name]; n != nil && !n.dead.Load() {
			ns = append(ns, n)
		}
	}
	return ns
}

func (w *world) allRunning() []*node {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.running()
}

func (w *world) seatsOf(id store.ShardID) []seat {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(w.seats), func(s seat) bool { return s.shard != id })
}

func (w *world) seatsOn(name string) []seat {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(w.seats), func(s seat) bool { return s.node != name })
}

// anyNode returns the name of a random node, usually one with a replica of the shard.
func (w *world) anyNode(id store.ShardID) string {
	if seats := w.seatsOf(id); len(seats) > 0 && !w.chance.permille(100) {
		return pick(w.chance, seats...).node
	}
	return pick(w.chance, w.names...)
}

// feedNode chooses the node that n polls for events, preferring n if it has a replica. It returns nil if the chosen
// node is down.
func (w *world) feedNode(n *node, id store.ShardID) *node {
	if n.group(id) != nil && w.chance.permille(500) {
		return n
	}
	other := w.anyNode(id)
	w.mu.Lock()
	defer w.mu.Unlock()
	if o := w.nodes[other]; o != nil && !o.dead.Load() {
		return o
	}
	return nil
}

// leader returns a replica that considers itself the shard's leader, or nil if there is none.
func (w *world) leader(id store.ShardID) *group {
	for _, n := range w.allRunning() {
		if g := n.group(id); g != nil && g.actor.Leading() {
			return g
		}
	}
	return nil
}

// until polls cond in virtual time. It returns false on timeout or if the run is aborted.
func (w *world) until(limit time.Duration, cond func() bool) bool {
	for end := time.Now().Add(limit); !cond(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) || w.aborted() {
			return false
		}
	}
	return true
}

// crash copies the disks of nodes at one instant and marks the nodes dead.
func (w *world) crash(nodes ...*node) {
	w.crashMu.Lock()
	defer w.crashMu.Unlock()
	for _, n := range nodes {
		n.disk.mu.Lock()
		defer n.disk.mu.Unlock()
	}
	for _, n := range nodes {
		if n.dead.Load() {
			continue
		}
		w.mu.Lock()
		w.clones++
		seed := w.clones
		w.mu.Unlock()
		left := n.disk.left(seed, w.unsync())
		w.mu.Lock()
		w.disks[n.name] = left
		w.mu.Unlock()
		n.dead.Store(true)
	}
}

// down crashes a node if it is still running, and shuts down its goroutines.
func (w *world) down(name string) {
	w.mu.Lock()
	n := w.nodes[name]
	delete(w.nodes, name)
	w.mu.Unlock()
	if n == nil {
		return
	}
	w.crash(n)
	w.bury(n)
}

// bury halts a crashed node in the background.
func (w *world) bury(n *node) {
	w.ghosts.Go(func() {
		w.opening <- struct{}{} // wait for any replica that is being opened, or halt would miss it
		<-w.opening
		if err := n.halt(); err != nil {
			w.oracle.fail("ending %s: %w\n%s", n.name, err, stacks())
		}
	})
}

// start starts a node from its disk. It may crash while it starts.
func (w *world) start(name string, fuse int) error {
	w.opening <- struct{}{}
	defer func() { <-w.opening }()
	w.mu.Lock()
	mem := w.disks[name]
	if w.nodes[name] != nil {
		w.mu.Unlock()
		return nil
	}
	w.mu.Unlock()
	n, err := w.openNode(name, mem, w.skews[name], w.seatsOn(name), fuse)
	if n.dead.Load() { // errors after the crash do not matter
		w.sum.add("crashes at the start", 1)
		w.bury(n)
		return nil
	}
	if err != nil {
		w.bury(n)
		return err
	}
	w.mu.Lock()
	w.nodes[name] = n
	w.mu.Unlock()
	return nil
}

// form starts all nodes and creates the groups with three replicas, or one on every node.
func (w *world) form() error {
	replicas := 3
	if w.plan.IntN(3) == 0 {
		replicas = len(w.names)
	}
	for service := range services {
		for i := range shards {
			id := store.NewShardID(service, i)
			first := w.plan.IntN(len(w.names))
			for r := range replicas {
				name := w.names[(first+r)%len(w.names)]
				s := seat{node: name, shard: id, id: name, creates: r == 0}
				if r > 0 {
					w.numbers++
					s.id = fmt.Sprintf("%s.%d", name, w.numbers)
				}
				w.seats = append(w.seats, s)
			}
		}
	}
	for _, name := range w.names {
		if err := w.start(name, 0); err != nil {
			return err
		}
	}
	for _, s := range w.seats {
		if !s.creates {
			if err := w.admit(s); err != nil {
				return err
			}
		}
	}
	return nil
}

// stop shuts down the clients and the nodes, and returns the oracle's violations.
func (w *world) stop() error {
	w.stopping.Store(true)
	w.clients.Wait()
	w.admin <- struct{}{}
	for _, name := range w.names {
		w.mu.Lock()
		n := w.nodes[name]
		delete(w.nodes, name)
		w.mu.Unlock()
		if n != nil {
			n.dead.Store(true)
			w.bury(n)
		}
	}
	w.ghosts.Wait()
	time.Sleep(2 * streamTimeout) // let abandoned timers expire
	return errors.Join(w.oracle.err())
}
