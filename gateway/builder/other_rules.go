package builder

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// otherRule is a rule that runs in the space, and that only operators can change. Moderators see its name and state,
// but not its settings.
type otherRule struct {
	Title     string
	Inherited bool // from the server
	OffHere   bool // the server's rule is turned off for the space
}

// otherRules lists each active rule once, except for the space's own builder rules.
func (g *Handlers) otherRules(c *edge.Call) (rules []otherRule, err error) {
	const op = "builder.otherRules"
	own, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	for _, r := range own.Rules {
		if !r.Active.IsZero() && r.Name != domain.ConditionsRule {
			rules = append(rules, otherRule{Title: web.RuleTitle(r.Name)})
		}
	}
	if c.Space != nil {
		server, err := g.Services.Plugins.RuleSet(c.Context())
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		for _, r := range server.Rules {
			title := web.RuleTitle(r.Name)
			if !r.Active.IsZero() && domain.RunsInSpaces(r.Name) && !slices.Contains(rules, otherRule{Title: title}) {
				rules = append(rules, otherRule{title, true, slices.Contains(c.Space.Without, r.Name)})
			}
		}
	}
	slices.SortStableFunc(rules, func(a, b otherRule) int { return cmp.Compare(a.Title, b.Title) })
	return rules, nil
}
