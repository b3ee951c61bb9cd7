package builder

import (
	"slices"

	"ticketing/gateway/edge"
	"ticketing/internal/conditions"
)

// A template is a starting point for a rule.
type template struct {
	ID, Name, About string
	Action          conditions.Action
	all             []conditions.Node
}

func leaf(field, op string, value any) conditions.Node {
	return conditions.Node{Field: field, Op: op, Value: value}
}

var templates = []template{
	{"new-links", "Links from new accounts", "Hold anything with a link while the account is less than a day old.",
		conditions.Hold, []conditions.Node{
			leaf(conditions.FieldLinkCount, conditions.OpAtLeast, 1), leaf(conditions.FieldAge, conditions.OpLess, 24)}},
	{"gambling", "Gambling links", "Hold links to casino and betting sites from accounts in their first week.",
		conditions.Hold, []conditions.Node{
			leaf(conditions.FieldLinkDomain, conditions.OpContains, []string{"casino", "poker", "betting"}),
			leaf(conditions.FieldAge, conditions.OpLess, 7*24)}},
	{"reports", "Reported content", "Hold content once three people have reported it.",
		conditions.Hold, []conditions.Node{leaf(conditions.FieldReports, conditions.OpAtLeast, 3)}},
	{"first-post", "First contributions", "Publish what new members write, and queue it for a second look.",
		conditions.Review, []conditions.Node{leaf(conditions.FieldApproved, conditions.OpLess, 1)}},
	{"trusted", "Trusted members", "Exempt established members with a clean record from your other rules.",
		conditions.Allow, []conditions.Node{
			leaf(conditions.FieldApproved, conditions.OpAtLeast, 20), leaf(conditions.FieldRejected, conditions.OpEq, 0),
			leaf(conditions.FieldAge, conditions.OpAtLeast, 30*24)}},
}

type templateView struct {
	template
	Link string
}

func templateViews(c *edge.Call) (all []templateView) {
	for _, t := range templates {
		all = append(all, templateView{t, editorLink(c.Slug(), "template", t.ID)})
	}
	return all
}

// draftFromTemplate returns a new draft. Without an ID, the draft has one empty condition.
func (g *Handlers) draftFromTemplate(c *edge.Call, id string) (*draft, error) {
	if id == "" {
		return draftOf(&conditions.Rule{When: leaf(conditions.FieldContent, conditions.OpContainsWord, nil)}), nil
	}
	i := slices.IndexFunc(templates, func(t template) bool { return t.ID == id })
	if i < 0 {
		return nil, edge.NotFound()
	}
	t := &templates[i]
	return draftOf(&conditions.Rule{Name: g.Speech(g.LanguageOf(c)).Say(t.Name), Action: t.Action,
		When: conditions.Node{All: t.all}}), nil
}
