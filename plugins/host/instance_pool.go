package host

import (
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"ticketing/domain"
)

// An instancePool lends instances to runners for one call at a time, and keeps the idle ones within a memory limit. The
// number of a rule's instances therefore follows its concurrent calls, and not the number of shards.
//
// Instances are exchanged only between runners with the same instanceKey, which includes the rule's name and so its
// space. A script also has a snapshot, from which an instance is quick to restore. See [eviction] for a full pool.
//
// A host shares its pool with its sandboxes, so that a dry run has the same budget, and needs no instances of its own
// for the scripts that it leaves unchanged.
type instancePool struct {
	limit       int64        // in bytes; 0 is none
	mappedBytes atomic.Int64 // see [Host.MappedMemory]

	// All other members, and those of the entries, are guarded by mu.
	mu            sync.Mutex
	entries       map[instanceKey]*poolEntry
	spaceBytes    map[string]*int64 // held by each space that has an entry
	bytes         int64             // of idle instances and snapshots
	snapshotBytes int64
	clock         uint64 // counts the returned instances
	evictions     uint64
	scriptBytes   map[domain.Digest]int64 // see [Host.ScriptMemory]
}

func newInstancePool(limit int64) *instancePool {
	return &instancePool{
		limit:       limit,
		entries:     map[instanceKey]*poolEntry{},
		spaceBytes:  map[string]*int64{},
		scriptBytes: map[domain.Digest]int64{},
	}
}

// A poolEntry holds the idle instances and the snapshot for one key.
type poolEntry struct {
	key        instanceKey
	space      string // empty for a server-wide rule
	spaceBytes *int64
	refs       int // from runners, and from the latest prepared rule set

	idle     []idleInstance // the most recently used is last
	snapshot *snapshot      // nil unless the rule is a script
	usedAt   uint64         // by the pool's clock
	started  bool           // an instance has started, so the module accepts its configuration
	needs    int64          // the most bytes that the snapshot and one instance have taken
	// owed is how many instances the rule has lost by its own fault, and has not yet paid to replace. They failed, or
	// were evicted because of the size of their own space.
	owed int
}

type idleInstance struct {
	*instance
	bytes  int64
	usedAt uint64
	cpu    any // on which it ran; see currentCPU
}

// instanceOverhead is the approximate memory of an instance besides the guest's own: its stack, tables and globals.
const instanceOverhead = 64 << 10

// isPooled reports whether a judge borrows a rule's instances. A script begins each call from its snapshot, so any
// instance serves as well as any other. Unless the judge is single, the rules of spaces are pooled too, because their
// number has no bound. Other server-wide rules keep an instance on each shard, with whatever the guest has cached in it.
func isPooled(rule string, l *loadedRule, single bool) bool {
	return l.version.payload != nil || (!single && spaceOf(rule) != "")
}

// spaceOf returns the space of a name that domain.SpaceRuleName has returned, or "" for a server-wide rule.
func spaceOf(rule string) string {
	if space, _, ok := strings.Cut(rule, "/"); ok {
		return space
	}
	return ""
}

// retain returns a new reference to the entry for a key. The caller must keep the key's rule loaded until it calls
// release.
func (p *instancePool) retain(key instanceKey) *poolEntry {
	p.mu.Lock()
	defer p.mu.Unlock()
	e := p.entries[key]
	if e == nil {
		e = &poolEntry{key: key, space: spaceOf(key.rule)}
		if p.spaceBytes[e.space] == nil {
			p.spaceBytes[e.space] = new(int64)
		}
		e.spaceBytes = p.spaceBytes[e.space]
		p.entries[key] = e
	}

	e.refs++
	return e
}

// release drops references, and closes the instances of each entry that loses its last one.
func (p *instancePool) release(entries ...*poolEntry) {
	var unused []*instance
	p.mu.Lock()
	for _, e := range entries {
		e.refs--
		if e.refs == 0 {
			unused = append(unused, p.remove(e)...)
		}
	}
	p.mu.Unlock()
	closeInstances(unused)
}

// empty drops an entry's snapshot, and returns its instances. held: mu
func (p *instancePool) empty(e *poolEntry) (unused []*instance) {
	for len(e.idle) > 0 {
		unused = append(unused, p.takeIdle(e, 0))
	}
	p.setSnapshot(e, nil)
	return unused
}

// discardSnapshot empties an entry if it still has the given snapshot.
func (p *instancePool) discardSnapshot(e *poolEntry, s *snapshot) {
	var unused []*instance
	p.mu.Lock()
	if e.snapshot == s {
		unused = p.empty(e)
	}
	p.mu.Unlock()
	closeInstances(unused)
}

// remove deletes an entry, and returns its instances. held: mu
func (p *instancePool) remove(e *poolEntry) []*instance {
	unused := p.empty(e)
	delete(p.entries, e.key)

	for _, other := range p.entries {
		if other.spaceBytes == e.spaceBytes {
			return unused
		}
	}
	delete(p.spaceBytes, e.space)
	return unused
}

// hasStarted reports whether an instance of the entry has ever been returned.
func (p *instancePool) hasStarted(e *poolEntry) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return e.started
}

// A loan is what the pool has for a call.
type loan struct {
	instance *instance // nil if none is idle
	snapshot *snapshot // nil if there is none either; the borrower releases it
	// free means that the rule need not pay for a new instance, because it has not caused the lack of one.
	free bool
}

// cpuTokens gives each of the scheduler's processors a token of its own, most of the time.
var cpuTokens = sync.Pool{New: func() any { return new(byte) }}

// currentCPU returns a value that identifies the calling goroutine's CPU. It is only a hint.
func currentCPU() any {
	token := cpuTokens.Get()
	cpuTokens.Put(token)
	return token
}

// borrow takes the instance of an entry whose memory is the most likely to be in the CPU's cache: the last one that ran
// on this CPU, or else the last one that ran at all.
func (p *instancePool) borrow(e *poolEntry) loan {
	cpu := currentCPU()
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(e.idle) == 0 {
		free := e.owed == 0
		e.owed = max(e.owed-1, 0)
		e.snapshot.retain()
		return loan{snapshot: e.snapshot, free: free}
	}

	for i, idle := range slices.Backward(e.idle) {
		if idle.cpu == cpu {
			return loan{instance: p.takeIdle(e, i)}
		}
	}
	return loan{instance: p.takeIdle(e, len(e.idle)-1)}
}

// noteRetired records that a borrowed instance has become unusable, and will not be returned.
func (p *instancePool) noteRetired(e *poolEntry) {
	p.mu.Lock()
	defer p.mu.Unlock()
	e.owed++
}

// put adds an instance that is between two calls, and closes what no longer fits, which may be that instance.
func (p *instancePool) put(e *poolEntry, in *instance) {
	p.mu.Lock()
	var evicted []*instance
	if e.snapshot != nil && e.snapshot.image != in.snapshot.image {
		if e.snapshot.image != nil { // the instance has no image, or a second one from a concurrent start
			p.mu.Unlock()
			in.close()
			return
		}
		evicted = p.empty(e) // the script has got its image late
		e.needs = 0
	}

	p.clock++
	idle := idleInstance{in, in.memoryBytes() + instanceOverhead, p.clock, currentCPU()}
	e.idle = append(e.idle, idle)
	previousUse := e.usedAt
	e.usedAt = p.clock
	e.started = true
	p.count(e, idle.bytes)
	if e.snapshot == nil {
		p.setSnapshot(e, in.snapshot)
	}
	if len(e.idle) == 1 {
		p.count(e, e.snapshot.sharedBytes())
	}
	if e.snapshot != nil {
		p.noteScriptBytes(e, idle.bytes+e.snapshot.bytes()+e.snapshot.sharedBytes())
	}

	evicted = append(evicted, eviction{p, e, previousUse}.run()...)
	p.mu.Unlock()
	for _, in := range evicted {
		in.close()
		in.backing.recycle()
	}
}

// takeIdle removes and returns an entry's i-th idle instance. held: mu
func (p *instancePool) takeIdle(e *poolEntry, i int) *instance {
	idle := e.idle[i]
	e.idle = slices.Delete(e.idle, i, i+1)
	p.count(e, -idle.bytes)
	if len(e.idle) == 0 {
		p.count(e, -e.snapshot.sharedBytes())
	}
	return idle.instance
}

// setSnapshot replaces an entry's snapshot. Either may be nil. held: mu
func (p *instancePool) setSnapshot(e *poolEntry, s *snapshot) {
	growth := s.bytes() - e.snapshot.bytes()
	s.retain()
	e.snapshot.release()
	e.snapshot = s
	p.snapshotBytes += growth
	p.count(e, growth)
}

// count records that an entry has grown or shrunk. held: mu
func (p *instancePool) count(e *poolEntry, bytes int64) {
	p.bytes += bytes
	*e.spaceBytes += bytes
}
