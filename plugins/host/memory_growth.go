package host

// maxFreeGrowth is the number of bytes that a call can add to its memory without waiting for a turn.
const maxFreeGrowth = 4 << 20

// growthTurns limits how many calls grow their memory by more than maxFreeGrowth at the same time. All shards could
// otherwise do so at once, and the pool counts only idle instances. It is nil if there is no limit.
type growthTurns chan struct{}

// newGrowthTurns allows as many calls as the pool could hold at the highest memory limit, and at least one.
func newGrowthTurns(opts *Options) growthTurns {
	if opts.PoolMemory == 0 {
		return nil
	}
	return make(growthTurns, max(opts.PoolMemory/(int64(opts.Most.MemoryPages)*pageSize), 1))
}

// A growth tracks the memory of one call.
type growth struct {
	from  int  // the size of the memory when the call began
	large bool // the call has grown it by more than maxFreeGrowth, and has a turn
}

// beforeGrowth runs when a call's memory is about to outgrow its buffer, and returns the least capacity for the next.
//
// A script grows page by page, so a large one gets its whole limit at once, instead of leaving a series of ever larger
// copies behind. Its instance then serves no further call.
func (r *versionRunner) beforeGrowth(size int) (capacity int) {
	if r.growth.large || size <= r.growth.from+maxFreeGrowth {
		return size
	}

	if turns := r.host.growthTurns; turns != nil {
		began := r.call.clock()
		turns <- struct{}{}
		r.call.deadline += r.call.clock() - began // the wait is not the rule's fault
	}
	r.growth.large = true

	if r.instance.snapshot == nil {
		return size
	}
	return int(r.loaded.version.pages) * pageSize
}

// hasOversizedBuffer reports whether beforeGrowth has given the runner's instance its whole limit.
func (r *versionRunner) hasOversizedBuffer() bool {
	return r.growth.large && r.instance.snapshot != nil
}

// endGrowth gives up the call's turn, if it has one.
func (r *versionRunner) endGrowth() {
	if r.growth.large && r.host.growthTurns != nil {
		<-r.host.growthTurns
	}
	r.growth = growth{}
}
