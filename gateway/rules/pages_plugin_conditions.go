package rules

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/ruleconfig"
)

// HasConditions reports whether the plugin is the built-in rule whose config is written in a form.
func (p *pluginCard) HasConditions() bool {
	v := p.First()
	return p.Name == "conditions" && v != nil && v.Builtin
}

// conditionsPage shows the conditions, and a form for one of them or a new one.
type conditionsPage struct {
	pluginTop
	All    []ruleconfig.Condition
	At     int                  // the place of the one in the form; -1: it is new
	Before ruleconfig.Condition // what that is now
	Form   url.Values
	Read   uint64 // the rule's version that the form is about
}

// conditionsPage reads the conditions, and which one the address names.
func (g *Handlers) conditionsPage(c *edge.Call) (*conditionsPage, error) {
	top, err := g.pluginTop(c, "conditions")
	if err != nil {
		return nil, err
	}
	if !top.HasConditions() {
		return nil, edge.NotFound()
	}
	p := &conditionsPage{pluginTop: top, At: -1}
	if p.Rule != nil {
		p.Read = p.Rule.Changed
		if p.All, err = ruleconfig.Conditions(p.Rule.Config); err != nil {
			return nil, domain.Errorf(domain.Conflict, "This config cannot be edited with the form. Edit it as JSON instead.")
		}
	}
	asked, err := c.Query("edit")
	if at, fault := strconv.Atoi(asked); fault == nil && at >= 0 && at < len(p.All) {
		p.At, p.Before = at, p.All[at]
	}
	p.Form = conditionForm(&p.Before)
	return p, err
}

// ConditionsPage shows the conditions.
func (g *Handlers) ConditionsPage(c *edge.Call) error {
	p, err := g.conditionsPage(c)
	if err != nil {
		return err
	}
	return g.showConditions(c, http.StatusOK, p, nil)
}

func (g *Handlers) showConditions(c *edge.Call, status int, p *conditionsPage, f *web.Faults) error {
	return g.Render(c, status, "plugin_conditions.html",
		web.View{Title: "Conditions", Tab: "plugins", Wide: true, Faults: f, Data: p})
}

// ConditionsForm adds, changes or removes a condition, and makes the rule active if it is not.
func (g *Handlers) ConditionsForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	p, err := g.conditionsPage(c)
	if err != nil {
		return err
	}
	cmd, err := p.change(f)
	if err == nil {
		err = g.sendChange(c, cmd)
	}
	if err == nil {
		return web.SeeNotice(c, p.Here, "activated")
	}
	if p.Form = f.Values; cmd.IfMatch != p.Read { // another condition may have its place by now
		p.At, p.Before = -1, ruleconfig.Condition{}
	}
	return g.ShowAgain(c, err, func(status int, fs *web.Faults) error { return g.showConditions(c, status, p, fs) })
}

// change is what a form asks of the rule.
func (p *conditionsPage) change(f *edge.Form) (cmd domain.SetRule, err error) {
	if p.Rule != nil {
		cmd = unchanged(p.Rule)
	}
	cmd.Name, cmd.Active = p.Name, p.First().Digest
	if cmd.IfMatch, err = edge.FormVersion(f); err != nil {
		return cmd, err
	}
	var next []ruleconfig.Condition
	if f.Get("discard") == "" {
		one, err := formCondition(f, &p.Before)
		if err != nil {
			return cmd, err
		}
		next = append(next, one)
	}
	all := slices.Concat(p.All, next)
	if p.At >= 0 {
		all = slices.Concat(p.All[:p.At], next, p.All[p.At+1:])
	}
	cmd.Config, err = ruleconfig.PutConditions(cmd.Config, all)
	return cmd, err
}
