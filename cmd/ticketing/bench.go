package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"ticketing/bench"
	"ticketing/cmd/ticketing/display"
	"ticketing/examples/data"
)

// benchOptions holds the flags of bench that do not configure the load.
type benchOptions struct {
	remote   remote
	texts    string
	json     string
	baseline string
}

func (a *app) bench() *cobra.Command {
	var b benchOptions
	var o bench.Options
	c := &cobra.Command{
		Use:   "bench [-- SERVE FLAGS…]",
		Short: "Benchmark a server under load",
		Args:  between(0, -1),
		Long: `Benchmark a server under load. Without --url, the command starts a server on a temporary data
directory and stops it at the end. Arguments after -- are passed to that server. With --nodes, it
starts a cluster and spreads the load over all nodes.

The benchmark runs these phases, or those that --phases selects:

  closed        Write comments in a closed loop to find the maximum throughput.
  open          Write comments in an open loop at half that throughput, or at --rate.
  feed          Read the feed in a closed loop.
  light         Write comments at a light load of up to 480 per second.
  page          Read the HTML page of a thread with 50 comments.
  idle          Send no requests. By default, this runs only with --nodes.
  restart       Time a restart after a clean stop and after a kill. Not with --url or --nodes.

These phases measure the Moderation API with 1 and with 64 connections, or with --connections if that is
lower. "api" selects them all. They run by default, except with --url, --nodes or --rate.

  floor         Request /healthz, and run this binary's default rules without a server.
  stateless     Send stateless checks.
  batch         Send stateless checks in batches of 200.
  perspective   Send requests to the Perspective-compatible endpoint.
  stored        Send stored items.
  stored-batch  Send stored items in batches of 200.

These phases run only if you select them:

  crawl         Import --threads threads with 50 comments each. Read each thread, profile and list page once
                with cold caches: as a visitor, as a member and through the widget. Not with --url or --nodes.
  recall        Load the recall page and preview a recall, with --items stored.
  erasure       Delete up to 100 of the --items, one at a time.
  disk          Write comments, and measure their size after a full compaction. Not with --url or --nodes.
  model         Send each comment once through the local model in --model, with one connection.

With --rate, the default leaves out closed, light and page. The cost of a write phase includes draining
its backlog. Allocations and database (DB) operations are per served request, or per item of a batch.

With --baseline, each run is a pair: the baseline and --binary are measured one after the other, on
fresh servers and in alternating order. The table shows the median of the pairs' ratios.`,
		Example: `  ticketing bench --duration 6s
  ticketing bench --texts ordinary --phases api
  ticketing bench --texts ordinary --phases crawl --threads 300
  ticketing bench --texts ordinary --model ./model
  ticketing bench --data bench-data --prefill 1000000 --phases closed --duration 2m
  ticketing bench --baseline old/ticketing --runs 5 --phases closed,stateless,disk
  ticketing bench --baseline old/ticketing --data bench-items --upgrade --items 500000 --phases recall,erasure`,
	}
	f := c.Flags()
	f.StringVar(&b.remote.url, "url", "", "URL of a running server to benchmark; requires an operator account")
	f.StringVar(&b.remote.token, "token", "", "bearer token of an operator (env TICKETING_TOKEN)")
	f.StringVar(&b.remote.email, "email", "",
		"email address of an operator; set the password in TICKETING_PASSWORD (env TICKETING_EMAIL)")
	f.IntVar(&o.Connections, "connections", 256, "number of concurrent connections")
	f.Float64Var(&o.Rate, "rate", 0, "comments per second to send in an open loop")
	f.DurationVar(&o.Duration, "duration", 15*time.Second, "duration of each phase")
	f.DurationVar(&o.Warmup, "warmup", 2*time.Second, "duration of the warm-up before measuring")
	f.IntVar(&o.Users, "users", 64, "number of comment authors")
	f.IntVar(&o.Posts, "posts", 64, "number of posts to comment on")
	f.IntVar(&o.Prefill, "prefill", 0, "number of comments to store before measuring")
	f.IntVar(&o.Items, "items", 0, "number of Moderation API items to store before measuring")
	f.IntVar(&o.Threads, "threads", 2000, "number of threads, and of profiles, that the crawl phase reads")
	f.BoolVar(&o.Upgrade, "upgrade", false,
		"with --baseline and --data, let only the baseline store the data, and measure --binary on an upgraded copy")
	f.IntVar(&o.Rules, "rules", 0, "replace the built-in rules with this many rules of 20 words each")
	f.IntVar(&o.Runs, "runs", 1, "number of runs; the table shows medians")
	f.IntVar(&o.Nodes, "nodes", 1, "number of nodes to start on loopback; 1 starts a standalone server")
	f.BoolVar(&o.Compare, "compare", true, "with several nodes, benchmark a standalone server first for comparison")
	f.BoolVar(&o.Join, "join", false,
		"afterward, add a node under write load (open loop at --rate, otherwise closed loop); use with --prefill")
	f.IntVar(&o.Generations, "generations", 0,
		"afterward, time this many rule changes, with both a precompiled and a new module")
	f.StringVar(&o.Profiles, "profiles", "",
		"directory to write CPU profiles to, one per server and write phase or sweep of the crawl")
	f.StringVar(&o.Binary, "binary", "", "ticketing binary to benchmark (default: this binary)")
	f.StringVar(&b.baseline, "baseline", "", "another ticketing binary to compare with, in --runs alternating pairs")
	f.StringSliceVar(&o.Phases, "phases", nil, "comma-separated phases to run, from the lists above")
	f.StringVar(&o.Data, "data", "", "directory that keeps prefilled data between runs; --prefill and --items top "+
		"it up, and each run measures a copy")
	f.StringVar(&b.texts, "texts", "examples/data/*.csv", "glob of CSV files with the comments to send, or "+
		`"ordinary" for 1,000 comments with little spam; those and the default files are embedded in the binary`)
	f.StringVar(&o.Model, "model", "", "folder of the local model; turns it on, and makes model the default phase")
	f.StringVar(&b.json, "json", "", "write the report to this file as JSON; - prints JSON instead of the table")
	c.RunE = func(c *cobra.Command, args []string) error {
		o.ServerArgs = args
		if !c.Flags().Changed("texts") {
			b.texts = ""
		}
		return a.runBench(c.Context(), o, b)
	}
	return c
}

func (a *app) runBench(ctx context.Context, o bench.Options, b benchOptions) (err error) {
	o.URL = strings.TrimRight(b.remote.url, "/")
	o.Log = a.err
	if err := o.Validate(); err != nil {
		return err
	}
	if o.Upgrade && b.baseline == "" {
		return errors.New("--upgrade requires --baseline and --data")
	}
	if err := b.checkPaths(&o); err != nil {
		return err
	}
	files, err := samples()
	if b.texts == "ordinary" {
		files.names = []string{b.texts}
		files.each = func(_ string, read func(io.Reader) error) error { return read(strings.NewReader(data.Ordinary)) }
	} else if b.texts != "" {
		files.each = a.eachFile
		files.names, err = filepath.Glob(b.texts)
	}
	if err != nil || len(files.names) == 0 {
		return fmt.Errorf(`--texts: no file matches %s; the built-in comments are called "ordinary"`, b.texts)
	}
	if o.Texts, err = bench.ReadTexts(files.names, files.each); err != nil {
		return err
	}
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it; otherwise the servers would outlive the terminal
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(ctx, signals...)
	defer stop()
	context.AfterFunc(ctx, stop)
	if o.URL != "" {
		if o.Operator, err = b.remote.connect(ctx); err != nil {
			return err
		}
	} else if o.Binary == "" {
		if o.Binary, err = os.Executable(); err != nil {
			return err
		}
	}
	return a.reportBench(ctx, o, b)
}

// checkPaths reports missing files before the benchmark starts. A binary in the working directory takes precedence
// over one in PATH.
func (b *benchOptions) checkPaths(o *bench.Options) error {
	for _, binary := range []*string{&b.baseline, &o.Binary} {
		if info, err := os.Stat(*binary); err == nil && !info.IsDir() && filepath.Base(*binary) == *binary {
			*binary = "./" + *binary
		}
	}
	for flag, dir := range map[string]string{"--model": cmp.Or(o.Model, "."), "--json": filepath.Dir(b.json)} {
		if _, err := os.Stat(dir); err != nil {
			return fmt.Errorf("%s: %s: %w", flag, dir, display.Cause(err))
		}
	}
	return nil
}

// benchReport is the result of a benchmark or of a comparison.
type benchReport interface{ Print(io.Writer) error }

// reportBench runs the benchmark and writes its report.
func (a *app) reportBench(ctx context.Context, o bench.Options, b benchOptions) (err error) {
	var r benchReport
	command := strings.Join(append([]string{"ticketing"}, os.Args[1:]...), " ")
	if b.baseline != "" {
		r, err = bench.Compare(ctx, o, b.baseline, command)
	} else {
		r, err = bench.Run(ctx, o, command)
	}
	if ctx.Err() != nil {
		return errors.New("interrupted")
	}
	if err != nil {
		return err
	}
	if b.json == "-" {
		return a.json(r)
	}
	if b.json != "" {
		err = writeReport(b.json, r)
	}
	return errors.Join(err, r.Print(a.out))
}

func writeReport(path string, r benchReport) error {
	f, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("%s: %w", path, display.Cause(err))
	}
	return errors.Join(encode(f, r), f.Close())
}
