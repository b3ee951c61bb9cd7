package rules

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/words"
)

func candidateOf(c *domain.Candidate) *api.Candidate {
	if c == nil {
		return nil
	}
	out := &api.Candidate{
		Digest:     c.Digest.String(),
		Version:    c.Version,
		Config:     typedConfig(c.Config),
		Share:      c.Share,
		Auto:       c.Auto,
		MinJudged:  c.MinJudged,
		MinSeconds: c.MinSeconds,
		Since:      c.Since.UTC(),
	}
	if !c.By.IsZero() {
		out.By = c.By.String()
	}
	return out
}

// configOf returns a config as JSON, or an empty object if there is none.
func configOf(b []byte) json.RawMessage {
	if len(b) == 0 {
		return json.RawMessage("{}")
	}
	return b
}

// typedConfig is configOf for a response, which has list entries as they were typed.
func typedConfig(b []byte) json.RawMessage {
	return json.RawMessage(words.WithoutWidthMarks(string(configOf(b))))
}

// kindNames converts content kinds to their API names.
func kindNames(kinds []domain.ItemKind) []string {
	names := make([]string, len(kinds))
	for i, k := range kinds {
		names[i] = k.String()
	}
	return names
}

// ruleOf returns the API representation of a rule. versions should include the active version, whose manifest affects
// the effective limits.
func (g *Handlers) ruleOf(r *domain.Rule, versions []domain.PluginVersion) api.Rule {
	v := api.Rule{
		Name:            r.Name,
		Version:         r.Version,
		Trusted:         r.Trusted,
		Config:          typedConfig(r.Config),
		OnFailure:       r.OnFailure.String(),
		Scope:           kindNames(r.Scope),
		ETag:            etagOf(r.Changed),
		PreviousVersion: r.PrevVersion,
		Shadow:          candidateOf(r.Shadow),
		Canary:          candidateOf(r.Canary),
		Limits:          r.Limits,
		Signed:          r.Signed,
		BeforeSending:   r.BeforeSending,
	}
	if !r.SuspendedUntil.IsZero() {
		v.SuspendedUntil = r.SuspendedUntil.UTC()
	}
	if !r.Active.IsZero() {
		v.Active = r.Active.String()
		var m domain.Manifest
		if active := findVersion(versions, r.Name, r.Active); active != nil {
			m = active.Manifest
		}
		v.Effective = g.Services.Plugins.Effective(*r, m)
	}
	if !r.Previous.IsZero() {
		v.Previous = r.Previous.String()
	}
	return v
}

func findVersion(all []domain.PluginVersion, name string, d domain.Digest) *domain.PluginVersion {
	for i := range all {
		if all[i].Name == name && all[i].Digest == d {
			return &all[i]
		}
	}
	return nil
}

func (g *Handlers) ListRules(c *edge.Call) error {
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.listRules", err)
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return domain.Wrap("gateway.listRules", err)
	}
	out := struct {
		Generation uint64     `json:"generation"`
		At         time.Time  `json:"at,omitzero"`
		Items      []api.Rule `json:"items"`
	}{set.Generation, set.At, []api.Rule{}}
	for i := range set.Rules {
		out.Items = append(out.Items, g.ruleOf(&set.Rules[i], versions))
	}
	return c.Reply(200, &out)
}

func (g *Handlers) sendRule(c *edge.Call, status int, set *domain.RuleSet, name string) error {
	r := web.FindRule(set, name)
	if r == nil {
		return edge.NotFound()
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return domain.Wrap("gateway.sendRule", err)
	}
	v := g.ruleOf(r, versions)
	v.Generation = set.Generation
	v.Warning = scriptMemory(c, r, versions).Warning()
	c.SetETag(r.Changed)
	return c.Reply(status, &v)
}

// scriptMemory returns the zero value unless a rule runs a script. It does so after an error too, which must not make a
// saved change look failed.
func scriptMemory(c *edge.Call, r *domain.Rule, versions []domain.PluginVersion) (usage domain.ScriptMemory) {
	scripts := c.Edge.Services.Scripts
	runsScript := scripts != nil && slices.ContainsFunc(versions, func(v domain.PluginVersion) bool {
		return v.Name == r.Name && scripts.IsScript(v.Manifest)
	})
	if runsScript && !r.Idle() {
		usage, _ = c.Rules().ScriptMemory(c.Context())
	}
	return usage
}

func (g *Handlers) GetRule(c *edge.Call) error {
	name, err := c.PathName()
	if err != nil {
		return err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.getRule", err)
	}
	return g.sendRule(c, 200, &set, name)
}

// ruleInput is the body of PUT /api/rules/{name}, which replaces the entire rule.
type ruleInput struct {
	Active    domain.Digest        `json:"active"`
	Config    jsontext.Value       `json:"config"`
	OnFailure domain.FailurePolicy `json:"onFailure"`
	Scope     []domain.ItemKind    `json:"scope"`
	Shadow    *candidateInput      `json:"shadow"`
	Canary    *candidateInput      `json:"canary"`
	Limits    domain.RuleLimits    `json:"limits"`
	Signed    *bool                `json:"signed"` // nil leaves the setting unchanged
	Why       string               `json:"why"`
	Older     bool                 `json:"allowOlder"`

	BeforeSending *bool `json:"beforeSending"` // nil leaves the setting unchanged
}

// candidateInput is a shadow or a canary in a request.
type candidateInput struct {
	Digest     domain.Digest  `json:"digest"`
	Config     jsontext.Value `json:"config"`
	Share      uint32         `json:"share"`
	Auto       bool           `json:"auto"`
	MinJudged  uint32         `json:"minJudged"`
	MinSeconds uint32         `json:"minSeconds"`
}

// candidate converts the input, which may be nil. Its config defaults to config, the rule's own.
func (in *candidateInput) candidate(config []byte) *domain.Candidate {
	if in == nil {
		return nil
	}
	c := &domain.Candidate{
		Digest:     in.Digest,
		Config:     bytes.Clone(in.Config),
		Share:      in.Share,
		Auto:       in.Auto,
		MinJudged:  in.MinJudged,
		MinSeconds: in.MinSeconds,
	}
	if len(c.Config) == 0 {
		c.Config = bytes.Clone(config)
	}
	return c
}

// PutRule creates or replaces a rule. Replacing one requires If-Match.
func (g *Handlers) PutRule(c *edge.Call) error {
	var in ruleInput
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	if err := in.check(); err != nil {
		return err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.putRule", err)
	}
	match, given, err := c.OptionalIfMatch()
	if err != nil {
		return err
	}
	status := 200
	r := web.FindRule(&set, name)
	if r == nil {
		status = 201
		c.SetRetryNote(status)
		r = &domain.Rule{}
	} else if !given {
		return domain.Errorf(domain.Required, "The rule already exists. Send its ETag in the If-Match header to update it.")
	}
	signed := r.Signed
	if in.Signed != nil {
		signed = *in.Signed
	} else if match == domain.AnyMatch {
		match = r.Changed // do not overwrite a concurrent change that requires signatures
	}
	return g.setRule(c, status, domain.SetRule{
		Name:      name,
		Active:    in.Active,
		Config:    bytes.Clone(in.Config),
		OnFailure: in.OnFailure,
		Scope:     in.Scope,
		IfMatch:   match,
		Shadow:    in.Shadow.candidate(in.Config),
		Canary:    in.Canary.candidate(in.Config),
		Limits:    in.Limits,
		Signed:    signed,
		Why:       in.Why,
		Older:     in.Older,

		BeforeSending: in.BeforeSending,
	})
}

// checkKinds refuses kinds on which rules do not run, including the zero kind that JSON null decodes to.
func checkKinds(field string, kinds []domain.ItemKind) error {
	if slices.ContainsFunc(kinds, func(k domain.ItemKind) bool { return !k.Judged() }) {
		return domain.InvalidField(field, "Rules do not run on tickets. The kind must be post or comment.")
	}
	return nil
}

func (in *ruleInput) check() error {
	if in.Active.IsZero() && in.Shadow == nil {
		return domain.InvalidField("active", "The digest of a version is required, unless a new rule starts with a "+
			"shadow. To disable a rule, use DELETE.")
	}
	if err := checkKinds("scope", in.Scope); err != nil {
		return err
	}
	for field, c := range map[string]*candidateInput{"shadow": in.Shadow, "canary": in.Canary} {
		if c == nil {
			continue
		}
		if c.Digest.IsZero() {
			return domain.InvalidField(field, "The digest of a version is required.")
		}
		if err := checkConfig(field, &c.Config); err != nil {
			return err
		}
	}
	return checkConfig("config", &in.Config)
}

// checkConfig accepts a JSON object or no config, and converts null to nil. The size is checked later, after long lists
// have been moved out.
func checkConfig(field string, config *jsontext.Value) error {
	switch k := config.Kind(); {
	case len(*config) == 0 || k == '{':
	case k == 'n':
		*config = nil
	default:
		return domain.InvalidField(field, "The config must be a JSON object.")
	}
	return nil
}

func (g *Handlers) setRule(c *edge.Call, status int, cmd domain.SetRule) error {
	set, err := g.change(c, cmd)
	if err != nil {
		return err
	}
	return g.sendRule(c, status, &set, cmd.Name)
}

// change applies a rule change, for both the API and the forms. It first normalizes domains and stores long lists.
func (g *Handlers) change(c *edge.Call, cmd domain.SetRule) (domain.RuleSet, error) {
	return g.changeWith(c, cmd, g.markNewWords)
}

// changeBack is change for a config from the rule's history, whose words keep the meaning that they had.
func (g *Handlers) changeBack(c *edge.Call, cmd domain.SetRule) (domain.RuleSet, error) {
	return g.changeWith(c, cmd, func(*edge.Call, *domain.SetRule, *domain.Rule) error { return nil })
}

func (g *Handlers) changeWith(c *edge.Call, cmd domain.SetRule,
	markWords func(*edge.Call, *domain.SetRule, *domain.Rule) error) (set domain.RuleSet, err error) {
	const op = "gateway.change"
	if cmd.Meta, err = c.Meta(); err != nil {
		return set, err
	}
	cmd.By = c.Caller.Principal()
	if set, err = c.Rules().RuleSet(c.Context()); err != nil {
		return set, domain.Wrap(op, err)
	}
	current := web.FindRule(&set, cmd.Name)
	if err := normalizeDomains(&cmd, current); err != nil {
		return set, err
	}
	if err := markWords(c, &cmd, current); err != nil {
		return set, err
	}
	if err := g.backtestChange(c, current, &cmd); err != nil {
		return set, err
	}
	if err := g.storeLongLists(c, &cmd); err != nil {
		return set, err
	}
	set, err = c.Rules().SetRule(c.Context(), cmd)
	return set, domain.Wrap(op, err)
}

// reasonInput is a request body with only an optional reason for the change.
type reasonInput struct {
	Why string `json:"why"`
}

// RetireRule takes a rule out of service but keeps its entry, so that a rollback brings it back.
func (g *Handlers) RetireRule(c *edge.Call) error {
	r, err := g.rule(c)
	if err != nil {
		return err
	}
	match, err := c.IfMatch()
	if err != nil {
		return err
	}
	var in reasonInput
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	cmd := baseCommand(r)
	cmd.Active = domain.Digest{}
	cmd.Shadow = nil
	cmd.Canary = nil
	cmd.IfMatch = match
	cmd.Why = in.Why
	return g.setRule(c, 200, cmd)
}

// RollbackRule rolls a rule back. If-Match is optional, because rollbacks are urgent.
func (g *Handlers) RollbackRule(c *edge.Call) error {
	name, err := c.PathName()
	if err != nil {
		return err
	}
	match, err := c.IfMatchOrAny()
	if err != nil {
		return err
	}
	var in reasonInput
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	return g.setRule(c, 200, domain.SetRule{Name: name, Rollback: true, IfMatch: match, Why: in.Why})
}

// baseCommand returns a command that sets a rule to its current state, as the basis for a partial change.
func baseCommand(r *domain.Rule) domain.SetRule {
	return domain.SetRule{
		Name:      r.Name,
		Active:    r.Active,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		IfMatch:   r.Changed,
		Shadow:    r.Shadow,
		Canary:    r.Canary,
		Limits:    r.Limits,
		Signed:    r.Signed,
		Older:     true,
	}
}
