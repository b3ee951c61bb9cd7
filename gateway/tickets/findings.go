package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// A finding is a named rule that matched the content of a ticket.
type finding struct {
	domain.RuleMatch
	Decision domain.ID
	Query    string // that selects the space of the rule
	Testable bool   // the rule lost an appeal, and the viewer may add the content to its tests
}

// Phrases returns the phrases of a matched condition, which the template translates.
func (finding) Phrases(condition string) []string { return conditions.Phrases(condition) }

// findings returns the named rules that matched in the latest automatic decision that has any, from the ticket's
// revision on.
func findings(t *domain.Ticket, decisions []domain.Decision, viewer domain.Principal) (all []finding) {
	for _, d := range slices.Backward(decisions) {
		if len(all) > 0 || d.Rev < t.Rev {
			break
		}
		for _, o := range d.Rules {
			space := domain.FirstSpace
			if o.Rule == domain.SpaceRuleName(d.Space, domain.ConditionsRule) {
				space = d.Space
			}
			editable := o.Rule == domain.SpaceRuleName(space, domain.ConditionsRule) && viewer.Moderates(space)
			for i := 0; i < len(o.Matches) && !o.Exempt && o.Rule != domain.ImageRule; i++ {
				all = append(all, finding{o.Matches[i], d.ID, web.InSpace(space),
					upheld(t) && editable && i == 0 && d.Rev == t.Rev && o.Effect() == domain.ActionReject})
			}
		}
	}
	return all
}

// OffersTest reports whether a finding offers to add the content to its rule's tests.
func (v *reviewView) OffersTest() bool {
	return slices.ContainsFunc(v.Findings, func(f finding) bool { return f.Testable })
}

func upheld(t *domain.Ticket) bool {
	return t.Kind == domain.TicketAppeal && t.Outcome == domain.OutcomeApprove
}

// offersTest reports whether a ticket's page offers to add its content to a rule's tests. The moderator then stays on
// that page instead of moving on to the next ticket.
func (g *Handlers) offersTest(c *edge.Call, t *domain.Ticket) bool {
	if !upheld(t) {
		return false
	}
	decisions, _ := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject) // the offer is optional
	return (&reviewView{Findings: findings(t, decisions, c.Caller.Principal())}).OffersTest()
}
