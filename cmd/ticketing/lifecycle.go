package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

// errNotActive returns the error for a canary of a rule that has no active version.
func errNotActive(name string) error {
	return fmt.Errorf(
		"a canary requires an active version, and %s has none; use ticketing plugin shadow or activate instead", name)
}

// candidate resolves the version and the configuration for a rule's new shadow or canary.
func (a *app) candidate(ctx context.Context, api *client.Client, args []string, config string,
	of *client.RuleChange) (*client.Candidate, domain.Preset, error) {
	v, err := versionNamed(ctx, api, args[0], args[1])
	if err != nil {
		return nil, domain.Preset{}, err
	}
	c := &client.Candidate{Digest: v.Digest.String()}
	chosen, err := configFor(&v, config, configsOf(of, c.Digest)...)
	c.Config = chosen.Config
	if err == nil && config != "" && of.Active == c.Digest {
		a.warnOfLosses(of.Config, c.Config)
	}
	return c, chosen, err
}

func (a *app) pluginShadow() *cobra.Command {
	var config, why string
	var off bool
	var limits []string
	c := a.pluginCommand("shadow NAME [DIGEST|VERSION]",
		"Run a plugin version in shadow mode, without affecting decisions", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if off == (len(args) == 2) {
				return errors.New("specify either a version to run as the shadow or --off")
			}
			if off {
				// Retire a rule that has only a shadow.
				if r, err := api.Rule(ctx, args[0]); err != nil || r.Active == "" {
					if err == nil {
						r, err = api.Retire(ctx, args[0], r.ETag, why)
					}
					return a.printRule(r, err, asJSON)
				}
			}
			return a.changeRule(ctx, api, args[0], asJSON,
				func(change *client.RuleChange, _ bool) (chosen domain.Preset, err error) {
					change.Why = why
					if err := changeLimits(change, limits); err != nil {
						return chosen, err
					}
					if off {
						change.Shadow = nil
						return chosen, nil
					}
					change.Shadow, chosen, err = a.candidate(ctx, api, args, config, change)
					return chosen, err
				})
		})
	c.Long = `Run a plugin version in shadow mode, without affecting decisions. To see where it disagrees with the
rule, run "ticketing plugin stats NAME".`
	c.Flags().StringVar(&config, "config", "", configUsage)
	c.Flags().BoolVar(&off, "off", false, "remove the shadow")
	limitFlag(c, &limits)
	c.Flags().StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

func (a *app) pluginCanary() *cobra.Command {
	var config, why string
	var off, manual, older bool
	var percent float64
	var items uint32
	var wait time.Duration
	c := a.pluginCommand("canary NAME [DIGEST|VERSION]",
		"Roll out a plugin version to a percentage of authors", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			switch {
			case off == (len(args) == 2):
				return errors.New("specify either a version to run as the canary or --off")
			case percent < 0.01 || percent > 100:
				return errors.New("--percent must be between 0.01 and 100")
			case wait < 0 || wait > 30*24*time.Hour:
				return errors.New("--for must be a duration of up to 30 days, such as 10m")
			}
			return a.changeRule(ctx, api, args[0], asJSON,
				func(change *client.RuleChange, there bool) (chosen domain.Preset, err error) {
					change.Why = why
					change.AllowOlder = older
					switch {
					case !there:
						return chosen, errNotActive(args[0])
					case off:
						change.Canary = nil
						return chosen, nil
					}
					if change.Canary, chosen, err = a.candidate(ctx, api, args, config, change); err != nil {
						return chosen, err
					}
					change.Canary.Share = uint32(percent*100 + 0.5)
					change.Canary.Auto = !manual
					change.Canary.MinJudged = items
					change.Canary.MinSeconds = uint32(wait / time.Second)
					return chosen, nil
				})
		})
	f := c.Flags()
	f.StringVar(&config, "config", "", configUsage)
	f.Float64Var(&percent, "percent", 10, "percentage of authors whose content the canary evaluates")
	f.BoolVar(&manual, "manual", false, "disable automatic promotion and rollback")
	f.Uint32Var(&items, "items", 0, "minimum number of items to evaluate before automatic promotion (default 500)")
	f.DurationVar(&wait, "for", 0, "minimum time to run before automatic promotion (default 10m)")
	f.BoolVar(&off, "off", false, "remove the canary")
	f.BoolVar(&older, "older", false, "allow a version that was uploaded before the active one")
	f.StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

func (a *app) pluginPromote() *cobra.Command {
	var p client.Promotion
	var percent float64
	var limits []string
	c := a.pluginCommand("promote NAME", "Promote a rule's shadow to canary, or its canary to active", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if percent != 0 && (percent < 0.01 || percent > 100) {
				return errors.New("--percent must be between 0.01 and 100")
			}
			p.Share = uint32(percent*100 + 0.5)
			if len(limits) > 0 {
				was, err := api.Rule(ctx, args[0])
				if err != nil {
					return err
				}
				if err := setLimits(&was.Limits, limits); err != nil {
					return err
				}
				p.Limits = &was.Limits
				p.Match = was.ETag
			}
			r, err := api.Promote(ctx, args[0], p)
			return a.printRule(r, err, asJSON)
		})
	f := c.Flags()
	f.StringVar(&p.To, "to", "", "target stage: canary or active (default: the next stage)")
	f.Float64Var(&percent, "percent", 0, "percentage of authors, when promoting a shadow to canary (default 10)")
	f.BoolVar(&p.Auto, "auto", false, "promote or roll back the canary automatically")
	limitFlag(c, &limits)
	f.BoolVar(&p.AllowOlder, "older", false, "allow a version that was uploaded before the active one")
	f.StringVar(&p.Why, "why", "", "reason to record in the plugin's history")
	return c
}

func (a *app) pluginRetire() *cobra.Command {
	var why string
	c := a.pluginCommand("retire NAME", "Disable a rule", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			r, err := api.Rule(ctx, args[0])
			if err != nil {
				return err
			}
			r, err = api.Retire(ctx, args[0], r.ETag, why)
			if err == nil {
				a.warnOfNoRules(ctx, api)
			}
			return a.printRule(r, err, asJSON)
		})
	c.Flags().StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

// warnOfNoRules says what happens to content if no rule is active. A failed check is ignored, because the change that
// led to it has succeeded.
func (a *app) warnOfNoRules(ctx context.Context, api *client.Client) {
	rules, err := api.Rules(ctx)
	if err == nil && !slices.ContainsFunc(rules, func(r client.Rule) bool { return r.Active != "" }) {
		fmt.Fprintln(a.err, "warning: this was the last active rule here; content that no rule evaluates is held for "+
			"review, also that of staff")
	}
}

func (a *app) pluginResume() *cobra.Command {
	var why string
	c := a.pluginCommand("resume NAME DIGEST|VERSION", "Release a plugin version from quarantine early", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			text, err := findVersion(ctx, api, args[0], args[1])
			if err != nil {
				return err
			}
			var d domain.Digest
			if err := d.UnmarshalText([]byte(text)); err != nil {
				return err
			}
			v, err := api.Resume(ctx, args[0], d, why)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(v)
			}
			_, err = fmt.Fprintf(a.out, "%s %s is %s\n", v.Name, v.Version, v.State)
			return err
		})
	c.Flags().StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

// maxLines is the maximum value of --limit.
const maxLines = domain.MaxLimit

func checkLimit(limit int) error {
	if limit < 1 || limit > maxLines {
		return fmt.Errorf("--limit must be between 1 and %d", maxLines)
	}
	return nil
}

func (a *app) pluginHistory() *cobra.Command {
	var limit int
	c := a.pluginCommand("history NAME",
		"Show the state changes of a plugin's versions, with who made them and why", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if err := checkLimit(limit); err != nil {
				return err
			}
			steps, err := api.PluginHistory(ctx, args[0], limit)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(steps)
			}
			var rows [][]string
			for _, s := range steps {
				by := "the server"
				generation := ""
				if !s.By.IsZero() {
					by = cmp.Or(s.ByName, s.By.String())
				}
				if s.Generation > 0 {
					generation = strconv.FormatUint(s.Generation, 10)
				}
				rows = append(rows, []string{short(s.At), s.Version, string(s.From), string(s.To), generation, by, s.Why})
			}
			return a.table([]string{"TIME", "VERSION", "FROM", "TO", "REVISION", "BY", "WHY"}, rows)
		})
	c.Flags().IntVar(&limit, "limit", maxLines, "maximum number of entries to show, up to 100")
	return c
}

// printRuleLogs names a failed decision after each of its errors, and after its last line.
func (a *app) printRuleLogs(lines []domain.RuleLog) error {
	var rows [][]string
	var failed domain.ID
	for i, l := range lines {
		if !l.Decision.IsZero() && (l.Level == "error" || i+1 == len(lines) || lines[i+1].Decision != l.Decision) {
			failed = l.Decision
			l.Text += " (decision " + failed.String() + ")"
		}
		rows = append(rows, []string{short(l.At), l.Node, l.Version, l.Level, l.Text})
	}

	err := a.table([]string{"TIME", "NODE", "VERSION", "LEVEL", "TEXT"}, rows)
	if !failed.IsZero() {
		fmt.Fprintf(a.err, "\nTurn the last failure into a test: ticketing decision replay %s --test DIR\n", failed)
	}
	return err
}

func (a *app) pluginLogs() *cobra.Command {
	var limit int
	c := a.pluginCommand("logs NAME", "Show a rule's most recent log lines", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if err := checkLimit(limit); err != nil {
				return err
			}
			lines, err := api.RuleLogs(ctx, args[0], limit)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(lines)
			}
			return a.printRuleLogs(lines)
		})
	c.Flags().IntVar(&limit, "limit", maxLines, "maximum number of lines to show, up to 100")
	return c
}

func (a *app) pluginUsage() *cobra.Command {
	return a.pluginCommand("usage", "Show the fuel and CPU usage of rules on each node", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			all, err := api.Usage(ctx)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(all)
			}
			var rows [][]string
			for _, u := range all {
				per := func(n uint64) string {
					if u.Calls == 0 {
						return undefined
					}
					return strconv.FormatFloat(float64(n)/float64(u.Calls), 'f', 1, 64)
				}
				rows = append(rows, []string{u.Node, u.Rule, u.Version, u.Role, strconv.FormatUint(u.Calls, 10),
					strconv.FormatUint(u.Failed, 10), per(u.Fuel), per(u.Micros), strconv.FormatFloat(100*u.Share, 'f', 2, 64) + " %"})
			}
			return a.table([]string{"NODE", "RULE", "VERSION", "ROLE", "CALLS", "FAILED", "FUEL/CALL", "µS/CALL",
				"CPU"},
				rows)
		})
}
