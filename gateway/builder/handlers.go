// Package builder serves the rule builder, in which moderators write the rules of the conditions plugin as sentences,
// and the preview of what those rules would have matched.
//
// The editor keeps no state on the server. Every request carries the whole draft as form fields (draft.go and
// package conditionform), so the editor works without JavaScript and on any node. With JavaScript, htmx replaces only
// the conditions and the preview.
package builder

import (
	"cmp"
	"slices"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// Handlers serve the rule builder's pages and the preview API.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// Path is the path of the list of rules.
const Path = "/moderation/rules"

// A ruleSet is the stored config of the request's space.
type ruleSet struct{ *web.BuilderRules }

func (g *Handlers) load(c *edge.Call) (*ruleSet, error) {
	set, err := g.BuilderRules(c.Context(), c.Slug())
	return &ruleSet{set}, err
}

// index returns the position of the rule with a name, or -1.
func (s *ruleSet) index(name string) int {
	return slices.IndexFunc(s.Rules, func(r conditions.Rule) bool { return r.Name == name })
}

// find returns the rule with a name, or nil.
func (s *ruleSet) find(name string) *conditions.Rule {
	if i := s.index(name); i >= 0 {
		return &s.Rules[i]
	}
	return nil
}

// update is [web.Web.UpdateBuilderRules] in the request's space, with a backtest if the form asks for one.
func (g *Handlers) update(c *edge.Call, change func(*ruleSet) error) error {
	name := web.RuleTitle(conditions.Plugin)
	if c.Sent != nil {
		name = cmp.Or(c.Sent.Get("name"), name)
	}

	return g.UpdateBuilderRules(c, c.Slug(), func(set *web.BuilderRules) error {
		if err := change(&ruleSet{set}); err != nil {
			return err
		}
		return g.BacktestBeforeSaving(c, g.BuilderChange(c, c.Slug(), name, set))
	})
}

func (g *Handlers) render(c *edge.Call, status int, name string, v web.View) error {
	v.Tab = "plugins"
	v.Assets = append(v.Assets, "builder.css", "builder.js")
	return g.Render(c, status, name, v)
}

// auditRule lets the audit log say what was done to which of the plugin's rules.
func auditRule(c *edge.Call, change, name string) {
	c.AuditDetail("change", change)
	c.AuditDetail("name", name)
}
