package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/textfile"
	"ticketing/plugins/host"
	"ticketing/plugins/preset"
)

func (a *app) plugin() *cobra.Command {
	c := group("plugin", "Develop, deploy and monitor moderation plugins")
	addSection(c, "Write a plugin", a.pluginNew(), a.pluginBuild(), a.pluginPack(), a.pluginTest(), a.pluginInspect(),
		a.pluginDev(), a.pluginTrain())
	addSection(c, "Roll out a version", a.pluginPush(), inSpace(a.pluginBacktest()), inSpace(a.pluginShadow()),
		a.pluginCanary(), inSpace(a.pluginPromote()), inSpace(a.pluginActivate()), inSpace(a.pluginWords()),
		inSpace(a.pluginRollback()), inSpace(a.pluginRetire()), a.pluginResume())
	addSection(c, "Observe rules", inSpace(a.pluginList()), inSpace(a.pluginHistory()), inSpace(a.pluginLogs()),
		inSpace(a.pluginStats()), a.pluginUsage(), inSpace(a.pluginDecisions()),
		inSpace(a.pluginBacktests()))
	addSection(c, "Share plugins", a.pluginPublish(), a.pluginInstall(), a.pluginSign(), a.pluginKeys())
	return c
}

// pluginCommand returns a command that connects to a server and has a --json flag.
func (a *app) pluginCommand(use, short string, args cobra.PositionalArgs,
	do func(context.Context, *client.Client, []string, bool) error) *cobra.Command {
	var r remote
	var asJSON bool
	c := &cobra.Command{Use: use, Short: short, Args: args}
	r.flags(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, args []string) error {
		r.space, _ = c.Flags().GetString("space") // empty for commands without this flag
		api, err := r.connect(c.Context())
		if err != nil {
			return err
		}
		return do(c.Context(), api, args, asJSON)
	}
	return c
}

func (a *app) pluginList() *cobra.Command {
	c := a.pluginCommand("list", "List plugin versions and their states", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			versions, err := api.Plugins(ctx)
			if err != nil {
				return err
			}
			rules, err := api.Rules(ctx)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]any{"plugins": versions, "rules": rules})
			}
			var rows [][]string
			for _, v := range versions {
				state := string(v.State)
				policy := ""
				if r := ruleNamed(rules, v.Name); r != nil && r.Active == v.Digest.String() {
					policy = r.OnFailure
				}
				rows = append(rows, []string{v.Name, v.Version, state, policy, strconv.Itoa(v.Size), short(v.UploadedAt),
					v.Digest.String()})
			}
			return a.table([]string{"NAME", "VERSION", "STATE", "ON FAILURE", "BYTES", "UPLOADED", "DIGEST"}, rows)
		})
	c.Long = `List plugin versions and their states:

  probed       ready to activate: the version compiled and passed its golden tests on this server
  active       evaluates content, and its results count
  canary       evaluates content from a percentage of authors
  shadow       evaluates content without affecting decisions
  draining     replaced, but some shards may still be using it
  standby      replaced, and kept for rollback
  retired      no longer in use
  quarantined  suspended because it failed too often or lacks a required signature
  rejected     failed validation, compilation or its golden tests

A new upload passes through uploaded, admitted and compiled before it is probed.`
	return c
}

func short(t time.Time) string { return t.UTC().Format("2006-01-02 15:04:05") }

func ruleNamed(rules []client.Rule, name string) *client.Rule {
	for i := range rules {
		if rules[i].Name == name {
			return &rules[i]
		}
	}
	return nil
}

func (a *app) pluginActivate() *cobra.Command {
	var config, onFailure, why string
	var older, signed, beforeSending bool
	var limits []string
	var edit configEdit
	var c *cobra.Command
	c = a.pluginCommand("activate NAME DIGEST|VERSION", "Make a plugin version the active one", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			v, err := versionNamed(ctx, api, args[0], args[1])
			if err != nil {
				return err
			}
			digest := v.Digest.String()
			var before, after json.RawMessage // the configurations, if the version is already active
			err = a.changeRule(ctx, api, args[0], asJSON, func(change *client.RuleChange, _ bool) (domain.Preset, error) {
				chosen, err := configFor(&v, config, configsOf(change, digest)...)
				if err != nil {
					return chosen, err
				}
				if chosen.Config, err = edit.apply(chosen.Config); err != nil {
					return chosen, err
				}
				before = nil
				after = nil
				if change.Active == digest {
					before = change.Config
					after = chosen.Config
				}
				if err := changeLimits(change, limits); err != nil {
					return chosen, err
				}
				change.Canary = remainingCandidate(change.Canary, change.Active, digest, chosen.Config)
				change.Shadow = remainingCandidate(change.Shadow, change.Active, digest, chosen.Config)
				change.Config = chosen.Config
				change.Active = digest
				change.Why = why
				change.AllowOlder = older
				if onFailure != "" {
					change.OnFailure = onFailure
				}
				if c.Flags().Changed("signed") {
					change.Signed = &signed
				}
				if c.Flags().Changed("before-sending") {
					change.BeforeSending = &beforeSending
				}
				return chosen, nil
			})
			if err == nil {
				a.warnOfLosses(before, after) // a rejected change removes nothing
			}
			return err
		})
	c.Flags().StringVar(&config, "config", "", configUsage)
	edit.flags(c)
	c.Flags().StringVar(&onFailure, "on-failure", "",
		"action to take when the rule fails: hold, allow or reject (default: unchanged, or hold for a new rule)")
	c.Flags().BoolVar(&older, "older", false, "allow a version that was uploaded before the active one")
	limitFlag(c, &limits)
	c.Flags().BoolVar(&signed, "signed", false, "require signed versions for this rule (default: unchanged)")
	c.Flags().BoolVar(&beforeSending, "before-sending", false,
		"show the rule's message to authors before they send, which lets them probe the rule (default: unchanged)")
	c.Flags().StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

// changeRule reads a rule, applies change, and writes the rule back. It fails if the rule is modified concurrently. If
// the configuration was chosen automatically, it prints which one was used.
func (a *app) changeRule(ctx context.Context, api *client.Client, name string, asJSON bool,
	change func(c *client.RuleChange, there bool) (domain.Preset, error)) error {
	rules, err := api.Rules(ctx)
	if err != nil {
		return err
	}
	etag := ""
	next := client.RuleChange{}
	r := ruleNamed(rules, name)
	if r != nil {
		etag = r.ETag
		next = r.Change()
	}
	before := next.Config
	config, err := change(&next, r != nil && r.Active != "")
	if err != nil {
		return err
	}
	changed, err := api.SetRule(ctx, name, etag, next)
	if err == nil && config.From != "" {
		fmt.Fprintf(a.err, "config: %s: %s\n", config.From, excerpt(config.Config))
	}
	if err == nil {
		a.warnOfWords(before, config.Config)
	}
	return a.printRule(changed, err, asJSON)
}

// configUsage is the help text of a rule's --config flag.
const configUsage = "rule config, as a JSON file or an inline object such as {} (default: the current config if it " +
	"is valid for this version, otherwise the built-in rule's default or the schema's defaults)"

// configsOf returns the existing configurations that a version could use, in order of preference: its own as a canary
// or shadow, and then the rule's.
func configsOf(r *client.RuleChange, digest string) (all []domain.Preset) {
	if c := r.Canary; c != nil && c.Digest == digest {
		all = append(all, domain.Preset{Config: c.Config, From: "the canary's configuration"})
	}
	if c := r.Shadow; c != nil && c.Digest == digest {
		all = append(all, domain.Preset{Config: c.Config, From: "the shadow's configuration"})
	}
	if r.Active != "" {
		all = append(all, domain.Preset{Config: r.Config, From: "the rule's current configuration"})
	}
	return all
}

// configFor returns the configuration that the user gave, or else chooses one that is valid for the version.
func configFor(v *domain.PluginVersion, given string, present ...domain.Preset) (domain.Preset, error) {
	if given != "" {
		config, err := readConfig(given)
		if err == nil {
			err = checkRuleConfig(v, given, config)
		}
		return domain.Preset{Config: config}, err
	}
	return preset.Choose(v, present...)
}

// checkRuleConfig validates a user's configuration against a version's schema. The server also does, but it receives
// compact JSON and cannot report line numbers.
func checkRuleConfig(v *domain.PluginVersion, given string, config json.RawMessage) error {
	err := host.ValidateConfig(&v.Manifest, config)
	if strings.HasPrefix(given, "{") {
		given = "--config"
	}
	if e := new(domain.Error); errors.As(err, &e) {
		return fmt.Errorf("%s: it is %s", given, strings.TrimPrefix(e.Msg, "its configuration is "))
	}
	return err
}

// excerpt returns the start of a configuration, on one line.
func excerpt(config json.RawMessage) string {
	const most = 200
	var b bytes.Buffer
	if json.Compact(&b, config) != nil || b.Len() <= most {
		return b.String()
	}
	return strings.ToValidUTF8(b.String()[:most], "") + "…"
}

// readConfig reads a configuration from a file, or accepts an inline JSON object.
func readConfig(path string) (json.RawMessage, error) {
	return textfile.Given(path)
}

// findVersion returns the digest of a version, given its name (such as "v2"), its digest, or a unique prefix of its
// digest.
func findVersion(ctx context.Context, api *client.Client, name, which string) (string, error) {
	v, err := versionNamed(ctx, api, name, which)
	if err != nil {
		return "", err
	}
	return v.Digest.String(), nil
}

// versionNamed is like findVersion, but returns the whole version.
func versionNamed(ctx context.Context, api *client.Client, name, which string) (domain.PluginVersion, error) {
	versions, err := api.Plugins(ctx)
	if err != nil {
		return domain.PluginVersion{}, err
	}
	prefix := "sha256:" + strings.TrimPrefix(which, "sha256:")
	versions = slices.DeleteFunc(versions, func(v domain.PluginVersion) bool {
		return v.Name != name || (v.Version != which && (len(prefix) < 7+6 || !strings.HasPrefix(v.Digest.String(), prefix)))
	})
	switch len(versions) {
	case 0:
		return domain.PluginVersion{},
			fmt.Errorf("the server has no version %s of %s; see ticketing plugin list", which, name)
	case 1:
		return versions[0], nil
	}
	return domain.PluginVersion{}, fmt.Errorf(
		"%s is ambiguous: it matches %d versions of %s", which, len(versions), name)
}

func (a *app) pluginRollback() *cobra.Command {
	var why string
	var to uint64
	c := a.pluginCommand("rollback NAME", "Remove a rule's canary or, if it has none, reactivate the previous version",
		between(1, 1), func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if to > 0 {
				r, err := api.RestoreRule(ctx, args[0], "", client.RuleRestore{Generation: to, Why: why})
				return a.printRule(r, err, asJSON)
			}
			was, err := api.Rule(ctx, args[0])
			if err != nil {
				return err
			}
			r, err := api.Rollback(ctx, args[0], why)
			if err := a.printRule(r, err, asJSON); err != nil || asJSON || was.Canary == nil || r.Canary != nil ||
				r.Active != was.Active {
				return err
			}
			more := ""
			if r.PreviousVersion != "" {
				more = "; roll back again to reactivate " + r.PreviousVersion
			}
			_, err = fmt.Fprintf(a.out, "removed canary %s%s\n", was.Canary.Version, more)
			return err
		})
	c.Flags().Uint64Var(&to, "to", 0, "restore the rule as it was in this revision (see plugin history)")
	c.Flags().StringVar(&why, "why", "", "reason to record in the plugin's history")
	return c
}

func (a *app) printRule(r client.Rule, err error, asJSON bool) error {
	if err != nil {
		return err
	}
	if r.Warning != "" {
		defer fmt.Fprintln(a.err, "warning:", display.Printable(r.Warning))
	}
	if asJSON {
		return a.json(r)
	}
	state := "is retired"
	switch {
	case r.Active == "" && r.Shadow != nil:
		state = "has no active version; its shadow is compared with the decisions of the other rules"
	case r.Active != "" && !r.SuspendedUntil.IsZero():
		state = r.Version + " is quarantined until " + short(r.SuspendedUntil) + "; action for all content: " + r.OnFailure
	case r.Active != "":
		state = "is active with " + r.Version + " (" + r.Active + "), on failure: " + r.OnFailure
		if r.BeforeSending {
			state += ", shown before sending"
		}
	}
	if _, err = fmt.Fprintf(a.out, "%s %s; saved as revision %d\n", r.Name, state, r.Generation); err != nil {
		return err
	}
	if r.Limits != (domain.RuleLimits{}) && r.Active != "" {
		fmt.Fprintf(a.out, "limits: %s\n", limitsText(r.Effective))
	}
	if r.Shadow != nil {
		fmt.Fprintf(a.out, "shadow: %s\n", r.Shadow.Version)
	}
	if n := r.Canary; n != nil {
		auto := "manual promotion and rollback"
		if n.Auto {
			auto = "automatic promotion and rollback"
		}
		_, err = fmt.Fprintf(a.out, "canary: %s for %.2f %% of authors, %s\n", n.Version, float64(n.Share)/100, auto)
	}
	return err
}
