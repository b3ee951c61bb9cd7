package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
)

func (a *app) spacePreset() *cobra.Command {
	return a.pluginCommand("preset SLUG [forum|chat|strict|prompts|classifieds]",
		"Apply a preset to a space's rules, or show what each preset would change", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if len(args) == 1 {
				all, err := api.Presets(ctx, args[0])
				return a.printPresets(all, all, err, asJSON)
			}
			applied, err := api.ApplyPreset(ctx, args[0], args[1])
			return a.printPresets(applied, []client.RulePreset{applied}, err, asJSON)
		})
}

// warnOfSkippedRules names the rules that a new space's preset could not set up.
func (a *app) warnOfSkippedRules(ctx context.Context, api *client.Client, slug, preset string) {
	all, _ := api.Presets(ctx, slug) // the space exists, so a failed check must not fail the command
	for _, p := range all {
		for _, step := range p.Steps {
			if p.Name == preset && step.Action == "skip" {
				fmt.Fprintf(a.err, "Warning: the preset could not set up the rule %s.\n", step.Rule)
			}
		}
	}
}

// printPresets prints the response as JSON, or one row for each setting that the presets change.
func (a *app) printPresets(response any, all []client.RulePreset, err error, asJSON bool) error {
	switch {
	case err != nil:
		return err
	case asJSON:
		return a.json(response)
	}
	var rows [][]string
	for _, p := range all {
		if len(p.Steps) == 0 {
			rows = append(rows, []string{p.Name, "-", "in effect", "-"})
		}
		for _, step := range p.Steps {
			if len(step.Changes) == 0 {
				rows = append(rows, []string{p.Name, step.Rule, step.Action, "-"})
			}
			for _, c := range step.Changes {
				rows = append(rows, []string{p.Name, step.Rule, step.Action, fmt.Sprintf("%s: %s -> %s",
					strings.Join(c.Path, "."), cmp.Or(strings.Join(c.Removed, ", "), "none"),
					cmp.Or(strings.Join(c.Added, ", "), "none"))})
			}
		}
	}
	return a.table([]string{"PRESET", "RULE", "ACTION", "CHANGE"}, rows)
}
