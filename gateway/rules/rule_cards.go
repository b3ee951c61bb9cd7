package rules

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ruleCard is a plugin's data for the template "rulecards".
type ruleCard struct {
	pluginCard
	Figures *ruleFigures // nil if no version is running, or the statistics cannot be read
	Script  bool         // the viewer can open the newest version in the script editor

	// These are set only in a space, for a rule that is active on the server.
	Inherited bool // the server's rule runs in the space
	OffHere   bool // the server's rule is turned off for the space
	MaySwitch bool // the viewer may change that
}

// ruleFigures are the results of the active version, or else of the shadow.
type ruleFigures struct {
	Evaluated, Held, Rejected, Failed uint64
	Since                             time.Time
}

// ruleCards lists all plugins with their rules in the request's space, or on the server. Scripts and uploads come
// first. The order does not depend on which rules are on, so a card stays in place when it is switched.
func (g *Handlers) ruleCards(c *edge.Call) ([]ruleCard, error) {
	plugins, _, err := g.pluginCards(c)
	if err != nil {
		return nil, err
	}
	cards := make([]ruleCard, len(plugins))
	for i, p := range plugins {
		cards[i].pluginCard = p
		cards[i].Script = opensInEditor(c, &p.Versions[0])
		if p.Rule == nil || p.Rule.Idle() {
			continue
		}
		if stats, err := c.Rules().Stats(c.Context(), p.Name); err == nil {
			cards[i].Figures = figuresOf(p.Rule, stats)
		}
	}
	slices.SortStableFunc(cards, func(a, b ruleCard) int {
		return cmp.Or(cmp.Compare(a.group(), b.group()), cmp.Compare(a.Title(), b.Title()))
	})
	return cards, nil
}

// group is 0 for the operators' own plugins, and 1 for the built-in ones.
func (p *pluginCard) group() int {
	if slices.ContainsFunc(p.Versions, func(v domain.PluginVersion) bool { return v.Builtin }) {
		return 1
	}
	return 0
}

func figuresOf(r *domain.Rule, stats []domain.VersionStats) *ruleFigures {
	digest := r.Active
	role := domain.VersionActive
	if digest.IsZero() {
		digest = r.Shadow.Digest
		role = domain.VersionShadow
	}
	for i := range stats {
		if s := &stats[i]; s.Digest == digest && s.Role == string(role) {
			return &ruleFigures{s.Judged, s.Actions[domain.ActionHold], s.Actions[domain.ActionReject],
				s.Failed, s.Since}
		}
	}
	return &ruleFigures{}
}

// described is the version whose manifest describes the plugin.
func (p *pluginCard) described() *domain.PluginVersion { return cmp.Or(p.First(), &p.Versions[0]) }

// Running returns the active version, or else the one that the space inherits, or nil.
func (p *pluginCard) Running() *domain.PluginVersion {
	if p.Judges() {
		return p.First()
	}
	return p.Version(p.serverActive)
}

// Update returns the newest runnable built-in version if an older built-in version is running, or else nil.
func (p *pluginCard) Update() *domain.PluginVersion {
	running := p.Running()
	if running == nil || !running.Builtin || p.Name == domain.LearnedRule { // training chooses that rule's version
		return nil
	}

	for i := 0; p.Versions[i].Digest != running.Digest; i++ {
		if v := &p.Versions[i]; v.Builtin && v.State.Runnable() {
			return v
		}
	}
	return nil
}

// Title returns the plugin's display name.
func (p *pluginCard) Title() string { return web.RuleTitle(p.Name) }

// Description says what the plugin does. For an uploaded plugin, the text is untrusted.
func (p *pluginCard) Description() string {
	if p.Update() != nil { // the built-in text describes the newest version
		return p.Running().Manifest.Description
	}

	v := p.described()
	return cmp.Or(builtinTextOf(v).description, v.Manifest.Description)
}

// CanaryShare is the percentage of authors whose content the canary evaluates.
func (p *pluginCard) CanaryShare() string { return shareText(p.Rule.Canary.Share) }

// URL links to one of the plugin's pages, such as "/history", in the space that the plugin was read for. Pairs of names
// and values become query parameters.
func (p *pluginCard) URL(page string, query ...string) string {
	var pairs []string
	for i := 0; i+1 < len(query); i += 2 {
		pairs = append(pairs, query[i]+"="+url.QueryEscape(query[i+1]))
	}
	if p.space != domain.FirstSpace {
		pairs = append(pairs, "space="+p.space)
	}
	return (&url.URL{Path: "/plugins/" + p.Name + page, RawQuery: strings.Join(pairs, "&")}).String()
}

// ListURL links to the page with the cards.
func (p *pluginCard) ListURL() string {
	if p.space == domain.FirstSpace {
		return "/plugins"
	}
	return web.LinkToSpace(p.space) + "/rules"
}

// ETag is the value of the field "version" in forms that change the rule.
func (p *pluginCard) ETag() uint64 {
	if p.Rule == nil {
		return 0
	}
	return p.Rule.Changed
}

// SwitchForm turns a rule on or off. A rule that is turned on again has the version and the config that it had.
func (g *Handlers) SwitchForm(c *edge.Call) error {
	top, err := g.pluginTop(c, "")
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	notice, err := g.switchRule(c, &top, f)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showPlugin(c, status, nil, fs)
		})
	}
	if f.Values.Has("beforeSending") { // this switch is on the plugin's page
		return web.RedirectWithFlash(c, top.URL(""), notice)
	}
	return web.RedirectWithFlash(c, top.ListURL(), notice)
}

func (g *Handlers) switchRule(c *edge.Call, p *pluginTop, f *edge.Form) (notice string, err error) {
	etag, err := edge.FormVersion(f)
	if err != nil {
		return "", err
	}
	switch f.Get("beforeSending") {
	case "on":
		return "rule-marked", g.markRule(c, p, etag)
	case "off":
		return "rule-unmarked", g.unmarkRule(c, p, etag)
	}

	switch f.Get("state") {
	case "on":
		v, config, err := g.currentSettings(c, &p.pluginCard)
		if err != nil {
			return "", err
		}
		return "rule-on", g.sendChange(c, p.activation(v, config, etag))
	case "off":
		if !p.Judges() {
			return "rule-off", nil
		}
		cmd := baseCommand(p.Rule)
		cmd.Active = domain.Digest{}
		cmd.Shadow = nil
		cmd.Canary = nil
		cmd.IfMatch = etag
		return "rule-off", g.sendChange(c, cmd)
	}
	return "", domain.Errorf(domain.Invalid, "The state must be on or off.")
}

// activation is the change that makes a version active with a config, and keeps the rest of the rule.
func (p *pluginCard) activation(v *domain.PluginVersion, config []byte, etag uint64) domain.SetRule {
	r := cmp.Or(p.Rule, &domain.Rule{Name: p.Name})
	cmd := baseCommand(r)
	cmd.Active = v.Digest
	cmd.Config = config
	cmd.IfMatch = etag
	preserveOtherSettings(r, &cmd)
	return cmd
}

// currentSettings returns the version and the config that a rule runs with, or would run with if it were turned on. If
// the version needs a config that does not exist yet, the error is Invalid and the config is empty. If no version may
// run, the version is nil.
func (g *Handlers) currentSettings(c *edge.Call, p *pluginCard) (*domain.PluginVersion, []byte, error) {
	if p.Judges() && p.First() != nil {
		return p.First(), configOf(p.Rule.Config), nil
	}
	v, presets, err := g.lastUsed(c, p)
	if err != nil {
		return nil, nil, err
	}
	if v == nil {
		return nil, nil, domain.Errorf(domain.Conflict,
			"No version of this plugin can run. See its versions under Advanced.")
	}
	preset, err := g.Services.Plugins.Preset(*v, presets...)
	return v, configOf(preset.Config), err
}

// lastUsed picks the version for a rule that is off: its shadow, the last active one, in a space the one that the
// server uses, or else the newest. The presets are the configs that the rule has had, the preferred one first.
func (g *Handlers) lastUsed(c *edge.Call, p *pluginCard) (v *domain.PluginVersion, presets []domain.Preset, err error) {
	var digests []domain.Digest
	if r := p.Rule; r != nil {
		if r.Shadow != nil {
			digests, presets = append(digests, r.Shadow.Digest), append(presets, domain.Preset{Config: r.Shadow.Config})
		}
		if !r.Previous.IsZero() {
			digests, presets = append(digests, r.Previous), append(presets, domain.Preset{Config: configOf(r.PrevConf)})
		}
		presets = append(presets, domain.Preset{Config: r.Config})
	}
	if c.Space != nil {
		server, err := g.Services.Plugins.RuleSet(c.Context())
		if err != nil {
			return nil, nil, domain.Wrap("gateway.lastUsed", err)
		}
		if r := web.FindRule(&server, p.Name); r != nil {
			digests = append(digests, r.Active)
		}
	}
	for _, d := range digests {
		if v = p.Version(d); v != nil && v.State.Runnable() {
			return v, presets, nil
		}
	}
	return p.First(), presets, nil
}
