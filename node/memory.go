package node

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"ticketing/internal/imaging"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// Memory sets the garbage collector of the process. Only a node that has its process to itself may use it; the zero
// value changes nothing.
type Memory struct {
	// GCPercent is how far the heap may grow between collections, relative to the live heap without the databases' block
	// cache and memtables. 0 leaves GOGC alone.
	GCPercent int
	// Limit is a soft limit on the Go heap, in bytes; 0 is none. The databases, images, hash lists, uploads and
	// password hashes each get a share of it.
	Limit int64
	// IncludesStorage makes the databases count toward Limit even if they allocate outside the Go heap.
	IncludesStorage bool
}

// baseHeap is roughly what the rules, the templates and the shards keep in an idle server, in bytes.
const baseHeap = 64 << 20

// maxStorage is what the databases may take, in bytes; 0 is no limit. It is half of what baseHeap leaves, because the
// collector runs continuously when the live heap approaches the limit.
func (m Memory) maxStorage() int64 {
	if store.UsesGoHeap || m.IncludesStorage {
		return max((m.Limit-baseHeap)/2, m.Limit/4)
	}
	return 0
}

// maxHashLists is what the image hash lists may take, in bytes; 0 is no limit. A change briefly needs as much again.
func (m Memory) maxHashLists() int64 { return max((m.Limit-baseHeap)/4, m.Limit/8) }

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

// gcPercent is the GOGC value that lets the heap grow by GCPercent of the live bytes that are not the databases'.
func (m Memory) gcPercent(live, storage uint64) int {
	const minOther, minPercent = 32 << 20, 10 // below these, collections would run almost continuously
	other := max(live-min(live, storage), minOther)
	return int(min(uint64(m.GCPercent), max(uint64(m.GCPercent)*other/max(live, 1), minPercent)))
}

// manageMemory applies Options.Memory. Without cgo the databases' buffers are live Go heap, and GOGC would multiply
// them, so the setting is recomputed whenever a collection has measured the live heap.
func (n *Node) manageMemory(ctx context.Context) {
	m := n.opts.Memory
	if m.Limit > 0 {
		debug.SetMemoryLimit(m.heapLimit(n.store.MemoryCapacity()))
	}
	if m.GCPercent == 0 {
		return
	}
	n.running.Go(func() { n.returnStartupMemory(ctx) })
	debug.SetGCPercent(m.GCPercent)
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	seen := uint64(0)
	for store.UsesGoHeap && ctx.Err() == nil {
		metrics.Read(live)
		if live[0].Value.Uint64() != seen {
			seen = live[0].Value.Uint64()
			debug.SetGCPercent(m.gcPercent(seen, n.store.MemoryInUse()))
		}
		n.pause(ctx, shard.UntilMultiple(500*time.Millisecond))
	}
}

// returnStartupMemory gives the garbage of compiling rules and replaying logs back to the operating system. An idle
// runtime would take minutes to do so.
func (n *Node) returnStartupMemory(ctx context.Context) {
	select {
	case <-n.caught:
		debug.FreeOSMemory()
	case <-ctx.Done():
	}
}
