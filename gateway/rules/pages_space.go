package rules

import (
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
