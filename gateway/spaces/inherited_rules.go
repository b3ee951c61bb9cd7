package spaces

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// InheritedRuleForm turns one server-wide rule on or off in the request's space, and keeps the other settings.
func (g *Handlers) InheritedRuleForm(c *edge.Call, f *edge.Form) error {
	name := f.Get("inherited")
	state := f.Get("state")
	if !c.Caller.Principal().Operates(domain.FirstSpace) {
		return domain.Errorf(domain.Forbidden, "Only the server’s operators can turn a server-wide rule on or off.")
	}
	if c.Space == nil || (state != "on" && state != "off") {
		return domain.Errorf(domain.Invalid, "Choose a space, and the state on or off.")
	}
	without := slices.DeleteFunc(slices.Clone(c.Space.Without), func(rule string) bool { return rule == name })
	if state == "off" {
		without = append(without, name)
	}
	if c.Answer() == edge.Declined {
		return c.SeeOther(web.LinkToSpace(c.Slug()) + "/rules")
	}

	err := g.BacktestBeforeSaving(c, web.RuleChange{
		Space:  c.Slug(),
		Name:   web.RuleTitle(name),
		Action: web.Activate,
		Draft:  func() (domain.DryRun, error) { return domain.DryRun{Without: edge.OrEmpty(without)}, nil },
	})
	if err != nil {
		return g.RedisplayForm(c, err, func(int, *web.FormErrors) error { return err })
	}
	if _, err := g.change(c, domain.SpaceChange{Without: new(edge.OrEmpty(without))}); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(c.Slug())+"/rules", "rule-"+state)
}
