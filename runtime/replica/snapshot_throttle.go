package replica

import (
	"bufio"
	"io"
	"sync"
	"time"
)

// Pace keeps the copies that a node sends to others out of the way of its own commits. All copies together get a rate,
// which is lowered while commits take longer than they did before anything was copied, and raised again when they do
// not. It never gets to nothing: a copy must come to its end, because a replica that lacks data is one that cannot
// stand in for another. A nil Pace lets everything through.
type Pace struct {
	most      float64       // bytes a second
	readers   chan struct{} // has an element for each copy that reads
	preparing chan struct{} // has one while a log is compacted for a copy

	mu      sync.Mutex
	rate    float64       // bytes a second, at present
	paid    time.Time     // until then what was let through takes
	judged  time.Time     // when the rate was last looked at
	pending int           // commits under way
	commits int           // that ended since then
	took    time.Duration // these, together
	calm    time.Duration // a commit without copies, a moving average; 0: not known
}

const (
	// judgeEvery is how often the rate is looked at. Some commits end within it even on a busy node.
	judgeEvery = 100 * time.Millisecond
	// calmAfter is how long nothing was copied when commits count as undisturbed.
	calmAfter = time.Second
	// leastPart is the part of the highest rate that copies always get.
	leastPart = 1.0 / 6
	// suffering is how many times as long as undisturbed ones commits may take.
	suffering = 1.25
	// sufferingSlack is added to that: commits of a fraction of a millisecond vary without any copy.
	sufferingSlack = 2 * time.Millisecond
	// slowest and fastest are by how much a look at the rate may change it.
	slowest, fastest = 1.0 / 2, 5.0 / 4
	// readers is how many copies read at a time. On a busy node each gets the processors as often as anything else that
	// wants to run, so their number is their share.
	readers = 2
	// readAtOnce is how many bytes a copy reads before it is another one's turn. Those that are read in readTime at
	// the highest rate are enough.
	readAtOnce = 256 << 10
	readTime   = time.Second / 64
	// shortestPause is less than a timer is late by on a busy machine: what is to wait for less goes on,
	// and the next waits for it.
	shortestPause = 5 * time.Millisecond
	// lateness is how much of the time is made up for in which a copy could have gone on and did not, because its timer,
	// or the copy itself, came late.
	lateness = 50 * time.Millisecond
	// longestPause bounds a single wait: a connection that carries nothing for longer is given up, see stallTimeout.
	longestPause = 2 * time.Second
)

// NewPace returns a Pace with a highest rate in bytes a second.
func NewPace(most int64) *Pace {
	return &Pace{most: float64(most), readers: make(chan struct{}, readers), preparing: make(chan struct{}, 1)}
}

// prepare waits until no other log is compacted for a copy. The result is called when this one is.
func (p *Pace) prepare() (end func()) {
	if p == nil {
		return func() {}
	}
	p.preparing <- struct{}{}
	return func() { <-p.preparing }
}

// begin notes that a commit begins. The result is called when it has ended.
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
	case time.Since(p.paid) < calmAfter:
		p.commits++
		p.took += took
	case p.calm == 0:
		p.calm = took
	default:
		p.calm += (took - p.calm) / 32
	}
}

// Wait returns when so many further bytes may be copied, or with io.ErrClosedPipe when stop is closed.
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

// reserve lets bytes through, after a pause.
func (p *Pace) reserve(now time.Time, bytes int) (pause time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now.Sub(p.paid) >= calmAfter { // nothing was copied: it begins slowly
		p.rate, p.paid, p.judged, p.commits, p.took = p.most/4, now, now, 0, 0
	}
	if now.Sub(p.judged) >= judgeEvery {
		p.judge(now.Sub(p.judged))
		p.judged, p.commits, p.took = now, 0, 0
	}
	begin := min(max(p.paid.Sub(now), -lateness), longestPause)
	p.paid = now.Add(begin + time.Duration(float64(bytes)/p.rate*float64(time.Second)))
	if begin < shortestPause {
		return 0
	}
	return begin
}

// judge changes the rate by what commits took since it was last looked at. held: mu
func (p *Pace) judge(since time.Duration) {
	mean := time.Duration(0)
	switch {
	case p.commits > 0:
		mean = p.took / time.Duration(p.commits)
	case p.pending > 0:
		mean = since // at least
	}
	change := fastest
	if p.calm > 0 && mean > 0 {
		change = min(max((suffering*float64(p.calm)+float64(sufferingSlack))/float64(mean), slowest), fastest)
	}
	p.rate = min(max(p.rate*change, p.most*leastPart), p.most)
}

// Copy lets write read something and write it to dst, at this pace or so many times it, until stop is closed.
// Only a few of a node's copies read at a time, while the others wait for them or for their receivers. A nil
// Pace lets everything through.
func (p *Pace) Copy(dst io.Writer, stop <-chan struct{}, times int, write func(dst io.Writer) error) error {
	if p == nil {
		return write(dst)
	}
	w := &pacedWriter{Writer: dst, pace: p, stop: stop, times: times}
	if err := w.read(); err != nil {
		return err
	}
	defer w.rest()
	part := bufio.NewWriterSize(w, min(readAtOnce, int(p.most*readTime.Seconds())))
	if err := write(part); err != nil {
		return err
	}
	w.all = true
	return part.Flush()
}

// pacedWriter is where a copy goes that has read a part.
type pacedWriter struct {
	io.Writer
	pace    *Pace
	stop    <-chan struct{}
	times   int
	reading bool
	all     bool // nothing is left to read
}

// read waits until the copy may read.
func (w *pacedWriter) read() error {
	select {
	case w.pace.readers <- struct{}{}:
		w.reading = true
		return nil
	case <-w.stop:
		return io.ErrClosedPipe
	}
}

// rest lets another one read.
func (w *pacedWriter) rest() {
	if w.reading {
		w.reading = false
		<-w.pace.readers
	}
}

// Write implements io.Writer.
func (w *pacedWriter) Write(b []byte) (int, error) {
	w.rest()
	if err := w.pace.Wait(w.stop, len(b)/w.times); err != nil {
		return 0, err
	}
	n, err := w.Writer.Write(b)
	if err != nil || w.all {
		return n, err
	}
	return n, w.read()
}
