package main

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// backtestFlags holds the flags of plugin backtest.
type backtestFlags struct {
	config, from, to, html string
	kinds, limits          []string
	cpu                    float64
	detach                 bool
	labels                 labelFlags
}

func (a *app) pluginBacktest() *cobra.Command {
	var f backtestFlags
	var c *cobra.Command
	c = a.pluginCommand("backtest NAME DIGEST|VERSION", "Show what a plugin version would do to past content",
		between(2, 2), func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			n, err := f.request(ctx, a, api, args[0], args[1])
			if err != nil {
				return err
			}
			interrupts := make(chan os.Signal, 1)
			signal.Notify(interrupts, os.Interrupt) // before the start, so that an early Ctrl-C also cancels the backtest
			defer signal.Stop(interrupts)
			b, err := startBacktest(ctx, api, n)
			if err != nil {
				return err
			}
			if f.detach {
				return a.printBacktest(b, f.html, asJSON)
			}
			interrupted, err := a.followBacktest(ctx, api, b.ID, interrupts)
			if err != nil {
				return err
			}
			if b, err = api.Backtest(ctx, b.ID); err != nil {
				return err
			}
			if b.State == domain.BacktestDone && !asJSON && f.coversAll() {
				a.printActivation(ctx, api, &b, serverURL(c))
			}
			if err := a.printBacktest(b, f.html, asJSON); err != nil {
				return err
			}
			switch {
			case b.State == domain.BacktestDone:
				return nil
			case interrupted && b.State == domain.BacktestCancelled:
				return errInterrupted(fmt.Sprintf(
					"backtest %s was canceled; run ticketing plugin backtest-reports %[1]s to see its partial results",
					b.ID))
			}
			return fmt.Errorf("the backtest is %s: %s", b.State, b.Why)
		})
	c.Long = `Show what activating a plugin version would change among the last 10,000 items. Then compare its
results on all stored content, or on the content that --from, --to and --kinds select, with the past
decisions. A backtest does not change any content or decision.

With --labels, the report has precision and recall against your labels. A label file is a CSV file with a
header row. Identify each item by its ID (column id, item or subject) or by its import key (column
key; COMMENT_ID in the files for import youtube). Put the label in a column named label, class or
spam: 1, true, yes, spam or bad for content that should be caught, and 0, false, no, ham or good for
legitimate content. Rows without a label are ignored. A backtest accepts up to 50000 labels.

Press Ctrl-C once to cancel the backtest on the server, and again to exit without waiting. The exit
code is 130 in both cases. With --detach, the command returns immediately and the backtest keeps
running. Use "ticketing plugin backtest-reports" to view or cancel it.`
	c.Flags().StringVar(&f.config, "config", "",
		"JSON file with the config to test (default: the rule's current config, or the built-in rule's default)")
	c.Flags().StringVar(&f.from, "from", "",
		"include only decisions at or after this time, such as 2026-01-31 or 2026-01-31T12:00:00Z")
	c.Flags().StringVar(&f.to, "to", "", "include only decisions before this time (default: now)")
	c.Flags().StringSliceVar(&f.kinds, "kinds", nil,
		"kinds of content to include: post, comment (default: the rule's kinds)")
	c.Flags().Float64Var(&f.cpu, "cpu", 0.25,
		"fraction of one CPU core that the backtest may use on the server, 0.01 to 1")
	c.Flags().StringArrayVar(&f.labels.files, "labels", nil,
		"CSV file with labels to compare against, or - for standard input; may be repeated")
	c.Flags().StringVar(&f.labels.columns.ID, "id", "", "column of the label file that contains item IDs")
	c.Flags().StringVar(&f.labels.columns.Key, "key", "",
		"column of the label file that contains import keys")
	c.Flags().StringVar(&f.labels.columns.Label, "label", "", "column of the label file that contains the label")
	meaningFlags(c, &f.labels.columns.Meaning)
	c.Flags().StringArrayVar(&f.limits, "limit", nil,
		"set a resource limit for this backtest, such as fuel=400000000; may be repeated (default: the rule's limits)")
	c.Flags().StringVar(&f.html, "html", "", "also write the report to this file as HTML")
	c.Flags().BoolVar(&f.detach, "detach", false, "start the backtest and return without waiting for it")
	return c
}

// coversAll reports whether the flags select all content.
func (f *backtestFlags) coversAll() bool { return f.from == "" && f.to == "" && len(f.kinds) == 0 }

// request builds the backtest request from the flags.
func (f *backtestFlags) request(ctx context.Context, a *app, api *client.Client, name,
	version string) (n client.NewBacktest, err error) {
	n = client.NewBacktest{Rule: name, Kinds: f.kinds, CPU: f.cpu}
	if f.html != "" && f.detach {
		return n, errors.New("--html cannot be used with --detach, because it needs the finished report")
	}
	if f.cpu < 0.01 || f.cpu > 1 {
		return n, errors.New("--cpu must be between 0.01 and 1")
	}
	if n.From, err = parseTime("--from", f.from); err != nil {
		return n, err
	}
	if n.To, err = parseTime("--to", f.to); err != nil {
		return n, err
	}
	if f.config != "" {
		if n.Config, err = readConfig(f.config); err != nil {
			return n, err
		}
	}
	if n.Labels, err = f.labels.read(a); err != nil {
		return n, err
	}
	if n.Limits, err = f.changedLimits(ctx, api, name); err != nil {
		return n, err
	}
	n.Digest, err = findVersion(ctx, api, name, version)
	return n, err
}

// changedLimits returns the rule's limits with the values of --limit, or nil if there are none.
func (f *backtestFlags) changedLimits(ctx context.Context, api *client.Client,
	name string) (*domain.RuleLimits, error) {
	if len(f.limits) == 0 {
		return nil, nil
	}
	rule, err := api.Rule(ctx, name)
	if err != nil && !hasStatus(err, http.StatusNotFound) { // a new plugin has no rule yet
		return nil, err
	}
	return &rule.Limits, setLimits(&rule.Limits, f.limits)
}

// parseTime parses an RFC 3339 time, or a date in UTC. An empty string is the zero time.
func parseTime(flag, s string) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if t, err := time.Parse(layout, s); err == nil {
			return t, nil
		}
	}
	return time.Time{}, fmt.Errorf(
		"%s: %q is not a valid time; use a format such as 2026-01-31 or 2026-01-31T12:00:00Z", flag, s)
}

// startBacktest starts a backtest. An interrupt cancels the request.
func startBacktest(ctx context.Context, api *client.Client, n client.NewBacktest) (client.Backtest, error) {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	b, err := api.StartBacktest(ctx, n)
	if err != nil && ctx.Err() != nil {
		err = errInterrupted("interrupted before the server responded; " +
			"run ticketing plugin backtest-reports to check " +
			"whether the backtest started")
	}
	return b, err
}

// followBacktest shows a backtest's progress until it ends. The first interrupt cancels the backtest and waits for it
// to stop. A second interrupt stops waiting.
func (a *app) followBacktest(ctx context.Context, api *client.Client, id domain.ID,
	interrupts <-chan os.Signal) (interrupted bool, err error) {
	ctx, leave := context.WithCancel(ctx)
	defer leave()
	cancelled := make(chan struct{})
	over := make(chan struct{})
	go func() {
		select {
		case <-interrupts:
		case <-over:
			return
		}
		close(cancelled)
		fmt.Fprintln(a.err, "\nCanceling the backtest. Press Ctrl-C again to exit without waiting.")
		go func() {
			if _, err := api.CancelBacktest(ctx, id); err != nil && ctx.Err() == nil {
				fmt.Fprintln(a.err, "Could not cancel the backtest:", err)
			}
		}()
		select {
		case <-interrupts:
			leave()
		case <-over:
		}
	}()
	var bar progress
	err = api.FollowBacktest(ctx, id, func(p client.BacktestProgress) error {
		if p.Total > 0 && bar.bar == nil {
			bar = a.progress(int64(p.Total), "evaluating", "decisions")
		}
		if bar.bar != nil {
			bar.set(int(min(p.Done, p.Total)))
		}
		return nil
	})
	if bar.bar != nil {
		bar.done()
	}
	left := ctx.Err() != nil
	close(over)
	select {
	case <-cancelled:
		interrupted = true
	default:
	}
	if left {
		err = errInterrupted(fmt.Sprintf("backtest %s may still be running; "+
			"run ticketing plugin backtest-reports %[1]s "+
			"to check, and add --cancel to stop it", id))
	}
	return interrupted, err
}

func (a *app) pluginBacktests() *cobra.Command {
	var limit int
	var html string
	var cancel bool
	c := a.pluginCommand("backtest-reports [ID]", "List backtests, or show the report of one", between(0, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if cancel && len(args) == 0 {
				return errors.New("--cancel requires a backtest ID")
			}
			if len(args) == 1 {
				id, err := domain.ParseID(args[0])
				if err != nil {
					return err
				}
				if cancel {
					if _, err := api.CancelBacktest(ctx, id); err != nil {
						return err
					}
				}
				b, err := api.Backtest(ctx, id)
				if err != nil {
					return err
				}
				return a.printBacktest(b, html, asJSON)
			}
			if limit < 1 || limit > domain.MaxLimit {
				return errors.New("--limit must be between 1 and 100")
			}
			all, err := api.Backtests(ctx, limit)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(all)
			}
			var rows [][]string
			for _, b := range all {
				rows = append(rows, []string{b.ID.String(), short(b.At), b.Rule, b.Version, string(b.ConfigFrom), string(b.State),
					fmt.Sprintf("%d/%d", b.Done, b.Total), b.Why})
			}
			return a.table([]string{"ID", "TIME", "NAME", "VERSION", "CONFIG", "STATE", "DONE", ""}, rows)
		})
	c.Flags().IntVar(&limit, "limit", domain.DefaultLimit, "maximum number of backtests to list, up to 100")
	c.Flags().StringVar(&html, "html", "", "also write the report of the given backtest to this file as HTML")
	c.Flags().BoolVar(&cancel, "cancel", false, "cancel the backtest if it is still running")
	return c
}

// printBacktest prints a backtest and its report. If html is not empty, it also writes an HTML report to that file.
func (a *app) printBacktest(b client.Backtest, html string, asJSON bool) error {
	if html != "" {
		if err := writeBacktest(html, &b); err != nil {
			return err
		}
	}
	if asJSON {
		return a.json(b)
	}
	fmt.Fprintf(a.out, "%s  %s %s is %s, %d of %d decisions\n", b.ID, b.Rule, b.Version, b.State, b.Done, b.Total)
	if from := b.ConfigFrom.Words(); from != "" {
		if len(b.Config) > 0 {
			from += ": " + display.Printable(excerpt(b.Config))
		}
		fmt.Fprintln(a.out, "config: "+from)
	}
	if b.Limits != nil {
		fmt.Fprintln(a.out, "limits: "+cmp.Or(limitsText(*b.Limits), "the server's defaults"))
	}
	r := b.Report
	if r == nil {
		return nil
	}
	if b.State != domain.BacktestDone {
		fmt.Fprintln(a.out, "The backtest did not finish, so these results cover only part of the decisions.")
	}
	fmt.Fprintf(a.out, "%d evaluated, %d failed, %d skipped (content deleted), %d skipped (no recorded inputs)",
		r.Judged, r.Failed, r.Missing, r.Unseen)
	if r.Judged > 0 {
		fmt.Fprintf(a.out, "; %.1f µs and %d fuel each", r.MeanMicros, r.MeanFuel)
	}
	if r.Unrecorded > 0 {
		fmt.Fprintf(a.out, "\n%d were stored before the server recorded a field that this version reads, so it was unknown",
			r.Unrecorded)
	}
	if r.WouldLabel > 0 {
		fmt.Fprintf(a.out, "\n%d would have labeled their author; the comparison below does not simulate these labels", r.WouldLabel)
	}
	fmt.Fprint(a.out, "\n\nCompared with the past decisions of earlier rules, moderators and imports:\n")
	var rows [][]string
	for _, m := range r.Matrix {
		rows = append(rows, []string{m.Action.String(), number(m.Approved), number(m.Held), number(m.Rejected)})
	}
	if err := a.table([]string{"RESULT", "APPROVED NOW", "HELD NOW", "REJECTED NOW"}, rows); err != nil {
		return err
	}
	if b.Labels > 0 {
		fmt.Fprintf(a.out, "\n%s provided, matching %d of the evaluated items\n",
			plural(b.Labels, "label"), r.Labelled().Total())
	}
	if labeled := r.Labelled(); labeled.Total() > 0 {
		ratios := labeled.Ratios()
		row := []string{"labels", percent(ratios.Precision), percent(ratios.Recall), percent(ratios.F1), number(labeled.Total())}
		if err := a.table([]string{"AGAINST", "PRECISION", "RECALL", "F1", "ITEMS"}, [][]string{row}); err != nil {
			return err
		}
	}
	a.printSamples("newly caught", r.NewCaught, r.Caught)
	a.printSamples("newly released", r.NewFree, r.Released)
	a.printFailures(r)
	return nil
}

// testHint follows a list of decisions on whose content a rule fails.
const testHint = "To reproduce a failure, run: ticketing decision replay ID --test PLUGIN_DIR"

func (a *app) printFailures(r *client.BacktestReport) {
	if len(r.Failures) == 0 {
		return
	}

	fmt.Fprintf(a.out, "\n%d failed\n", r.Failed)
	for _, s := range r.Failures[:min(len(r.Failures), fewSamples)] {
		fmt.Fprintf(a.out, "  decision %s  %s\n", s.Decision, display.Printable(s.Failure))
	}
	fmt.Fprintln(a.out, testHint)
}

// fewSamples is the number of samples shown in the terminal. The HTML report has all of them.
const fewSamples = 5

func (a *app) printSamples(title string, n uint64, samples []domain.Sample) {
	fmt.Fprintf(a.out, "\n%d %s\n", n, title)
	for _, s := range samples[:min(len(samples), fewSamples)] {
		text := []rune(strings.Join(strings.Fields(s.Text), " "))
		if len(text) > 100 {
			text = append(text[:99], '…')
		}
		fmt.Fprintf(a.out, "  %s → %s  %s\n", s.Was, s.Now, display.Printable(string(text)))
	}
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }

//go:embed backtest.html
var reportPage string

// writeBacktest writes a backtest as a self-contained HTML page.
func writeBacktest(path string, b *client.Backtest) error {
	t, err := template.New("report").Funcs(template.FuncMap{"percent": percent, "short": short}).Parse(reportPage)
	if err != nil {
		return err
	}
	f, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("%s: %w", path, display.Cause(err))
	}
	if err := t.Execute(f, b); err != nil {
		_ = f.Close()
		return err
	}
	return f.Close()
}
