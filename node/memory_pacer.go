package node

import (
	"slices"
	"time"
)

const (
	// memoryInterval is the time between two samples of the heap.
	memoryInterval = 500 * time.Millisecond

	// The headroom is what the server allocates in collectionInterval, on average over loadWindow. A burst such as an
	// import therefore costs a few more collections instead of memory.
	collectionInterval = 2 * time.Second
	loadWindow         = time.Minute
	minHeadroom        = 48 << 20

	// A server whose rules run busyRuleCalls times per second gets all of its headroom for the next loadWindow, because
	// CPU time limits its write throughput. With the default rules, that is about 50 comments or checks per second.
	busyRuleCalls = 150

	// A server is quiet if it takes quietTime to allocate quietBytes. It then releases its unused memory, provided that
	// it has grown by releaseBytes since the last release. Background jobs take about a minute to allocate that.
	quietTime    = 5 * time.Second
	quietBytes   = 4 << 20
	releaseBytes = 12 << 20

	// persistentTime is how long memory must stay in use before it is not attributed to running requests.
	persistentTime = 30 * time.Second
	maxOvershoot   = 32 << 20
)

// A heapSample is the state of the Go heap, in bytes.
type heapSample struct {
	allocated int64 // since the process started
	live      int64 // after the last collection
	retained  int64 // obtained from the operating system, and not released
}

// A pacer derives the garbage collector's settings from one sample per memoryInterval.
type pacer struct {
	last       heapSample
	samples    int
	recentLive [persistentTime / memoryInterval]int64 // a ring buffer
	load       int64                                  // bytes allocated per memoryInterval, as a moving average

	ruleCalls int64 // when they were last counted
	countedAt int   // in samples
	busyUntil int   // in samples

	quietFor      time.Duration
	quietFrom     int64 // heapSample.allocated when quietFor was zero
	leastRetained int64 // since the last release
}

func (p *pacer) observe(s heapSample) {
	p.load += (s.allocated - p.last.allocated - p.load) / int64(loadWindow/memoryInterval)
	p.recentLive[p.samples%len(p.recentLive)] = s.live
	p.samples++
	p.leastRetained = min(p.leastRetained, s.retained)
	p.last = s

	p.quietFor += memoryInterval
	if s.allocated-p.quietFrom > quietBytes {
		p.quietFor = 0
		p.quietFrom = s.allocated
	}
}

// countRuleCalls records the total number of rule calls on live content. Call it at most once per sample.
func (p *pacer) countRuleCalls(total int64) {
	elapsed := time.Duration(p.samples-p.countedAt) * memoryInterval
	if float64(total-p.ruleCalls) >= busyRuleCalls*elapsed.Seconds() {
		p.busyUntil = p.samples + int(loadWindow/memoryInterval)
	}
	p.ruleCalls = total
	p.countedAt = p.samples
}

// busy reports whether the rules have reached busyRuleCalls within the last loadWindow.
func (p *pacer) busy() bool { return p.samples < p.busyUntil }

// gcPercent returns the value for GOGC, which is at most maxPercent. buffers is the part of the live heap that has no
// pointers. It adds nothing to the cost of a collection, so it earns no headroom.
func (p *pacer) gcPercent(maxPercent int, buffers int64) int {
	objects := max(p.last.live-buffers, 0)
	wanted := p.load * int64(collectionInterval/memoryInterval)
	least := max(minHeadroom, objects/3)
	most := max(objects, baseHeap) * int64(maxPercent) / 100
	headroom := min(max(wanted, least), most)
	if p.busy() {
		headroom = most
	}

	percent := 100 * headroom / max(p.last.live, 1)
	return int(min(max(percent, 1), int64(maxPercent)))
}

// limitFor returns the memory limit below which the collector would run almost continuously, in bytes.
func limitFor(live int64) int64 {
	const reserve = 40 << 20       // for the runtime, and for garbage
	return live + live/4 + reserve // partly filled spans take the quarter
}

// softLimit returns the runtime's limit for a budget, in bytes. It exceeds the budget if the live heap does not fit,
// because more collections would free nothing. A short peak gets at most maxOvershoot, since collecting continuously is
// better than running out of memory.
func (p *pacer) softLimit(budget int64) int64 {
	peak := min(limitFor(p.last.live), budget+maxOvershoot)
	persistent := limitFor(slices.Min(p.recentLive[:])) - maxOvershoot/2 // a tight fit, as memory is scarce
	return max(budget, peak, persistent)
}

// shouldRelease reports whether to return unused memory to the operating system. The runtime would keep enough for its
// whole headroom, and take minutes to return the rest.
func (p *pacer) shouldRelease() bool {
	return p.quietFor >= quietTime && p.growth() >= releaseBytes
}

// growth returns by how many bytes the process has grown since the last release.
func (p *pacer) growth() int64 { return p.last.retained - p.leastRetained }

// released records the state after a release.
func (p *pacer) released(s heapSample) { p.leastRetained = s.retained }
