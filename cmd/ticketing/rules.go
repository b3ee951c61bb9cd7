package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/rulesync"
)

func (a *app) rules() *cobra.Command {
	return group("rules", "Keep rules, lists and policies in files, such as a Git repository",
		a.rulesPull(), a.rulesApply())
}

// rulesCommand returns a command that works on a rules directory. It prints each of several errors on its own line.
func (a *app) rulesCommand(use, short string, o *rulesync.Options,
	do func(context.Context, *rulesReport) error) (c *cobra.Command) {
	c = a.pluginCommand(use, short, between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			o.Dir = args[0]
			o.Client = api
			o.AnySpace = c.Flags().Changed("space")
			o.Notify = func(message string) { fmt.Fprintln(a.err, display.Printable(message)) }

			report := &rulesReport{app: a, asJSON: asJSON, url: serverURL(c)}
			err := do(ctx, report)
			if asJSON && report.Changes != nil {
				if err := a.json(report); err != nil {
					return err
				}
			}
			if err != nil && strings.Contains(err.Error(), "\n") {
				fmt.Fprintf(a.err, "%s\nticketing: nothing was changed\n", err)
				return errReported
			}
			return err
		})
	return inSpace(c)
}

func (a *app) rulesPull() *cobra.Command {
	var o rulesync.Options
	c := a.rulesCommand("pull DIR", "Save the server's rules, lists and policies as files", &o,
		func(ctx context.Context, report *rulesReport) (err error) {
			if report.Changes, err = rulesync.Pull(ctx, &o); err != nil {
				return err
			}

			if n := report.Changes.Count(rulesync.Conflict); n > 0 {
				report.printConflicts("- your files, + the server")
				return fmt.Errorf("%s, so no file was changed; commit your work, pass --force to take the server's side, "+
					"and then repeat your edit", plural(n, "conflict"))
			}
			for _, change := range report.Changes {
				report.printChange(change)
			}
			report.printSummary("Pulled %s.")
			return nil
		})
	c.Long = `Save the server's plugins, their settings, the rule builder's conditions, named lists and policies as
files in DIR. The files contain no credentials.

Run it again to fetch what has changed on the server. Your own changes stay. If the same rule has
changed on both sides, the command stops and writes nothing.`
	c.Flags().BoolVar(&o.Force, "force", false, "replace the files that conflict with a change on the server")
	return c
}

// applyFlags holds the flags of rules apply.
type applyFlags struct {
	rulesync.Options
	backtest   rulesync.Backtest
	dryRun     bool
	maxChanged percentFlag
	unmeasured bool
	why        string
}

func (a *app) rulesApply() *cobra.Command {
	var f applyFlags
	c := a.rulesCommand("apply DIR", "Deploy the changes in a rules directory, or backtest them", &f.Options,
		f.apply)
	c.Long = `Build the plugins in DIR, and deploy everything that you have changed there. Create DIR with
"ticketing rules pull".

The server checks all changes before the first write. Whatever was added or changed only on the
server stays as it is. If the same rule has changed on both sides, the command stops and writes
nothing. After an interruption, run it again.

--dry-run shows the changes, and how they would change the decisions about recent content.`
	flags := c.Flags()
	flags.BoolVar(&f.dryRun, "dry-run", false, "check and backtest the changes, without applying them")
	flags.Var(&f.maxChanged, "max-changed",
		"fail if more than this share of recent items would be newly held, rejected, released or queued, such as 2%")
	flags.BoolVar(&f.unmeasured, "allow-unmeasured", false,
		"let --max-changed pass if there is no content to measure on, as in a first deployment")
	flags.IntVar(&f.backtest.Items, "items", domain.PreviewDecisions, "number of recent items to backtest")
	flags.BoolVar(&f.backtest.Excerpts, "show-text", false, "print the start of each listed item's text")
	flags.BoolVar(&f.Prune, "prune", false, "remove the rules, lists and policies whose files you have deleted")
	flags.BoolVar(&f.Force, "force", false, "overwrite changes that were made on the server")
	flags.StringVar(&f.why, "why", "", "reason to record in the rules' history (default: the Git commit)")
	return c
}

func (f *applyFlags) apply(ctx context.Context, report *rulesReport) error {
	if f.backtest.Items < 1 || f.backtest.Items > domain.PreviewDecisions {
		return fmt.Errorf("--items must be between 1 and %d", domain.PreviewDecisions)
	}
	if len(f.why) > domain.MaxWhy {
		return fmt.Errorf("--why must be at most %d bytes", domain.MaxWhy)
	}
	if !f.dryRun && f.maxChanged.text == "" {
		f.backtest = rulesync.Backtest{}
	}

	plan, err := rulesync.NewPlan(ctx, &f.Options)
	if err != nil {
		return err
	}
	report.Changes = plan.Changes
	if n := plan.Changes.Count(rulesync.Conflict); n > 0 {
		report.printConflicts("- the server, + your files")
		return fmt.Errorf("%s, so nothing was applied; take the server's side with ticketing rules pull %s --force, "+
			"or overwrite it with --force", plural(n, "conflict"), f.Dir)
	}
	report.printPlan()

	if report.Impact, err = plan.Check(ctx, f.backtest); err != nil {
		return err
	}
	report.printImpact()
	if err := f.checkImpact(report.Impact); err != nil {
		return err
	}
	if f.dryRun {
		report.printSummary("Dry run: would apply %s.")
		return nil
	}

	if err := applyPlan(ctx, plan, f.why); err != nil {
		return err
	}
	report.printSummary("Applied %s.")
	return nil
}

// applyPlan stops between two writes at the first signal. A second signal ends the process.
func applyPlan(ctx context.Context, plan *rulesync.Plan, why string) error {
	const resume = "run the command again to apply the rest"
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop)

	switch err := plan.Apply(ctx, why); {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return errInterrupted("interrupted; " + resume)
	default:
		return errPartly(display.OneLine(err) + "; " + resume)
	}
}

// checkImpact enforces --max-changed. An incomplete or empty backtest fails, because the rest could exceed the limit.
func (f *applyFlags) checkImpact(i *domain.Impact) error {
	switch {
	case i == nil || f.maxChanged.text == "":
		return nil
	case 100*float64(i.Changed()) > f.maxChanged.value*float64(i.Evaluated):
		return fmt.Errorf("the decision would change for %d of %s (%.3g%%), which exceeds --max-changed %s; "+
			"nothing was applied", i.Changed(), plural(i.Evaluated, "item"),
			100*float64(i.Changed())/float64(i.Evaluated), f.maxChanged.text)
	case i.Truncated:
		return fmt.Errorf("--max-changed needs a complete backtest; try --items %d", max(i.Evaluated/2, 1))
	case i.Evaluated == i.Unrecorded && !f.unmeasured:
		return errors.New("--max-changed has no stored content to measure the changes on, so nothing was applied; " +
			"for a first deployment, or a site that stores nothing, add --allow-unmeasured")
	}
	return nil
}

// percentFlag is a percentage. It needs the sign, because 0.5 could also mean one half.
type percentFlag struct {
	text  string // empty if the flag is not set
	value float64
}

func (p *percentFlag) String() string { return p.text }
func (p *percentFlag) Type() string   { return "percent" }

func (p *percentFlag) Set(text string) error {
	number, hasSign := strings.CutSuffix(text, "%")
	value, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(number), ",", ".", 1), 64)
	valid := err == nil && value >= 0 && value <= 100 && (hasSign || value == 0)
	if !valid {
		return errors.New("expected a percentage from 0% to 100%, with the percent sign")
	}
	*p = percentFlag{text, value}
	return nil
}
