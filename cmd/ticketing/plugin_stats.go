package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

func (a *app) pluginStats() *cobra.Command {
	c := a.pluginCommand("stats NAME", "Show a rule's verdicts, and where its shadow disagrees with it", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			rule, err := api.Rule(ctx, args[0])
			if err != nil {
				return err
			}
			all, err := api.RuleStats(ctx, args[0])
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(all)
			}

			if err := a.printStats(all); err != nil {
				return err
			}
			if shadow := shadowStats(&rule, all); shadow != nil {
				return a.printAgreement(shadow)
			}
			if rule.Shadow != nil {
				fmt.Fprintf(a.out, "\nshadow %s has not evaluated any content yet\n", rule.Shadow.Version)
			}
			return nil
		})
	c.Long = `Show the verdicts and failures of each version of a rule. For the current shadow, or else the last one,
also show how often it agrees with the rule, and up to 50 recent items on which it does not.

If the rule has no active version, its shadow is compared with the decisions of the other rules.`
	return c
}

// statsActions are the columns of the tables of verdicts.
func statsActions() []domain.Action {
	return []domain.Action{domain.ActionNone, domain.ActionAllow, domain.ActionFlag, domain.ActionHold,
		domain.ActionReject}
}

// actionHeads returns the headings for actionCounts.
func actionHeads() (heads []string) {
	for _, action := range statsActions() {
		heads = append(heads, strings.ToUpper(action.String()))
	}
	return heads
}

func actionCounts(counts map[string]uint64) (cells []string) {
	for _, action := range statsActions() {
		cells = append(cells, number(counts[action.String()]))
	}
	return cells
}

func (a *app) printStats(all []client.RuleStats) error {
	var rows [][]string
	for _, s := range all {
		var causes []string
		for _, f := range s.Failures {
			causes = append(causes, fmt.Sprintf("%s: %d", f.Cause, f.Count))
		}
		failed := number(s.Failed)
		if len(causes) > 0 {
			failed += " (" + strings.Join(causes, ", ") + ")"
		}

		row := append([]string{s.Version, s.Role, short(s.Since), number(s.Judged)}, actionCounts(s.Actions)...)
		rows = append(rows, append(row, failed))
	}

	head := append([]string{"VERSION", "ROLE", "SINCE", "ITEMS"}, actionHeads()...)
	return a.table(append(head, "FAILED"), rows)
}

// shadowStats returns the statistics of a rule's shadow or, if it has none now, of the last one. It may return nil.
func shadowStats(rule *client.Rule, all []client.RuleStats) (found *client.RuleStats) {
	for i := range all {
		s := &all[i]
		if s.Agreement == nil || (rule.Shadow != nil && rule.Shadow.Digest != s.Digest.String()) {
			continue
		}
		if found == nil || s.Since.After(found.Since) {
			found = s
		}
	}
	return found
}

// printAgreement prints a shadow's verdicts by those of the rule, and its recent disagreements.
func (a *app) printAgreement(s *client.RuleStats) error {
	fmt.Fprintf(a.out, "\nshadow %s agrees on %s of %s\n", s.Version, percent(*s.Agreement), plural(s.Judged, "item"))
	var rows [][]string
	for _, row := range s.Matrix {
		var items uint64
		for _, n := range row.Shadow {
			items += n
		}
		if items > 0 {
			rows = append(rows, append([]string{row.Actual.String()}, actionCounts(row.Shadow)...))
		}
	}
	if err := a.table(append([]string{"ACTUAL \\ SHADOW"}, actionHeads()...), rows); err != nil || len(s.Samples) == 0 {
		return err
	}

	fmt.Fprintln(a.out, "\nrecent disagreements:")
	for _, d := range s.Samples {
		fmt.Fprintf(a.out, "  %s → %s  %s %s  %s\n", d.Actual, d.Shadow, d.Kind, d.Subject,
			display.Printable(strings.Join(strings.Fields(d.Text), " ")))
		if why := cmp.Or(d.ShadowWhy, d.ActualWhy); why != "" {
			fmt.Fprintf(a.out, "    reason: %s\n", display.Printable(why))
		}
	}
	return nil
}
