package replica

import (
	"bufio"
	"io"
	"sync"
	"time"
)

// Pace is an adaptive rate limiter that keeps a node's outgoing snapshots from slowing its commits. All transfers share
// one rate, which falls while commit latency exceeds its baseline without transfers, and rises otherwise. The rate has
// a floor, so that every transfer finishes: a replica that lacks data provides no redundancy. A nil Pace imposes no
// limit.
type Pace struct {
	maxRate   float64       // bytes per second
	readers   chan struct{} // semaphore for transfers that are reading
	preparing chan struct{} // semaphore for the one compaction that prepares a transfer

	mu       sync.Mutex
	rate     float64       // current limit, in bytes per second
	paid     time.Time     // when the bytes admitted so far are paid off at that rate
	adjusted time.Time     // time of the last rate adjustment
	pending  int           // commits in progress
	commits  int           // commits completed since the last adjustment
	took     time.Duration // their total latency
	baseline time.Duration // moving average of commit latency without transfers; 0 if unknown
}

const (
	// adjustEvery is the interval between rate adjustments. Even a busy node completes some commits within it.
	adjustEvery = 100 * time.Millisecond
	// idleAfter is the time without transfers after which commits count toward the baseline.
	idleAfter = time.Second
	// minRateShare is the floor of the rate, as a fraction of the maximum.
	minRateShare = 1.0 / 6
	// latencyFactor is the tolerated commit latency, as a multiple of the baseline.
	latencyFactor = 1.25
	// latencySlack is tolerated in addition, because sub-millisecond commits vary even without transfers.
	latencySlack = 2 * time.Millisecond
	// slowest and fastest bound the factor by which one adjustment changes the rate.
	slowest, fastest = 1.0 / 2, 5.0 / 4
	// readers is the number of transfers that may read concurrently. On a busy node, every runnable goroutine gets an
	// equal share of the CPU, so this number limits the share of transfers.
	readers = 2
	// readAtOnce is how many bytes a transfer reads before it yields to another. A turn is further limited to the bytes
	// that the maximum rate allows in readTime.
	readAtOnce = 256 << 10
	readTime   = time.Second / 64
	// shortestPause is the shortest wait worth a timer, since timers on a busy machine are later than that. A shorter
	// wait is carried over to the next write.
	shortestPause = 5 * time.Millisecond
	// lateness is the burst allowance: how much unused time a transfer may make up after it or its timer ran late.
	lateness = 50 * time.Millisecond
	// longestPause limits a single wait, so that the connection does not reach stallTimeout.
	longestPause = 2 * time.Second
)

// NewPace returns a Pace with the given maximum rate in bytes per second.
func NewPace(most int64) *Pace {
	return &Pace{maxRate: float64(most), readers: make(chan struct{}, readers), preparing: make(chan struct{}, 1)}
}

// prepare waits until no other log is being compacted for a transfer. Call end after the compaction.
func (p *Pace) prepare() (end func()) {
	if p == nil {
		return func() {}
	}
	p.preparing <- struct{}{}
	return func() { <-p.preparing }
}

// begin starts to measure a commit's latency. Call end when the commit completes.
func (p *Pace) begin() (end func()) {
	if p == nil {
		return func() {}
	}
	begun := time.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pending++
	return func() { p.end(time.Since(begun)) }
}

func (p *Pace) end(took time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pending--
	switch {
	case time.Since(p.paid) < idleAfter:
		p.commits++
		p.took += took
	case p.baseline == 0:
		p.baseline = took
	default:
		p.baseline += (took - p.baseline) / 32
	}
}

// Wait blocks until the given number of bytes may be sent. It returns io.ErrClosedPipe if stop is closed first.
func (p *Pace) Wait(stop <-chan struct{}, bytes int) error {
	if p == nil {
		return nil
	}

	pause := p.reserve(time.Now(), bytes)
	if pause <= 0 {
		return nil
	}

	t := time.NewTimer(pause)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-stop:
		return io.ErrClosedPipe
	}
}

// reserve admits bytes, and returns how long the caller must wait before sending them.
func (p *Pace) reserve(now time.Time, bytes int) (pause time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now.Sub(p.paid) >= idleAfter { // slow start after an idle period
		p.rate = p.maxRate / 4
		p.paid = now
		p.adjusted = now
		p.commits = 0
		p.took = 0
	}
	if now.Sub(p.adjusted) >= adjustEvery {
		p.adjust(now.Sub(p.adjusted))
		p.adjusted = now
		p.commits = 0
		p.took = 0
	}

	begin := min(max(p.paid.Sub(now), -lateness), longestPause)
	p.paid = now.Add(begin + time.Duration(float64(bytes)/p.rate*float64(time.Second)))
	if begin < shortestPause {
		return 0
	}
	return begin
}

// adjust scales the rate by the commit latency since the last adjustment. p.mu must be held.
func (p *Pace) adjust(since time.Duration) {
	mean := time.Duration(0)
	switch {
	case p.commits > 0:
		mean = p.took / time.Duration(p.commits)
	case p.pending > 0:
		mean = since // no commit has completed, so this is a lower bound
	}
	change := fastest
	if p.baseline > 0 && mean > 0 {
		change = min(max((latencyFactor*float64(p.baseline)+float64(latencySlack))/float64(mean), slowest), fastest)
	}
	p.rate = min(max(p.rate*change, p.maxRate*minRateShare), p.maxRate)
}

// Copy calls write with a writer to dst that is limited to times the current rate, and fails once stop is closed. Only
// a few of a node's transfers read at a time, while the others wait for a turn or for their receivers. A nil Pace
// imposes no limit.
func (p *Pace) Copy(dst io.Writer, stop <-chan struct{}, times int, write func(dst io.Writer) error) error {
	if p == nil {
		return write(dst)
	}
	w := &pacedWriter{Writer: dst, pace: p, stop: stop, times: times}
	if err := w.acquireSlot(); err != nil {
		return err
	}
	defer w.releaseSlot()
	part := bufio.NewWriterSize(w, min(readAtOnce, int(p.maxRate*readTime.Seconds())))
	if err := write(part); err != nil {
		return err
	}
	w.all = true
	return part.Flush()
}

// A pacedWriter throttles a transfer's output, and gives up the transfer's read slot during each write.
type pacedWriter struct {
	io.Writer
	pace    *Pace
	stop    <-chan struct{}
	times   int
	reading bool
	all     bool // nothing is left to read
}

// acquireSlot waits for a read slot.
func (w *pacedWriter) acquireSlot() error {
	select {
	case w.pace.readers <- struct{}{}:
		w.reading = true
		return nil
	case <-w.stop:
		return io.ErrClosedPipe
	}
}

// releaseSlot gives up the read slot, if it is held.
func (w *pacedWriter) releaseSlot() {
	if w.reading {
		w.reading = false
		<-w.pace.readers
	}
}

// Write implements io.Writer.
func (w *pacedWriter) Write(b []byte) (int, error) {
	w.releaseSlot()
	if err := w.pace.Wait(w.stop, len(b)/w.times); err != nil {
		return 0, err
	}
	n, err := w.Writer.Write(b)
	if err != nil || w.all {
		return n, err
	}
	return n, w.acquireSlot()
}
