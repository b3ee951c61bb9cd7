package presets

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// State is what a plan starts from.
type State struct {
	Server, Space domain.RuleSet
	Without       []string // server-wide rules that are disabled in the space
	Versions      []domain.PluginVersion
	// Choose is [domain.PluginService.Preset].
	Choose func(v domain.PluginVersion, present ...domain.Preset) (domain.Preset, error)
}

// Actions of a [Step].
const (
	Enable    = "enable"    // the space gets a rule of its own, in addition to a server-wide one
	Replace   = "replace"   // the space's rule runs instead of the server-wide one
	Configure = "configure" // the space's rule gets other settings, or a newer built-in version
	Disable   = "disable"   // the space's rule is turned off, and keeps its configuration
	Exclude   = "exclude"   // the server-wide rule stops running in the space, and so does the space's own
	Skip      = "skip"      // the plugin is unavailable, or its version does not take the settings
)

// A Step is the change of one rule.
type Step struct {
	Rule, Action string
	Changes      []ruleconfig.Change // compared with the settings that apply now
	// Commands make the change, in order. Where the rule's history has no revision that undoes the change, the first
	// command creates one. The caller sets Meta and By, and IfMatch of the second command.
	Commands []domain.SetRule
}

// Plan returns the steps that give a space the preset.
func (p Preset) Plan(s *State) []Step {
	steps := p.linkSteps(s)
	for _, m := range managed {
		steps = append(steps, s.rule(m).plan(&p))
	}
	return slices.DeleteFunc(steps, func(step Step) bool { return step.Action == "" })
}

// StopsServerRule reports whether the step disables a server-wide rule in the space.
func (s Step) StopsServerRule() bool { return s.Action == Replace || s.Action == Exclude }

func (s *State) rule(m managedRule) *ruleState {
	return &ruleState{managedRule: m, State: s, server: find(&s.Server, m.name), own: find(&s.Space, m.name)}
}

func find(set *domain.RuleSet, name string) domain.Rule {
	if i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == name }); i >= 0 {
		return set.Rules[i]
	}
	return domain.Rule{Name: name}
}

func on(r *domain.Rule) bool { return !r.Active.IsZero() }

// ruleState is one rule on the server and in the space.
type ruleState struct {
	managedRule
	*State
	server, own domain.Rule
}

func (r *ruleState) inherited() bool { return on(&r.server) && !slices.Contains(r.Without, r.name) }

// plan returns the rule's step, which has no action if nothing changes.
func (r *ruleState) plan(p *Preset) (step Step) {
	version, _ := r.version()
	if r.builtinOnly && !version.Builtin && r.hasUploads() {
		return Step{}
	}

	why := "preset " + p.Name
	if !slices.Contains(p.off, r.name) {
		step = r.configure(p, why)
	} else {
		step = r.turnOff(why)
	}
	step.Rule = r.name
	return step
}

func (r *ruleState) turnOff(why string) (step Step) {
	if on(&r.own) {
		step = r.disable(why)
	}
	if r.inherited() {
		step.Action = Exclude
	}
	return step
}

func (r *ruleState) configure(p *Preset, why string) Step {
	settings, inherited := p.settings[r.name], r.inherited()
	needed := on(&r.server) || (settings != nil && !slices.Contains(p.onlyIfOn, r.name))
	switch {
	case !needed && !on(&r.own):
		return Step{}
	case !needed && r.optional:
		return r.disable(why)
	}
	digest, config, ok := r.target(settings)
	// A preset without settings for the rule follows the server, whichever version that runs.
	mayInherit := inherited && (settings == nil || !r.outdated(&r.server))
	switch {
	case mayInherit && !on(&r.own) && r.serverHas(settings):
		return Step{}
	case !ok:
		return Step{Action: Skip}
	case mayInherit && on(&r.own) && len(diff(r.server.Config, config)) == 0 &&
		digest == r.updated(r.server.Active).Digest:
		return r.disable(why) // it would only repeat the server-wide rule
	}

	step := Step{
		Action:   Enable,
		Changes:  r.changesFrom(&r.server, config),
		Commands: []domain.SetRule{r.command(digest, config, why)},
	}
	if on(&r.own) {
		step.Action = Configure
		step.Changes = r.changesFrom(&r.own, config)
	}
	if inherited && p.lenient {
		step.Action = Replace
	}
	if step.Action == Configure && len(step.Changes) == 0 {
		return Step{}
	}
	step.Commands = append(r.undoPoint(step.Action, digest, config), step.Commands...)
	return step
}

// undoPoint returns the command, if one is needed, whose revision behaves as the space does now.
func (r *ruleState) undoPoint(action string, digest domain.Digest, config []byte) []domain.SetRule {
	switch {
	case action == Replace && !on(&r.own):
		return []domain.SetRule{r.command(r.server.Active, r.server.Config, "copied from the server-wide rule")}
	case r.own.Changed == 0: // a new rule cannot start switched off, but it can start as a shadow
		c := r.command(domain.Digest{}, nil, "before the preset")
		c.Shadow = &domain.Candidate{Digest: digest, Config: config}
		return []domain.SetRule{c}
	}
	return nil
}

func (r *ruleState) disable(why string) Step {
	return Step{Action: Disable, Commands: []domain.SetRule{r.command(domain.Digest{}, r.own.Config, why)}}
}

func (r *ruleState) command(active domain.Digest, config []byte, why string) domain.SetRule {
	base := &r.own
	if base.Changed == 0 {
		base = &r.server
	}

	var mark *bool
	if base.BeforeSending {
		mark = new(true)
	}
	return domain.SetRule{
		Name:      r.name,
		Active:    active,
		Config:    config,
		OnFailure: base.OnFailure,
		Scope:     base.Scope,
		Shadow:    r.own.Shadow,
		IfMatch:   r.own.Changed,
		Older:     true,
		Why:       why,

		BeforeSending: mark,
	}
}

// target returns the version and the configuration that the space's rule gets. A configuration of the space's own,
// even of a rule that is off, keeps everything but the managed paths.
func (r *ruleState) target(settings map[string]string) (digest domain.Digest, config []byte, ok bool) {
	version, ok := r.version()
	if !ok {
		return digest, nil, false
	}
	defaults, err := r.Choose(version, domain.Preset{Config: r.server.Config})
	if config = r.own.Config; len(config) == 0 {
		config = defaults.Config
	}
	if on(&r.server) { // the space's version may be too old for some of the server's other settings
		defaults.Config = r.server.Config
	}
	for i := 0; err == nil && i < len(r.paths); i++ {
		path := r.paths[i]
		if path == allowSwearing && valueAt(json.RawMessage(version.Manifest.Config), "properties."+path) == "" {
			continue // the preset's other settings still apply
		}

		value, listed := settings[path]
		if !listed {
			value = valueAt(defaults.Config, path)
		}
		config, err = set(config, path, value)
	}
	if err != nil {
		return digest, nil, false
	}
	chosen, err := r.Choose(version, domain.Preset{Config: config})
	return version.Digest, config, err == nil && bytes.Equal(chosen.Config, config)
}

// serverHas reports whether the server-wide rule already has the settings.
func (r *ruleState) serverHas(settings map[string]string) bool {
	for path, value := range settings {
		if config, err := set(r.server.Config, path, value); err != nil || len(diff(r.server.Config, config)) > 0 {
			return false
		}
	}
	return true
}

func diff(before, after []byte) []ruleconfig.Change {
	return ruleconfig.Diff(before, after, func(english string) string { return english })
}

// set stores a JSON value at a path. The empty string removes the path.
func set(config []byte, path, value string) ([]byte, error) {
	if value == valueAt(config, path) {
		return config, nil
	}
	return ruleconfig.Set(config, path, []byte(value))
}

// valueAt returns the JSON value at a path, or "".
func valueAt(value json.RawMessage, path string) string {
	for name := range strings.SplitSeq(path, ".") {
		var members map[string]json.RawMessage
		_ = json.Unmarshal(value, &members) // other values have no members
		value = members[name]
	}
	return string(value)
}
