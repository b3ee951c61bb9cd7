package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"ticketing/client"
)

// Report holds the results of a benchmark.
type Report struct {
	Command  string    `json:"command"`
	At       time.Time `json:"at"`
	Machine  Machine   `json:"machine"`
	Note     string    `json:"note"`
	Prefill  *Phase    `json:"prefill,omitempty"`
	Runs     [][]Phase `json:"runs"`
	Medians  []Phase   `json:"medians"`
	Restarts *Restarts `json:"restarts,omitempty"`

	// The remaining fields are set only for a cluster.
	Nodes       int          `json:"nodes,omitempty"`
	Join        *Join        `json:"join,omitempty"`
	Generations *Generations `json:"generations,omitempty"`
	Alone       []Phase      `json:"alone,omitempty"` // a standalone server's medians, for comparison
}

// Machine describes the load generator's host. The servers run there too, unless [Options.URL] is set.
type Machine struct {
	Cores int    `json:"cores"`
	CPU   string `json:"cpu,omitempty"`
	OS    string `json:"os"`
	Go    string `json:"go"`
}

// Restarts holds the time that a restarted server took to listen, with all comments stored, in milliseconds.
type Restarts struct {
	Comments    uint64  `json:"comments"`
	AfterStopMs float64 `json:"afterStopMs"`
	AfterKillMs float64 `json:"afterKillMs"`
}

const note = "The spam rule's per-author rate limit is disabled, because a few authors send all comments. Every " +
	"rule evaluates every comment."

// Run runs the benchmark. command is only recorded in the report.
func Run(ctx context.Context, o Options, command string) (r *Report, err error) {
	if err := o.Validate(); err != nil {
		return nil, err
	}
	if o.Profiles != "" {
		if err := os.MkdirAll(o.Profiles, 0o750); err != nil {
			return nil, fmt.Errorf("creating the profile directory: %w", err)
		}
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // keep the generator's GC from disturbing the measurement
	r = &Report{Command: command, At: time.Now().UTC().Truncate(time.Second), Machine: machine(), Note: note}
	if o.URL != "" {
		return r, o.runAt(ctx, r)
	}
	if o.Nodes > 1 && o.Compare {
		alone := o
		alone.Nodes = 1
		alone.Join = false
		alone.Generations = 0
		alone.Profiles = ""
		alone.Phases = o.phases()
		one := &Report{}
		fmt.Fprintln(o.Log, "benchmarking a standalone server")
		if err := alone.runFleet(ctx, one); err != nil {
			return nil, err
		}
		r.Alone = one.Medians
	}
	return r, o.runFleet(ctx, r)
}

// runAt measures the external server at o.URL.
func (o Options) runAt(ctx context.Context, r *Report) (err error) {
	restore, err := disableRateLimit(ctx, o.Operator)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, restore()) }()
	b := &bencher{o: o, fx: newFixture()}
	return b.with(ctx, []string{o.URL}, o.Operator, func(b *bencher) error { return b.measure(ctx, r) })
}

// with creates the accounts and the API key that the phases need, calls do, and revokes the key.
func (b *bencher) with(ctx context.Context, urls []string, operator *client.Client,
	do func(*bencher) error) (err error) {
	if b.w, err = newWorld(ctx, urls, operator, b.o, b.fx); err != nil {
		return err
	}
	if !b.o.usesAPI() {
		return do(b)
	}
	if b.api, err = newIntegration(ctx, operator, b.o.Texts, b.fx); err != nil {
		return err
	}
	if err = do(b); err != nil && b.f != nil {
		return err // the server may be gone
	}
	return errors.Join(err, operator.EndKey(context.WithoutCancel(ctx), b.api.key.ID))
}

// runFleet starts servers on a temporary directory, measures them, and stops them.
func (o Options) runFleet(ctx context.Context, r *Report) (err error) {
	fx := newFixture()
	if o.Data != "" {
		if fx, err = o.topUp(ctx, r); err != nil {
			return err
		}
		o.Prefill = 0
	}
	dir, err := os.MkdirTemp(o.Data, "ticketing-bench-") // on the same file system, for hard links
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if o.Data != "" {
		if err := clone(filepath.Join(o.Data, nodeName(1)), filepath.Join(dir, nodeName(1))); err != nil {
			return fmt.Errorf("copying the stored data: %w", err)
		}
	}
	if o.Nodes > 1 {
		r.Nodes = o.Nodes
	}
	if o.Rules > 0 {
		r.Note = fmt.Sprintf("The built-in rules are replaced by %s of %d words that never match. Every rule "+
			"evaluates every comment.", plural(o.Rules, "rule"), wordsPerRule)
	}
	return o.withFleet(ctx, dir, fx, func(b *bencher) error { return b.measure(ctx, r) })
}

// withFleet starts servers on the data in dir, prepares them for the load, calls do, and stops them.
func (o Options) withFleet(ctx context.Context, dir string, fx *fixture, do func(*bencher) error) (err error) {
	f, err := newFleet(o, dir, fx.Password)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.close()) }()
	if err := f.start(ctx); err != nil {
		return err
	}
	operator, err := client.New(f.nodes[0].url, client.Options{})
	if err != nil {
		return err
	}
	if err := operator.SignIn(ctx, operatorEmail, fx.Password); err != nil {
		return fmt.Errorf("signing in as the operator: %w", err)
	}
	if err := o.configure(ctx, f, operator); err != nil {
		return err
	}
	return (&bencher{o: o, f: f, fx: fx}).with(ctx, f.urls(), operator, do)
}

// configure waits for a cluster to settle, and installs the rules.
func (o Options) configure(ctx context.Context, f *fleet, operator *client.Client) error {
	if o.Nodes > 1 {
		fmt.Fprintf(o.Log, "benchmarking a cluster of %d nodes\n", o.Nodes)
		if err := f.awaitSettled(ctx, operator); err != nil {
			return err
		}
	}
	if o.Data != "" { // an older binary may have written the data
		if _, err := operator.RaiseFormat(ctx); err != nil {
			return fmt.Errorf("upgrading the stored data: %w", err)
		}
	}
	if o.Rules > 0 {
		fmt.Fprintf(o.Log, "installing %s\n", plural(o.Rules, "rule"))
		return wordRules(ctx, operator, o.Rules)
	}
	_, err := disableRateLimit(ctx, operator)
	return err
}

// measure prefills and warms up the servers, runs the selected phases, and records the results in r.
func (b *bencher) measure(ctx context.Context, r *Report) (err error) {
	o := b.o
	if err := b.prefill(ctx, o.Prefill, r); err != nil {
		return err
	}
	if err := b.storeItems(ctx); err != nil {
		return err
	}
	if err := b.warmUp(ctx); err != nil {
		return err
	}
	for i := range o.Runs {
		if o.Runs > 1 {
			fmt.Fprintf(o.Log, "run %d of %d\n", i+1, o.Runs)
		}
		phases, err := b.run(ctx)
		if err != nil {
			return err
		}
		r.Runs = append(r.Runs, phases)
	}
	r.summarize()
	if !o.selects(phaseRestart) {
		return b.clusterPhases(ctx, r)
	}
	fmt.Fprintln(o.Log, "restarting")
	r.Restarts, err = b.restarts(ctx)
	return err
}

// warmUp writes comments, or sends stateless checks if only the Moderation API is measured.
func (b *bencher) warmUp(ctx context.Context) (err error) {
	if b.o.Warmup == 0 || (b.o.Model != "" && !b.o.usesForum()) { // a burst would overload the model
		return nil
	}
	if !b.o.usesForum() && !b.o.usesAPI() { // the crawl needs cold caches
		return nil
	}

	fmt.Fprintf(b.o.Log, "warming up for %v\n", b.o.Warmup)
	if b.o.usesForum() {
		_, err = b.comments(ctx, "warm-up", phaseOptions{duration: b.o.Warmup})
		return err
	}
	check := apiLoads[phaseStateless]
	l := &load{connections: min(b.o.Connections, apiConnections), until: time.Now().Add(b.o.Warmup)}
	_, err = b.callAPI(ctx, check, l, b.judgeRequests(check))
	return err
}

// clusterPhases measures rule changes and adding a node, if the options request them.
func (b *bencher) clusterPhases(ctx context.Context, r *Report) (err error) {
	if b.o.Generations > 0 {
		fmt.Fprintln(b.o.Log, "changing rules")
		if r.Generations, err = b.generations(ctx, b.o.Generations); err != nil {
			return err
		}
	}
	if b.o.Join {
		fmt.Fprintln(b.o.Log, "adding a node")
		r.Join, err = b.join(ctx, b.o.Rate)
	}
	return err
}

// summarize computes the medians, phase by phase.
func (r *Report) summarize() {
	for i := range r.Runs[0] {
		var same []Phase
		for _, run := range r.Runs {
			same = append(same, run[i])
		}
		r.Medians = append(r.Medians, median(same))
	}
}

func machine() Machine {
	m := Machine{Cores: runtime.NumCPU(), OS: runtime.GOOS + "/" + runtime.GOARCH, Go: runtime.Version()}
	if b, err := os.ReadFile("/proc/cpuinfo"); err == nil {
		for line := range strings.Lines(string(b)) {
			if name, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
				m.CPU = strings.TrimSpace(value)
				break
			}
		}
	}
	return m
}

// restarts times a start after a clean stop and one after a kill.
func (b *bencher) restarts(ctx context.Context) (*Restarts, error) {
	t, err := b.w.operator.Stats(ctx)
	if err != nil {
		return nil, err
	}
	r := &Restarts{Comments: decidedOf(t)}
	for _, step := range []struct {
		sig syscall.Signal
		ms  *float64
	}{{syscall.SIGTERM, &r.AfterStopMs}, {syscall.SIGKILL, &r.AfterKillMs}} {
		if err := b.f.nodes[0].stop(step.sig); err != nil {
			return nil, fmt.Errorf("stopping the server: %w", err)
		}
		took, err := b.f.nodes[0].start(ctx)
		if err != nil {
			return nil, err
		}
		*step.ms = float64(took.Microseconds()) / 1000
	}
	return r, nil
}
