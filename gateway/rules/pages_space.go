package rules

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/builder"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// addSpaceRules adds each rule with its effective state in a space.
func (g *Handlers) addSpaceRules(c *edge.Call, p *rulesPage, cards []ruleCard) error {
	server, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.addSpaceRules", err)
	}
	for i, card := range cards {
		r := web.FindRule(&server, card.Name)
		if r != nil && !r.Active.IsZero() && domain.RunsInSpaces(r.Name) {
			off := slices.Contains(c.Space.Without, r.Name)
			cards[i].Inherited = !off
			cards[i].OffHere = off
			cards[i].MaySwitch = c.Caller.Principal().Operates(domain.FirstSpace)
		}
	}
	p.Cards, p.Built = splitBuilderCards(c, cards)
	if c.MayOpen(builder.Path, "") { // the server's conditions are not for a space's staff
		for _, card := range builderCards(c, domain.FirstSpace, web.FindRule(&server, domain.ConditionsRule)) {
			card.Inherited = true
			card.OffHere = slices.Contains(c.Space.Without, domain.ConditionsRule)
			p.Built = append(p.Built, card)
		}
	}
	return nil
}

// SpaceForm adds a rule to a space, changes it, or takes it away. It serves the forms of release 916abab, and shows a
// refused one on the plugin's page.
func (g *Handlers) SpaceForm(c *edge.Call, f *edge.Form) error {
	cmd, err := g.spaceChange(c, f)
	if err == nil {
		_, err = g.change(c, cmd)
	}
	if err != nil && !domain.ValidPluginName(f.Get("rule")) {
		return err
	}
	if err != nil {
		c.SetUserValue("name", f.Get("rule"))
		f.Values["active"] = f.Values["digest"]
		f.Values["scope"] = ruleKinds
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showPlugin(c, status, f, fs)
		})
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(c.Slug())+"/rules", "noted")
}

// spaceChange builds the command for a form on a space's rules page. A rule that is enabled again keeps its previous
// config.
func (g *Handlers) spaceChange(c *edge.Call, f *edge.Form) (cmd domain.SetRule, err error) {
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return cmd, domain.Wrap("gateway.spaceChange", err)
	}
	cmd = baseCommand(cmp.Or(web.FindRule(&set, f.Get("rule")), &domain.Rule{Name: f.Get("rule")}))
	if f.Get("do") == "retire" {
		cmd.Active = domain.Digest{}
		cmd.Shadow = nil
		return cmd, nil
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return cmd, domain.Wrap("gateway.spaceChange", err)
	}
	v := (&pluginCard{Name: cmd.Name, Versions: versions}).Named(f.Get("digest"))
	if v == nil || !v.State.Runnable() {
		return cmd, domain.Errorf(domain.Conflict, "This version is currently unavailable.")
	}
	cmd.Active = v.Digest
	if f.Get("do") == "add" {
		preset, err := g.Services.Plugins.Preset(*v, domain.Preset{Config: cmd.Config})
		cmd.Config = preset.Config
		return cmd, err
	}
	cmd.Config = []byte(f.Get("config"))
	cmd.IfMatch, err = edge.FormVersion(f)
	return cmd, cmp.Or(err, cmd.OnFailure.UnmarshalText([]byte(f.Get("onFailure"))))
}
