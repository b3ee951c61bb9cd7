package rules

import (
	"bytes"
	"cmp"
	"net/http"
	"slices"

	"github.com/go-json-experiment/json/jsontext"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// spacePage shows which rules judge in a space.
type spacePage struct {
	Own     []spaceRule
	Server  []string               // the names of the server's that judge here
	Offered []domain.PluginVersion // one of each plugin that the space does not use
	Trial   string
	Proven  bool
	Here    string
}

// spaceRule is one of a space's own.
type spaceRule struct {
	domain.Rule
	Text                   string // its config, or what somebody wants that to be
	Versions               []domain.PluginVersion
	Lists                  bool
	Judged, Caught, Failed uint64
	Tried                  *playground
}

// SpacePage shows the rules of a space; with a text, what its own make of that.
func (g *Handlers) SpacePage(c *edge.Call) error {
	return g.showSpace(c, http.StatusOK, &edge.Form{}, nil)
}

func (g *Handlers) showSpace(c *edge.Call, status int, sent *edge.Form, f *web.Faults) error {
	own, ownErr := c.Rules().RuleSet(c.Context())
	server, serverErr := g.Services.Plugins.RuleSet(c.Context())
	versions, versionsErr := g.runnable(c)
	trial, err := c.Query("text")
	if err := cmp.Or(ownErr, serverErr, versionsErr, err); err != nil {
		return domain.Wrap("gateway.showSpace", err)
	}
	p := spacePage{Trial: trial, Offered: offered(versions, &server, &own), Proven: c.Proven(),
		Here: web.LinkToSpace(c.Slug()) + "/rules"}
	for _, r := range server.Rules {
		if !r.Active.IsZero() && !slices.Contains(c.Space.Without, r.Name) {
			p.Server = append(p.Server, r.Name)
		}
	}
	for i := range own.Rules {
		if own.Rules[i].Idle() {
			continue
		}
		r, err := g.spaceRule(c, &own.Rules[i], versions, trial)
		if err != nil {
			return err
		}
		if sent.Get("rule") == r.Name {
			r.Text = sent.Get("config")
		}
		p.Own = append(p.Own, r)
	}
	return g.Render(c, status, "space_rules.html", web.View{Title: "Rules", Tab: "plugins", Faults: f, Data: &p})
}

// runnable lists the versions that a rule may use.
func (g *Handlers) runnable(c *edge.Call) (all []domain.PluginVersion, err error) {
	versions, err := g.Services.Plugins.Plugins(c.Context())
	for _, v := range versions {
		if v.State.Runnable() {
			all = append(all, v)
		}
	}
	return all, err
}

// offered picks a version of each plugin that a space does not use: the one that the server judges by, or the newest.
func offered(versions []domain.PluginVersion, server, own *domain.RuleSet) (all []domain.PluginVersion) {
	for i, v := range versions {
		if r := web.FindRule(own, v.Name); r != nil && !r.Idle() || i+1 < len(versions) && versions[i+1].Name == v.Name {
			continue
		}
		if r := web.FindRule(server, v.Name); r != nil {
			v = *cmp.Or(findVersion(versions, r.Name, r.Active), &v)
		}
		all = append(all, v)
	}
	return all
}

func (g *Handlers) spaceRule(c *edge.Call, r *domain.Rule, versions []domain.PluginVersion,
	trial string) (spaceRule, error) {
	config := jsontext.Value(bytes.Clone(configOf(r.Config)))
	_ = config.Indent(jsontext.WithIndent("  ")) // what cannot be is shown as it is
	out := spaceRule{Rule: *r, Text: string(config)}
	for _, v := range versions {
		if v.Name == r.Name {
			out.Versions = append(out.Versions, v)
			out.Lists = out.Lists || slices.Contains(v.Manifest.Capabilities, "match")
		}
	}
	stats, err := c.Rules().Stats(c.Context(), r.Name)
	for _, s := range stats {
		out.Judged, out.Failed = out.Judged+s.Judged, out.Failed+s.Failed
		out.Caught += s.Actions[domain.ActionHold] + s.Actions[domain.ActionReject]
	}
	if err == nil && trial != "" {
		out.Tried = &playground{}
		out.Tried.Result, err = g.try(c, r.Name, &tryInput{Kind: domain.KindComment, Text: trial})
	}
	return out, domain.Wrap("gateway.spaceRule", err)
}

// SpaceForm adds a rule to a space, changes it, or takes it away.
func (g *Handlers) SpaceForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	cmd, err := g.spaceChange(c, f)
	if err == nil {
		_, err = g.change(c, cmd)
	}
	if err != nil {
		return g.ShowAgain(c, err, func(status int, fs *web.Faults) error { return g.showSpace(c, status, f, fs) })
	}
	return web.SeeNotice(c, web.LinkToSpace(c.Slug())+"/rules", "noted")
}

// spaceChange is what a form of that page asks for. A rule that comes back has the config that it had.
func (g *Handlers) spaceChange(c *edge.Call, f *edge.Form) (cmd domain.SetRule, err error) {
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return cmd, domain.Wrap("gateway.spaceChange", err)
	}
	cmd = unchanged(cmp.Or(web.FindRule(&set, f.Get("rule")), &domain.Rule{Name: f.Get("rule")}))
	if f.Get("do") == "retire" {
		cmd.Active = domain.Digest{}
		return cmd, nil
	}
	versions, err := g.runnable(c)
	if err != nil {
		return cmd, domain.Wrap("gateway.spaceChange", err)
	}
	v := (&pluginCard{Name: cmd.Name, Versions: versions}).Named(f.Get("digest"))
	if v == nil {
		return cmd, domain.Errorf(domain.Conflict, "This version is currently unavailable.")
	}
	if cmd.Active = v.Digest; f.Get("do") == "add" {
		preset, err := g.Services.Plugins.Preset(*v, domain.Preset{Config: cmd.Config})
		cmd.Config = preset.Config
		return cmd, err
	}
	cmd.Config = []byte(f.Get("config"))
	cmd.IfMatch, err = edge.FormVersion(f)
	return cmd, cmp.Or(err, cmd.OnFailure.UnmarshalText([]byte(f.Get("onFailure"))))
}
