package node

import (
	"ticketing/internal/images/imaging"
	"ticketing/runtime/peer"
	"ticketing/runtime/store"
)

// Memory is the memory budget of the process, and sets its garbage collector. Only a node that has its process to
// itself may use it; the zero value changes nothing.
type Memory struct {
	// GCPercent is how far the heap may grow between collections under sustained load, relative to the live heap
	// without the databases' buffers and the rules' memory. 0 leaves GOGC alone.
	GCPercent int
	// Limit is a soft limit on the Go heap, in bytes; 0 is none. The databases, caches, indexes, images, hash lists,
	// word lists, rule instances, uploads and password hashes each get a share of it.
	Limit int64
	// IncludesStorage makes the databases count toward Limit even if they allocate outside the Go heap.
	IncludesStorage bool
}

// baseHeap is roughly what an idle server needs for the built-in rules, templates, shards and the Go runtime, in bytes.
const baseHeap = 64 << 20

// shared returns the bytes that the long-lived consumers divide among themselves; 0 is no limit. They rarely all fill
// their shares. If they do, the block cache shrinks; see [Memory.storageBeside].
func (m Memory) shared() int64 { return max(m.Limit-baseHeap, m.Limit/2) }

// maxStorage is what the databases may take, in bytes; 0 is no limit.
func (m Memory) maxStorage() int64 {
	if store.UsesGoHeap || m.IncludesStorage {
		return m.shared() / 2
	}
	return 0
}

// fitStorage applies the databases' share to their options. A very small share favors the block cache over the
// memtables, because such a site mostly reads, and each cache miss allocates a block.
func (m Memory) fitStorage(o store.Options) store.Options {
	const smallShare, smallMemTable = 48 << 20, 1 << 20
	o.MaxMemory = m.maxStorage()
	if o.MaxMemory > 0 && o.MaxMemory <= smallShare {
		o.MemTable = smallMemTable
		o.Cache = min(o.Cache, o.MaxMemory/3)
	}
	return o
}

// maxHashLists is what the image hash lists may take, in bytes; 0 is no limit. A change briefly needs as much again.
func (m Memory) maxHashLists() int64 { return m.shared() / 4 }

// maxRuleInstances is what the idle instances of scripts and of spaces' rules may take, in bytes; 0 is no limit.
func (m Memory) maxRuleInstances() int64 { return m.shared() / 3 }

// maxWordLists is what the stored lists of running rules may take, in bytes; 0 is no limit. The version of a list that
// was replaced last stays in memory too.
func (m Memory) maxWordLists() int64 { return m.shared() / 4 }

// maxReadCaches is what the read model's caches may take, in bytes; 0 is no limit.
func (m Memory) maxReadCaches() int64 { return m.shared() / 8 }

// maxSearchIndex is what the index for investigations may take, in bytes.
func (m Memory) maxSearchIndex() int {
	const fullSize = 256 << 20
	if m.Limit == 0 {
		return fullSize
	}
	return int(min(m.shared()/8, fullSize))
}

// maxHandshakes is how many connections to the cluster port may be unauthenticated; 0 is the default.
func (m Memory) maxHandshakes() int { return int(min(m.Limit>>20, peer.DefaultHandshakes)) }

// storageBeside returns what the databases may take if the rest of the live heap has that many bytes. This accounts
// for the other shares, and for the consumers without one, such as running jobs. A third of the limit stays
// free for garbage and the Go runtime.
func (m Memory) storageBeside(rest int64) int64 { return m.Limit/3*2 - rest }

// imageDecoder returns a decoder that may use a third of the limit.
func (m Memory) imageDecoder() *imaging.Decoder {
	if m.Limit == 0 {
		return imaging.NewDecoder()
	}
	return imaging.NewDecoderWithin(m.Limit / 3)
}

// heapLimit is what remains for the Go heap if the databases may take that many bytes.
func (m Memory) heapLimit(storage int64) int64 {
	if !store.UsesGoHeap && m.IncludesStorage {
		return max(m.Limit-storage, m.Limit/2)
	}
	return m.Limit
}
