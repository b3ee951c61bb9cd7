package rules

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// HasConditions reports whether the plugin is the built-in one whose config is edited in the rule builder.
func (p *pluginCard) HasConditions() bool {
	v := p.First()
	return p.Name == domain.ConditionsRule && v != nil && v.Builtin
}

// ConditionsPage redirects to the rule builder.
func (g *Handlers) ConditionsPage(c *edge.Call) error {
	if name, _ := c.PathName(); name != domain.ConditionsRule {
		return edge.NotFound()
	}
	return c.SeeOther("/moderation/rules")
}
