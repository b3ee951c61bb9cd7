package rules

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/ruleconfig"
)

// pluginTop is what the pages of one plugin have in common: its name, what judges, and links to one another.
type pluginTop struct {
	pluginCard
	Tab    string // which of the pages this is
	Proven bool
	Here   string
	set    domain.RuleSet
	call   *edge.Call
}

// CanOpen reports whether the viewer may open one of the plugin's pages, such as "/history", in the request's space.
func (p *pluginTop) CanOpen(page string) bool {
	return (page == "" || p.hasTab(page[1:])) && p.call.MayOpen("/plugins/{name}"+page, p.space)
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
	out := pluginTop{pluginCard: cards[i], Tab: tab, Proven: c.Proven(), Here: "/plugins/" + name, set: set, call: c}
	if tab != "" {
		out.Here += "/" + tab
	}
	return out, nil
}

// Version finds a version of the plugin by its digest, nil if it has none such.
func (p *pluginCard) Version(d domain.Digest) *domain.PluginVersion {
	return findVersion(p.Versions, p.Name, d)
}

// Named finds the version that an address or a form names by the text of its digest; nil if it has none such.
func (p *pluginCard) Named(digest string) *domain.PluginVersion {
	var d domain.Digest
	if d.UnmarshalText([]byte(digest)) != nil {
		return nil
	}
	return p.Version(d)
}

// First is the version with which a form begins: the one that judges, or else the newest that may run; nil if none may.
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

// asked is the version that the address names, or else the one with which a form begins; nil if there is none.
func (p *pluginCard) asked(c *edge.Call) (*domain.PluginVersion, error) {
	digest, err := c.Query("version")
	if v := p.Named(digest); v != nil || err != nil {
		return v, err
	}
	return p.First(), nil
}

// preset is the config that a form begins with for a version, and which one that is if the version does not judge with it.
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
	if err != nil { // it needs one that only its operator can know
		return p.Config, ""
	}
	if string(chosen.Config) == "{}" {
		return "{}", v.Version + " has no default config. Many rules do nothing without one."
	}
	return readable(chosen.Config), "For " + v.Version + ": " + chosen.From + "."
}

// Judges reports whether a version judges, so that candidates may stand beside it.
func (p *pluginCard) Judges() bool { return p.Rule != nil && !p.Rule.Active.IsZero() }

// HasCandidate reports whether the rule has a shadow or a canary.
func (p *pluginCard) HasCandidate() bool {
	return p.Rule != nil && (p.Rule.Shadow != nil || p.Rule.Canary != nil)
}

// SetNumber is the number of the present rule set.
func (p *pluginTop) SetNumber() uint64 { return p.set.Generation }

// pluginView is what the page of one plugin shows.
type pluginView struct {
	pluginTop
	Settings  *settingsForm // nil if the plugin has no schema to generate a form from
	Advanced  bool          // the JSON form is expanded
	Resent    bool          // the JSON form was refused, and the page's errors are about it
	Chosen    string        // digest of the version in the form
	Config    string        // text in the form
	From      string        // which config that is, if the form begins with one
	Present   string        // the rule's config, if the form holds another one because somebody changed the rule meanwhile
	OnFailure string
	Scope     []string // kinds in the form
	Policies  []string
	Kinds     []string
	Limits    []ruleBound
	Older     bool   // an older version may judge
	Unkept    bool   // the form came with a file, which browsers forget
	Drops     string // what its config removes, as long as nobody has said that this is meant
	Seats     []ruleSeat
	Nodes     []nodeRules
	History   []api.VersionChange // newest first
	Stats     []api.RuleStats
}

// historyLength is how many steps the page of a plugin shows.
const historyLength = 30

// lives reads what became of a plugin's versions, what they answered, and which nodes have them.
func (g *Handlers) lives(c *edge.Call, out *pluginView) (err error) {
	const op = "gateway.lives"
	if out.History, err = g.versionSteps(c, out.Name, historyLength); err != nil && domain.KindOf(err) != domain.NotFound {
		return domain.Wrap(op, err)
	}
	if err := readSeats(c, out); err != nil || c.Space != nil { // nodes report only the server's rule set
		return err
	}
	out.Nodes, err = g.nodeRules(c, &out.pluginTop)
	return err
}

// readSeats reads the statistics of the versions in use.
func readSeats(c *edge.Call, out *pluginView) error {
	if out.Rule == nil {
		return nil
	}
	all, err := c.Rules().Stats(c.Context(), out.Name)
	if err != nil {
		return domain.Wrap("gateway.readSeats", err)
	}
	for i := range all {
		out.Stats = append(out.Stats, statsOf(&all[i], out.Versions))
	}
	out.Seats = seatsOf(out.Rule, out.Stats, c.At)
	return nil
}

// Has reports whether the form asks for a kind.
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
	if err := readSeats(c, out); err != nil {
		return nil, err
	}
	v, err := out.asked(c)
	if err != nil {
		return nil, err
	}
	out.Settings = g.settingsOf(c, &out.pluginCard)
	out.Advanced = out.Settings == nil || c.QueryArgs().Has("version")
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
func (g *Handlers) showPlugin(c *edge.Call, status int, sent *edge.Form, f *web.Faults) error {
	out, err := g.pluginView(c)
	if err != nil {
		return err
	}
	top := &out.pluginTop
	if sent != nil {
		out.Advanced = true
		out.Resent = true
		if status != http.StatusPreconditionFailed { // else they are shown as they are now
			resent(out.Limits, sent, f)
		}
		out.Chosen, out.Config, out.OnFailure, out.Scope = sent.Get("active"), sent.Get("config"), sent.Get("onFailure"), sent.Values["scope"]
		out.From, out.Older, out.Unkept = "", sent.Get("older") != "", sent.FileName != ""
		if out.Drops = f.Of("drop"); out.Drops != "" {
			out.Present = top.Config
		}
		if status == http.StatusPreconditionFailed && strings.TrimSpace(out.Config) != top.Config {
			out.Present = top.Config
		}
	}
	return g.renderPlugin(c, status, out, f)
}

func (g *Handlers) renderPlugin(c *edge.Call, status int, page *pluginView, f *web.Faults) error {
	page.Here = page.URL("")
	return g.Render(c, status, "plugin.html",
		web.View{Title: page.Title(), Assets: []string{"rules.css"}, Faults: f, Data: page})
}

// staleRule says in words what a change came too late for.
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

// formConfig reads a config from a form; nothing stands for none.
func formConfig(f *edge.Form) (jsontext.Value, error) {
	config := jsontext.Value(strings.TrimSpace(f.Get("config")))
	if len(config) > 0 && !config.IsValid() {
		return nil, domain.InvalidField("config", "This is not valid JSON%s.", whereBroken(config))
	}
	return config, nil
}

// whereBroken names the line of a text in which its JSON ends to make sense, as words to add to a sentence; nothing if nobody can tell.
func whereBroken(text []byte) string {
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

// formDigest reads a version from a form.
func formDigest(f *edge.Form, name string) (d domain.Digest, err error) {
	if d.UnmarshalText([]byte(f.Get(name))) != nil {
		err = domain.InvalidField(name, "Choose a version.")
	}
	return d, err
}

// ActivateForm lets a version judge from now on, and shows the form again if it may not.
func (g *Handlers) ActivateForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	if err := g.activate(c, name, f); err != nil {
		return g.ShowAgain(c, inField("config", err), func(status int, fs *web.Faults) error { return g.showPlugin(c, status, f, fs) })
	}
	return web.SeeNotice(c, "/plugins/"+name+web.InSpace(c.Slug()), "activated")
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
	keepRest(r, &cmd)
	if err := askLosses(r, &cmd, f); err != nil {
		return err
	}
	if err := formLimits(f, &cmd.Limits); err != nil {
		return err
	}
	return g.sendChange(c, cmd)
}

// sendChange changes a rule as a form asks for it.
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

// fillRule reads the form of a rule.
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
	cmd.Active, cmd.Config, cmd.OnFailure, cmd.Scope, cmd.Older = in.Active, in.Config, in.OnFailure, in.Scope, f.Get("older") != ""
	cmd.IfMatch, err = edge.FormVersion(f)
	return err
}

// keepRest leaves what the form does not name as it is.
func keepRest(r *domain.Rule, cmd *domain.SetRule) {
	if r == nil {
		return
	}
	cmd.Limits = r.Limits
	cmd.Signed = r.Signed
	cmd.Shadow, cmd.Canary = stays(r.Shadow, r, cmd), stays(r.Canary, r, cmd)
}

// stays returns a candidate that goes on beside what judges from now on. One that is what judges is none any more; another config of the version that
// judges anyway is no reason to end it.
func stays(c *domain.Candidate, r *domain.Rule, cmd *domain.SetRule) *domain.Candidate {
	if c != nil && c.Digest == cmd.Active && (r.Active != cmd.Active || readable(c.Config) == readable(cmd.Config)) {
		return nil
	}
	return c
}

// askLosses refuses a config without lists that the present one has, until whoever sends it says that they are meant to go.
func askLosses(r *domain.Rule, cmd *domain.SetRule, f *edge.Form) error {
	return askLoss(r, &domain.Candidate{Digest: cmd.Active, Config: cmd.Config}, f)
}

// askLoss does so for a version with a config; another version may have another idea of its config.
func askLoss(r *domain.Rule, next *domain.Candidate, f *edge.Form) error {
	if r == nil || next == nil || next == r.Canary || r.Active != next.Digest || f.Get("drop") != "" {
		return nil
	}
	if lost := ruleconfig.Lost(r.Config, next.Config); len(lost) > 0 {
		return domain.InvalidField("drop", "Not saved: this config removes %s. To confirm, select the checkbox below the config.", strings.Join(lost, ", "))
	}
	return nil
}
