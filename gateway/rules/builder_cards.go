package rules

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/builder"
	"ticketing/gateway/edge"
)

// builderCard is a rule from the rule builder, in the list of all rules.
type builderCard struct {
	*builder.RuleView
	Paused    bool // the plugin that runs it is off
	Inherited bool // the list is a space's, and the rule is the server's
	OffHere   bool // the space does not inherit the server's builder rules
}

// builderCards returns a card for each builder rule in the config of the conditions plugin, which may be nil.
func builderCards(c *edge.Call, space string, r *domain.Rule) (cards []builderCard) {
	if r == nil {
		return nil
	}
	for _, view := range builder.Views(c, space, r.Config) {
		cards = append(cards, builderCard{RuleView: view, Paused: r.Active.IsZero()})
	}
	return cards
}

// splitBuilderCards replaces the card of the conditions plugin by the cards of its rules. The plugin keeps its card
// while that has a state of its own to show or to change.
func splitBuilderCards(c *edge.Call, cards []ruleCard) ([]ruleCard, []builderCard) {
	i := slices.IndexFunc(cards, func(card ruleCard) bool { return card.HasConditions() })
	if i < 0 {
		return cards, nil
	}
	card := &cards[i]
	r := cards[i].Rule
	built := builderCards(c, c.Slug(), r)
	paused := r != nil && ((!card.Judges() && len(built) > 0) || !r.SuspendedUntil.IsZero())
	if paused || card.Inherited || card.OffHere || card.HasCandidate() {
		return cards, built
	}
	return slices.Delete(cards, i, i+1), built
}
