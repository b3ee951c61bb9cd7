package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

func (a *app) decision() *cobra.Command {
	return group("decision", "Audit moderation decisions", a.decisionReplay())
}

// errNotSame is returned after printing a replay that differs from the stored decision.
var errNotSame = errors.New("the replay does not match the stored decision")

func (a *app) decisionReplay() *cobra.Command {
	var asTest bool
	var options replayTestOptions
	c := a.pluginCommand("replay ID [--test [DIR]]",
		"Replay an automatic decision to verify it, or turn it into a test", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if len(args) > 1 {
				options.dir = args[1]
			}
			if !asTest && options != (replayTestOptions{}) {
				return errors.New("a directory, --rule, --want, --name and --keep-identifiers need --test")
			}

			id, err := domain.ParseID(args[0])
			if err != nil {
				return err
			}
			r, err := api.Replay(ctx, id)
			if err != nil {
				return err
			}
			if asTest {
				return a.writeReplayTest(ctx, api, &r, options)
			}

			if err := a.printReplay(&r, asJSON); err != nil {
				return err
			}
			if slices.ContainsFunc(r.Rules, func(o domain.RuleReplay) bool { return !o.Same && !o.Outside }) {
				return errNotSame
			}
			return nil
		})
	c.Long = `Replay an automatic decision with the original inputs, modules and configuration, and verify that
every rule returns exactly the stored outcome. The command fails if any outcome differs.

A rule failure that was caused by a deadline, a quarantine or the server does not depend on the
content, so it is not compared. The output explains the failure and shows the rule's current result.
Decisions by moderators and decisions on deleted content cannot be replayed.

With --test, the command writes one rule's recorded input and state as a golden test that fails until
the rule is fixed. It appends the test to golden.json in the plugin directory DIR, or else prints it.
With DIR, it also builds and runs that code, so it can reproduce a failure from a backtest.
Names and IDs are replaced unless the result depends on them, but the member's text is copied.

Replays need an operator or a server-wide API key. For the rules' logs and for --test, the key needs
the scopes rules and moderate.

To find decision IDs, run "ticketing plugin decisions" or "ticketing plugin logs".`

	f := c.Flags()
	f.BoolVar(&asTest, "test", false, "write the decision as a golden test")
	f.StringVar(&options.rule, "rule", "",
		"rule to test (default: the plugin in DIR, or the one that failed or decided)")
	f.StringVar(&options.want, "want", "", "action that the test expects: none, allow, flag, hold or reject")
	f.StringVar(&options.name, "name", "", "name of the test")
	f.BoolVar(&options.keepIdentifiers, "keep-identifiers", false, "keep the real names, IDs and attributes")
	return c
}

func (a *app) printReplay(r *domain.Replay, asJSON bool) error {
	if asJSON {
		return a.json(r)
	}
	d := &r.Decision
	fmt.Fprintf(a.out, "%s  %s %s, revision %d, %s by rules revision %d\n", d.ID, d.Kind, d.Subject, d.Rev, d.Status,
		d.Generation)
	if r.Note != "" {
		_, err := fmt.Fprintln(a.out, display.Printable(r.Note))
		return err
	}
	var rows [][]string
	for i := range r.Rules {
		o := &r.Rules[i]
		same := "same"
		switch {
		case o.Outside:
			same = "not compared: " + o.Note
		case !o.Same:
			same = "differs: " + o.Note
		case !o.SameFuel:
			same = "same, but fuel differs: " + o.Note
		}
		rows = append(rows, []string{o.Rule, o.Stored.Version, outcomeSummary(&o.Stored), outcomeSummary(&o.Now),
			number(o.Stored.Fuel), same})
	}
	if err := a.table([]string{"RULE", "VERSION", "STORED", "NOW", "FUEL", ""}, rows); err != nil {
		return err
	}
	if err := a.printReplayLogs(r); err != nil {
		return err
	}

	var err error
	switch {
	case r.Same && r.SameFuel:
		_, err = fmt.Fprintln(a.out, "Every outcome matches what is stored, bit for bit, with the same fuel.")
	case r.Same:
		_, err = fmt.Fprintln(a.out, "Every outcome matches what is stored, bit for bit; the fuel differs.")
	}
	return err
}

func (a *app) printReplayLogs(r *domain.Replay) error {
	var rows [][]string
	for i := range r.Rules {
		o := &r.Rules[i]
		if o.Stored.FellBack != "" {
			fmt.Fprintln(a.out, display.Printable(fmt.Sprintf("%s fell back to %s, because another version failed: %s",
				o.Rule, o.Stored.Version, o.Stored.FellBack)))
		}
		for _, l := range o.Logs {
			rows = append(rows, []string{o.Rule, l.Version, l.Level, l.Text})
		}
	}
	if r.LogsWithheld {
		fmt.Fprintln(a.out, "The rules' logs can quote the content. To see them, the API key needs the moderate scope.")
	}
	if len(rows) == 0 {
		return nil
	}

	fmt.Fprintln(a.out)
	err := a.table([]string{"RULE", "VERSION", "LEVEL", "LOG"}, rows)
	fmt.Fprintln(a.out)
	return err
}

// outcomeSummary returns a short description of an outcome.
func outcomeSummary(o *domain.RuleOutcome) string {
	switch {
	case o.Failure != "":
		return "failed: " + o.Failure
	case o.Abstain:
		return "abstained"
	}
	return fmt.Sprintf("%s %d", o.Action, o.Score)
}
