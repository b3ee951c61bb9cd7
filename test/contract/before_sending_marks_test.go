package contract

import "testing"

func TestMarkingRulesInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	s.operator().must(t, 201, "POST", "/api/categories", map[string]string{"name": "Market"})
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)

	b.visit("/moderation/rules/edit?template=price")
	b.inspectDressed("mark-in-builder")
	b.click(`#conditions input[value="market"]`)
	b.follow("Save and turn on")
	b.shows("#rules", "Shown before sending")
	b.inspectDressed("mark-in-list")

	b.visit("/plugins/personal-info")
	b.follow("Turn on and show this before sending")
	b.shows("#before-sending", "Stop showing this before sending")
	b.inspectDressed("mark-on-plugin")

	b.visit("/plugins")
	b.shows("#rule-personal-info", "Shown before sending")
	b.inspectDressed("mark-on-cards")
}
