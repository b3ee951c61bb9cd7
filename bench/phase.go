package bench

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// bencher runs phases against one server, or one cluster.
type bencher struct {
	o      Options
	w      *world
	f      *fleet // nil for an external server
	offset int    // index into the texts, so that each phase starts with different ones

	fx      *fixture
	api     *integration // nil if no phase needs it
	deleted int64        // number of stored items deleted so far
}

// phaseOptions configures a phase that writes comments.
type phaseOptions struct {
	rate        float64
	duration    time.Duration
	maxAccepted int64
	sampled     bool
	// during, if set, runs concurrently with the load. The load continues until during has returned and the duration
	// has elapsed.
	during func(context.Context) error
}

// The names of the phases in the report.
const (
	closedName = "comments, closed loop"
	openName   = "comments, open loop"
	lightName  = "comments, light load"
	feedName   = "feed page, closed loop"
	pageName   = "thread page, closed loop"
	idleName   = "idle"
)

// lightRate is a large site's peak traffic, in comments per second. Each comment costs more at this rate than at full
// load, because fewer are batched into one log entry.
const lightRate = 480

// run runs the selected phases once.
func (b *bencher) run(ctx context.Context) (phases []Phase, err error) {
	rate := b.o.Rate
	for _, name := range PhaseNames() {
		if !b.o.selects(name) || name == phaseRestart {
			continue
		}
		length := b.o.Duration.String()
		switch name {
		case phaseCrawl:
			length = plural(b.o.Threads, "thread")
		case phaseModel:
			length = plural(len(b.o.Texts), "comment")
		}
		fmt.Fprintf(b.o.Log, "phase %s, %s\n", name, length)
		loads, err := b.phase(ctx, name, rate)
		if err != nil {
			return nil, err
		}
		if name == phaseClosed && rate == 0 {
			rate = loads[0].Figures.VisiblePerSecond / 2
		}
		phases = append(phases, loads...)
	}
	return phases, nil
}

// phase runs one phase, and returns a result for each of its loads. rate is that of the open loop, or zero if it is
// not known.
func (b *bencher) phase(ctx context.Context, name string, rate float64) ([]Phase, error) {
	switch {
	case name == phaseRecall:
		return b.recall(ctx)
	case name == phaseErasure:
		return b.erasure(ctx)
	case name == phaseModel:
		return b.model(ctx)
	case name == phaseCrawl:
		return b.crawl(ctx)
	case name == phaseDisk:
		return b.disk(ctx)
	case slices.Contains(apiPhases, name):
		return b.apiPhase(ctx, name)
	}
	ph, err := b.forumPhase(ctx, name, rate)
	return []Phase{ph}, err
}

func (b *bencher) forumPhase(ctx context.Context, name string, rate float64) (Phase, error) {
	o := phaseOptions{duration: b.o.Duration, sampled: true}
	switch name {
	case phaseClosed:
		return b.profiled(ctx, closedName, "closed-", o)
	case phaseOpen:
		o.rate = rate
		return b.profiled(ctx, openName, "open-", o)
	case phaseLight:
		o.rate = min(lightRate, cmp.Or(rate, lightRate))
		return b.profiled(ctx, lightName, "light-", o)
	case phaseFeed:
		return b.reads(ctx, feedName, b.o.Connections, "GET /api/feed?limit=20 HTTP/1.1")
	case phasePage:
		return b.page(ctx)
	}
	return b.idle(ctx)
}

// comments runs a phase that writes comments. Its cost includes draining the backlog after the load.
func (b *bencher) comments(ctx context.Context, name string, o phaseOptions) (Phase, error) {
	if err := b.w.signIn(ctx); err != nil {
		return Phase{}, err
	}
	base, err := b.w.awaitDecided(ctx, 0)
	if err != nil {
		return Phase{}, err
	}
	m := b.begin()
	l := &load{
		connections: b.o.Connections,
		rate:        o.rate,
		until:       m.start.Add(o.duration),
		maxAccepted: o.maxAccepted,
		success:     201,
		seconds:     &seconds{},
	}
	ph := Phase{Name: name, Connections: b.o.Connections, Rate: o.rate}
	f := &ph.Figures
	visible := newRecorder()
	backlog := b.watchBacklog(ctx, decidedOf(base), &l.accepted)
	defer backlog.stop()
	sampled, err := b.write(ctx, l, o, visible)
	f.Seconds, f.FinalBacklog = time.Since(m.start).Seconds(), backlog.measure(ctx)
	sampled()
	if err != nil {
		return ph, fmt.Errorf("%s: %w", name, err)
	}
	after, drainedAt, err := b.w.awaitDrained(ctx, decidedOf(base)+uint64(l.accepted.Load()))
	if err != nil {
		return ph, fmt.Errorf("%s: %w", name, err)
	}
	f.DrainMs, f.MaxBacklog = 1000*(drainedAt.Sub(m.start).Seconds()-f.Seconds), backlog.stop()
	m.end(b, &ph)
	ph.count(l, visible)
	grown := func(status string) float64 { return float64(after.Comments[status] - base.Comments[status]) }
	f.Approved, f.Rejected, f.Held = grown("approved"), grown("rejected"), grown("held")
	f.VisiblePerSecond, ph.Seconds = f.Accepted/f.elapsed(), l.seconds.figures()
	return ph, nil
}

// write runs a load of comments with its samplers, and returns when the load is over. sampled waits for the samplers,
// whose last comments may be far back in the backlog.
func (b *bencher) write(ctx context.Context, l *load, o phaseOptions, visible *recorder) (sampled func(), err error) {
	b.offset += 37
	if o.during != nil {
		l.until = l.until.Add(duringLoadTimeout)
	}
	loading, stop := context.WithCancel(ctx)
	defer stop()
	var sampling sync.WaitGroup
	if o.sampled {
		sampling.Go(func() { b.w.sample(loading, samplers(o.rate), l.until, visible, &l.accepted) })
	}
	event := make(chan error, 1)
	go func() { event <- o.runDuringLoad(ctx, stop) }()
	l.run(loading, b.w.hosts, b.w.comments(b.offset))
	return sampling.Wait, <-event
}

// duringLoadTimeout is the timeout of phaseOptions.during.
const duringLoadTimeout = 10 * time.Minute

// runDuringLoad calls o.during, if set, waits for the rest of the duration, and calls end to stop the load. An error
// stops the load immediately.
func (o *phaseOptions) runDuringLoad(ctx context.Context, end func()) error {
	if o.during == nil {
		return nil
	}
	defer end()
	least := time.NewTimer(o.duration)
	defer least.Stop()
	ctx, cancel := context.WithTimeout(ctx, duringLoadTimeout)
	defer cancel()
	if err := o.during(ctx); err != nil {
		return err
	}
	select {
	case <-least.C:
	case <-ctx.Done():
	}
	return ctx.Err()
}

// count fills in what the load and the samplers recorded, and the rates that follow from it.
func (ph *Phase) count(l *load, visible *recorder) {
	f := &ph.Figures
	f.Accepted, f.Failed, ph.Errors = float64(l.accepted.Load()), float64(l.rec.failed()), l.rec.errors
	f.rates()
	f.countLatencies(l.rec)
	v := visible.merged()
	f.VisibleP50, f.VisibleP99, f.VisibleP999, f.VisibleMax = ms(v, 50), ms(v, 99), ms(v, 99.9), ms(v, 100)
	f.VisibleSamples = float64(v.TotalCount())
	for k, n := range visible.errors {
		ph.Errors["sampler, "+k] += n
	}
}

func (f *Figures) countLatencies(r *recorder) {
	h := r.merged()
	f.P50, f.P99, f.P999, f.Max = ms(h, 50), ms(h, 99), ms(h, 99.9), ms(h, 100)
}

// rates computes the accepted requests per second and per CPU-second.
func (f *Figures) rates() {
	f.PerSecond, f.PerCPUSecond = f.Accepted/f.Seconds, ratio(f.Accepted, f.cpuSeconds())
}

// elapsed is the duration of the load and the drain, in seconds.
func (f Figures) elapsed() float64 { return f.Seconds + f.DrainMs/1000 }

// cpuSeconds is the CPU time of all servers during the load and the drain.
func (f Figures) cpuSeconds() float64 { return f.ServerCores * f.elapsed() }

// cost is the server CPU time per request, in microseconds.
func (f Figures) cost() float64 {
	if f.PerCPUSecond == 0 {
		return 0
	}
	return 1e6 / f.PerCPUSecond
}

func (f Figures) logBytesPerRequest() float64 { return ratio(f.LogBytes, f.Accepted) }

// meter holds the resource usage of the generator and the servers at the start of a load.
type meter struct {
	start   time.Time
	client  time.Duration
	servers []usage
}

func (b *bencher) begin() meter {
	b.f.resetPeak()
	servers := b.f.usage()
	for i := range servers {
		servers[i].cpu = b.f.nodes[i].cpuTime() // excludes the cost of reading the metrics
	}
	return meter{client: ownCPU(), servers: servers, start: time.Now()}
}

// end records the resource usage since begin. The phase's durations must already be set. A node that was added during
// the phase counts from its start.
func (m meter) end(b *bencher, ph *Phase) {
	f := &ph.Figures
	f.ClientCores = (ownCPU() - m.client).Seconds() / f.elapsed()
	commands := 0.0
	for i, now := range b.f.usage() {
		var was usage
		if i < len(m.servers) {
			was = m.servers[i]
		}
		grown := func(counter string) float64 { return now.counters[counter] - was.counters[counter] }
		n := NodeFigures{b.f.nodes[i].name, (now.cpu - was.cpu).Seconds() / f.elapsed(), now.rss, now.peak,
			grown(metricEntries)}
		f.ServerCores, f.ServerRSS, f.ServerPeakRSS = f.ServerCores+n.Cores, f.ServerRSS+n.RSS, f.ServerPeakRSS+n.PeakRSS
		f.Fsyncs, f.Entries = f.Fsyncs+grown(metricFsyncs), f.Entries+n.Entries
		f.LogBytes += grown(metricLogBytes)
		f.CompactionDebt += now.counters[metricDebt] / (1 << 20)
		f.addCounts(was, now)
		commands += grown(metricCommands)
		ph.Nodes = append(ph.Nodes, n)
	}
	if len(ph.Nodes) == 1 {
		ph.Nodes = nil // would duplicate the totals
	}
	if f.Entries > 0 {
		f.CommandsPerEntry = commands / f.Entries
	}
	ph.Load = loadAverage()
}

// ownCPU returns the user and system CPU time of this process.
func ownCPU() time.Duration {
	var r syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &r); err != nil {
		return 0
	}
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// loadAverage returns the one-minute load average, which shows how busy the machine was, or 0 if it is unavailable.
func loadAverage() float64 {
	b, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return 0
	}
	first, _, _ := strings.Cut(string(b), " ")
	v, _ := strconv.ParseFloat(first, 64)
	return v
}
