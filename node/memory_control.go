package node

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"ticketing/internal/hugepages"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// memoryControl keeps the process within [Options.Memory], and as small as its load allows.
type memoryControl struct {
	node   *Node
	budget Memory
	pacer  pacer
	warned bool // that the limit is too low

	nextCollapse int // in the pacer's samples
}

// startMemoryControl applies [Options.Memory]. The limit is in force when it returns.
func (n *Node) startMemoryControl() {
	c := &memoryControl{node: n, budget: n.opts.Memory}
	if c.budget.Limit > 0 {
		c.setLimit()
	}
	if c.budget.Limit > 0 || c.budget.GCPercent > 0 {
		n.running.Go(func() { c.run(n.life) })
	}
}

func (c *memoryControl) run(ctx context.Context) {
	for ctx.Err() == nil {
		sample := sampleHeap()
		collected := sample.live != c.pacer.last.live
		c.pacer.observe(sample)
		if collected {
			c.adjust(sample.live)
		}

		if c.budget.GCPercent > 0 && c.pacer.shouldRelease() {
			c.release()
		}
		if c.wantsHugePages() {
			c.collapseHeap()
		}

		c.node.pause(ctx, shard.UntilMultiple(memoryInterval))
	}
}

// adjust sizes the headroom, the limit and the block cache after a collection has measured the live heap.
func (c *memoryControl) adjust(live int64) {
	var storage int64
	if store.UsesGoHeap {
		storage = int64(c.node.store.MemoryInUse())
	}

	if c.budget.GCPercent > 0 {
		c.pacer.countRuleCalls(c.ruleCalls())
		debug.SetGCPercent(c.pacer.gcPercent(c.budget.GCPercent, storage+c.node.host.InstanceMemory()))
	}
	if c.budget.Limit > 0 {
		c.setLimit()
	}
	if c.budget.Limit > 0 && store.UsesGoHeap {
		c.node.store.LimitMemory(c.budget.storageBeside(live - storage + c.node.host.MappedMemory()))
	}
}

func (c *memoryControl) ruleCalls() (total int64) {
	for _, usage := range c.node.host.Usage() {
		total += int64(usage.Calls)
	}
	return total
}

// release returns unused memory to the operating system.
func (c *memoryControl) release() {
	if c.pacer.growth() > 2*releaseBytes {
		runtime.GC() // a burst leaves pooled buffers, which survive one collection
	}
	debug.FreeOSMemory()
	c.pacer.released(sampleHeap())
}

// wantsHugePages reports whether to move the heap to huge pages now. Near its limit, the runtime keeps releasing small
// ranges, which would split them again, so a server with little memory does without.
func (c *memoryControl) wantsHugePages() bool {
	const minLimit = 1 << 30
	ample := c.budget.Limit == 0 || c.budget.Limit >= max(minLimit, 2*c.pacer.last.retained)
	return ample && c.pacer.busy() && c.pacer.samples >= c.nextCollapse
}

// collapseHeap moves the heap to huge pages. A failure only costs speed, and postpones the next attempt.
func (c *memoryControl) collapseHeap() {
	if err := hugepages.CollapseHeap(memoryInterval / 2); err != nil {
		c.node.log.Debug("huge pages are not available", "error", err)
		c.nextCollapse = c.pacer.samples + int(loadWindow/memoryInterval)
	}
}

// setLimit sets the runtime's soft limit, and warns once if the budget is too small.
func (c *memoryControl) setLimit() {
	limit := c.budget.heapLimit(c.node.store.MemoryCapacity()) - c.node.host.MappedMemory()
	needed := c.pacer.softLimit(limit)
	debug.SetMemoryLimit(needed)

	if needed > limit+maxOvershoot && !c.warned {
		c.warned = true
		c.node.log.Warn("the server needs more memory than its limit; raise the limit, or use fewer rules and lists",
			"limit_mib", limit>>20, "needed_mib", needed>>20)
	}
}

func sampleHeap() heapSample {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)

	value := func(i int) int64 { return int64(samples[i].Value.Uint64()) }
	return heapSample{allocated: value(0), live: value(1), retained: value(2) - value(3)}
}
