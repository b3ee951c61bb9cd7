package rules

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
)

// pluginTop is the header that all pages of a plugin share: its name, its active version and the tabs.
type pluginTop struct {
	pluginCard
	Tab  string // the current tab
	Here string
	set  domain.RuleSet
	call *edge.Call
}

// CanOpen reports whether the viewer may open one of the plugin's pages, such as "/history", in the request's space.
func (p *pluginTop) CanOpen(page string) bool {
	return (page == "" || p.hasTab(page[1:])) && p.call.MayOpen("/plugins/{name}"+page, p.space)
}

// ScriptsDoNotFit reports whether the plugin runs a script, and the scripts exceed their share of memory.
func (p *pluginTop) ScriptsDoNotFit() bool {
	r := web.FindRule(&p.set, p.Name)
	return r != nil && scriptMemory(p.call, r, p.Versions).Exceeded()
}

// pluginTop reads the plugin that the path names, for one of its pages.
func (g *Handlers) pluginTop(c *edge.Call, tab string) (pluginTop, error) {
	name, err := c.PathName()
	if err != nil {
		return pluginTop{}, err
	}
	cards, set, err := g.pluginCards(c)
	if err != nil {
		return pluginTop{}, err
	}
	i := slices.IndexFunc(cards, func(p pluginCard) bool { return p.Name == name })
	if i < 0 || !cards[i].hasTab(tab) {
		return pluginTop{}, edge.NotFound()
	}
	out := pluginTop{pluginCard: cards[i], Tab: tab, Here: "/plugins/" + name, set: set, call: c}
	if tab != "" {
		out.Here += "/" + tab
	}
	return out, nil
}

// Version returns the plugin's version with a digest, or nil.
func (p *pluginCard) Version(d domain.Digest) *domain.PluginVersion {
	return findVersion(p.Versions, p.Name, d)
}

// Named is like Version, but takes the digest as text from a URL or a form.
func (p *pluginCard) Named(digest string) *domain.PluginVersion {
	var d domain.Digest
	if d.UnmarshalText([]byte(digest)) != nil {
		return nil
	}
	return p.Version(d)
}

// First returns the version that forms preselect: the active one, or else the newest runnable one, or nil.
func (p *pluginCard) First() *domain.PluginVersion {
	if p.Judges() {
		return p.Version(p.Rule.Active)
	}
	for i := range p.Versions {
		if p.Versions[i].State.Runnable() {
			return &p.Versions[i]
		}
	}
	return nil
}

// requestedVersion returns the version in the parameter "version", or else the result of First, which may be nil.
func (p *pluginCard) requestedVersion(c *edge.Call) (*domain.PluginVersion, error) {
	digest, err := c.Query("version")
	if v := p.Named(digest); v != nil || err != nil {
		return v, err
	}
	return p.First(), nil
}

// preset returns a form's initial config for a version. Unless the version is active, from describes where the config
// comes from.
func (g *Handlers) preset(p *pluginCard, v *domain.PluginVersion) (config, from string) {
	if v == nil || p.Active(v.Digest) {
		return p.Config, ""
	}
	var present []domain.Preset
	if r := p.Rule; r != nil {
		for _, c := range []*domain.Candidate{r.Canary, r.Shadow} {
			if c != nil && c.Digest == v.Digest {
				present = append(present, domain.Preset{Config: c.Config, From: "the candidate's config"})
			}
		}
		present = append(present, domain.Preset{Config: r.Config, From: "the rule's current config"})
	}
	chosen, err := g.Services.Plugins.Preset(*v, present...)
	if err != nil { // the version needs a config that the operator must supply
		return p.Config, ""
	}
	if string(chosen.Config) == "{}" && p.Judges() && p.Config == "{}" { // the active version has none either
		return "{}", ""
	}
	if string(chosen.Config) == "{}" {
		return "{}", v.Version + " has no default config. Many rules do nothing without one."
	}
	return indentConfig(chosen.Config), "For " + v.Version + ": " + chosen.From + "."
}

// Judges reports whether the rule has an active version.
func (p *pluginCard) Judges() bool { return p.Rule != nil && !p.Rule.Active.IsZero() }

// HasCandidate reports whether the rule has a shadow or a canary.
func (p *pluginCard) HasCandidate() bool {
	return p.Rule != nil && (p.Rule.Shadow != nil || p.Rule.Canary != nil)
}

// SetNumber returns the generation of the current rule set.
func (p *pluginTop) SetNumber() uint64 { return p.set.Generation }

// pluginView is the data of a plugin's main page.
type pluginView struct {
	pluginTop
	Tried     *playground           // a comment that was tried with the settings in the form
	Rollout   *rollout              // nil unless the URL names a version
	Sample    *sample.Step          // nil unless the plugin is the script of the sample community
	Rejected  *domain.PluginVersion // the version that the URL names, if it failed its checks
	Settings  *settingsForm         // nil if the plugin has no schema to generate a form from
	Advanced  bool                  // the JSON form is expanded
	Resent    bool                  // the JSON form was refused, and the page's errors are about it
	Chosen    string                // digest of the version in the form
	Config    string                // text in the form
	From      string                // describes the source of a prefilled config
	Present   string                // the rule's current config, if a concurrent change made it differ from the form's
	OnFailure string
	Scope     []string // kinds in the form
	Policies  []string
	Kinds     []string
	Limits    []ruleBound
	Older     bool   // allow activating an older version
	Drops     string // names the lists that the config removes, until the user confirms
	Seats     []versionRole
	Nodes     []nodeRules
	History   []api.VersionChange // newest first
	Stats     []api.RuleStats
}

// historyLength is the number of version changes on a plugin's page.
const historyLength = 30

// loadVersionStatus loads the history and statistics of a plugin's versions, and which nodes have them.
func (g *Handlers) loadVersionStatus(c *edge.Call, out *pluginView) (err error) {
	const op = "gateway.loadVersionStatus"
	if out.History, err = g.versionSteps(c, out.Name, historyLength); err != nil && domain.KindOf(err) != domain.NotFound {
		return domain.Wrap(op, err)
	}
	if err := loadVersionRoles(c, out); err != nil || c.Space != nil { // nodes report only the server's rule set
		return err
	}
	out.Nodes, err = g.nodeRules(c, &out.pluginTop)
	return err
}

// loadVersionRoles reads the statistics of the versions in use.
func loadVersionRoles(c *edge.Call, out *pluginView) error {
	if out.Rule == nil {
		return nil
	}
	all, err := c.Rules().Stats(c.Context(), out.Name)
	if err != nil {
		return domain.Wrap("gateway.loadVersionRoles", err)
	}
	for i := range all {
		out.Stats = append(out.Stats, statsOf(&all[i], out.Versions))
	}
	out.Seats = versionRolesOf(out.Rule, out.Stats, c.At)
	return nil
}

// Has reports whether a content kind is selected in the form.
func (p *pluginView) Has(kind string) bool { return slices.Contains(p.Scope, kind) }

var (
	policies  = []string{"hold", "allow", "reject"}
	ruleKinds = []string{"post", "comment"}
)

// PluginPage shows a plugin's settings and versions.
func (g *Handlers) PluginPage(c *edge.Call) error {
	if c.UserValue("name") == domain.LearnedRule {
		return c.SeeOther(web.LearningPath + web.InSpace(c.Slug()))
	}
	return g.showPlugin(c, http.StatusOK, nil, nil)
}

// pluginView reads what a plugin's page shows, with its forms in their initial state.
func (g *Handlers) pluginView(c *edge.Call) (*pluginView, error) {
	top, err := g.pluginTop(c, "")
	if err != nil {
		return nil, err
	}
	out := &pluginView{pluginTop: top, OnFailure: "hold", Policies: policies, Kinds: ruleKinds}
	if err := loadVersionRoles(c, out); err != nil {
		return nil, err
	}
	if out.Rollout, err = g.rolloutOf(c, &out.pluginCard); err != nil {
		return nil, err
	}

	digest, _ := c.Query("version") // rolloutOf has checked it
	if v := out.Named(digest); v != nil && v.State == domain.VersionRejected {
		out.Rejected = v
	}

	out.Sample = sample.StepFor(c, out.Rule)
	v := out.First()
	out.Settings = g.settingsOf(c, &out.pluginCard)
	out.Advanced = out.Settings == nil && out.Rollout == nil
	out.Config, out.From = g.preset(&out.pluginCard, v)
	if v != nil {
		out.Chosen = v.Digest.String()
	}
	_, out.Limits = g.boundsOf(&out.pluginCard)
	for _, k := range ruleKinds {
		if out.Applies(k) {
			out.Scope = append(out.Scope, k)
		}
	}
	if r := out.Rule; r != nil {
		out.OnFailure = r.OnFailure.String()
	}
	return out, nil
}

// showPlugin shows a plugin's page. sent is the JSON form if it was refused, or else nil.
func (g *Handlers) showPlugin(c *edge.Call, status int, sent *edge.Form, f *web.FormErrors) error {
	out, err := g.pluginView(c)
	if err != nil {
		return err
	}
	top := &out.pluginTop
	if sent != nil {
		out.Advanced = true
		out.Resent = true
		if status != http.StatusPreconditionFailed { // after a concurrent change, show the current limits instead
			restoreLimitFields(out.Limits, sent, f)
		}
		out.Chosen = sent.Get("active")
		out.Config = sent.Get("config")
		out.OnFailure = sent.Get("onFailure")
		out.Scope = sent.Values["scope"]
		out.From = ""
		out.Older = sent.Get("older") != ""
		if out.Drops = f.Of("drop"); out.Drops != "" {
			out.Present = top.Config
		}
		if status == http.StatusPreconditionFailed && strings.TrimSpace(out.Config) != top.Config {
			out.Present = top.Config
		}
	}
	return g.renderPlugin(c, status, out, f)
}

func (g *Handlers) renderPlugin(c *edge.Call, status int, page *pluginView, f *web.FormErrors) error {
	page.Here = page.URL("")
	return g.Render(c, status, "plugin.html",
		web.View{Title: page.Title(), Assets: []string{"rules.css"}, Errors: f, Data: page})
}

// staleRule replaces a Precondition error with a message that explains the concurrent change. It returns other errors
// unchanged.
func staleRule(err error, set *domain.RuleSet) error {
	if domain.KindOf(err) != domain.Precondition {
		return err
	}
	return domain.Errorf(domain.Precondition, "Someone else changed this rule after you opened the page, so nothing was "+
		"saved. The current rule is shown below (rule set %d, %s). Review it, then save again to apply your changes.",
		set.Generation, web.WhenText(set.At))
}

// formVersionConfig reads the version in the named field, and its config.
func formVersionConfig(f *edge.Form, name string) (d domain.Digest, config jsontext.Value, err error) {
	if d, err = formDigest(f, name); err == nil {
		config, err = formConfig(f)
	}
	return d, config, err
}

// formConfig reads the JSON config from a form. An empty field means no config.
func formConfig(f *edge.Form) (jsontext.Value, error) {
	config := jsontext.Value(strings.TrimSpace(f.Get("config")))
	if len(config) > 0 && !config.IsValid() {
		return nil, domain.InvalidField("config", "This is not valid JSON%s.", syntaxErrorLocation(config))
	}
	return config, nil
}

// syntaxErrorLocation returns a suffix for an error message that quotes the line of a JSON syntax error, or "" if the
// position is unknown.
func syntaxErrorLocation(text []byte) string {
	var fault *json.SyntaxError
	if !errors.As(json.Unmarshal(text, new(any)), &fault) {
		return ""
	}
	before := bytes.TrimSpace(text[:min(int(fault.Offset), len(text))])
	from := bytes.LastIndexByte(before, '\n') + 1
	line, _, _ := bytes.Cut(text[from:], []byte{'\n'})
	const most = 60
	line = bytes.TrimSpace(line)
	return fmt.Sprintf(": see line %d, “%s”", 1+bytes.Count(before, []byte{'\n'}), bytes.ToValidUTF8(line[:min(len(line), most)], nil))
}

// formDigest parses the version digest in the named form field.
func formDigest(f *edge.Form, name string) (d domain.Digest, err error) {
	if d.UnmarshalText([]byte(f.Get(name))) != nil {
		err = domain.InvalidField(name, "Choose a version.")
	}
	return d, err
}

// ActivateForm makes a version the active one. On failure, it shows the form again.
func (g *Handlers) ActivateForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	if err := g.activate(c, name, f); err != nil {
		return g.RedisplayForm(c, inField("config", err),
			func(status int, fs *web.FormErrors) error { return g.showPlugin(c, status, f, fs) })
	}
	return web.RedirectWithFlash(c, "/plugins/"+name+web.InSpace(c.Slug()), "activated")
}

func (g *Handlers) activate(c *edge.Call, name string, f *edge.Form) error {
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.activate", err)
	}
	cmd := domain.SetRule{Name: name}
	if err := fillRule(f, &cmd); err != nil {
		return err
	}
	r := web.FindRule(&set, name)
	preserveOtherSettings(r, &cmd)
	if err := confirmRemovedLists(r, &cmd, f); err != nil {
		return err
	}
	if err := formLimits(f, &cmd.Limits); err != nil {
		return err
	}
	return g.sendChange(c, cmd)
}

// sendChange applies a rule change from a form, and explains a conflict with a concurrent change.
func (g *Handlers) sendChange(c *edge.Call, cmd domain.SetRule) error {
	_, err := g.change(c, cmd)
	if domain.KindOf(err) != domain.Precondition {
		return err
	}
	set, e := c.Rules().RuleSet(c.Context())
	if e != nil {
		return domain.Wrap("gateway.sendChange", e)
	}
	return staleRule(err, &set)
}

// fillRule fills cmd from the rule form.
func fillRule(f *edge.Form, cmd *domain.SetRule) (err error) {
	var in ruleInput
	if in.Active, in.Config, err = formVersionConfig(f, "active"); err != nil {
		return err
	}
	if err := in.check(); err != nil {
		return err
	}
	if err := in.OnFailure.UnmarshalText([]byte(f.Get("onFailure"))); err != nil {
		return domain.InvalidField("onFailure", "Choose what happens when the rule fails.")
	}
	for _, s := range f.Values["scope"] {
		var k domain.ItemKind
		if !slices.Contains(ruleKinds, s) || k.UnmarshalText([]byte(s)) != nil {
			return domain.InvalidField("scope", "The kind must be post or comment.")
		}
		in.Scope = append(in.Scope, k)
	}
	if len(in.Scope) == 0 {
		return domain.InvalidField("scope", "Choose at least one content type.")
	}
	if len(in.Scope) == len(ruleKinds) {
		in.Scope = nil // every kind
	}
	cmd.Active = in.Active
	cmd.Config = in.Config
	cmd.OnFailure = in.OnFailure
	cmd.Scope = in.Scope
	cmd.Older = f.Get("older") != ""
	cmd.IfMatch, err = edge.FormVersion(f)
	return err
}

// preserveOtherSettings copies the settings that the form does not cover from the current rule to cmd.
func preserveOtherSettings(r *domain.Rule, cmd *domain.SetRule) {
	if r == nil {
		return
	}
	cmd.Limits = r.Limits
	cmd.Signed = r.Signed
	cmd.Shadow, cmd.Canary = remainingCandidate(r.Shadow, r, cmd), remainingCandidate(r.Canary, r, cmd)
}

// remainingCandidate returns c if it remains a candidate after cmd, or nil if cmd activates it. A candidate that tests
// a different config of the already active version remains.
func remainingCandidate(c *domain.Candidate, r *domain.Rule, cmd *domain.SetRule) *domain.Candidate {
	if c != nil && c.Digest == cmd.Active && (r.Active != cmd.Active || indentConfig(c.Config) == indentConfig(cmd.Config)) {
		return nil
	}
	return c
}

// confirmRemovedLists refuses a config that drops lists of the current config, unless the form confirms their removal.
func confirmRemovedLists(r *domain.Rule, cmd *domain.SetRule, f *edge.Form) error {
	return confirmCandidateRemovedLists(r, &domain.Candidate{Digest: cmd.Active, Config: cmd.Config}, f)
}

// confirmCandidateRemovedLists is like confirmRemovedLists for a candidate. It checks only candidates of the active
// version, because other versions may have a different config schema.
func confirmCandidateRemovedLists(r *domain.Rule, next *domain.Candidate, f *edge.Form) error {
	if r == nil || next == nil || next == r.Canary || r.Active != next.Digest || f.Get("drop") != "" {
		return nil
	}
	if lost := ruleconfig.Lost(r.Config, next.Config); len(lost) > 0 {
		return domain.InvalidField("drop", "Not saved: this config removes %s. To confirm, select the checkbox below the config.", strings.Join(lost, ", "))
	}
	return nil
}
