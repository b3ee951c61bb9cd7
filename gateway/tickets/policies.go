package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// bulkDecision is one decision about many tickets.
type bulkDecision struct {
	Outcome, Note string
	Policy        string // an ID, which is resolved in the space of each ticket
}

// citeDecision adds the policy with an ID to a rejection, or the one that its note starts with.
func citeDecision(c *edge.Call, space, id string, cmd *domain.DecideTicket) (err error) {
	if cmd.Outcome == domain.OutcomeReject {
		cmd.Policy, err = c.Cite(space, id, &cmd.Note)
	} else if id != "" {
		err = domain.InvalidField("policy", "Only a rejection can cite a policy.")
	}
	return err
}

// citeNoticeGround takes the ground of a removal after a legal notice from the page's form, which must have one. The
// API needs none.
func citeNoticeGround(c *edge.Call, t *domain.Ticket, cmd *domain.DecideTicket) error {
	if !c.Route.Page || t.Notices == 0 || cmd.Outcome != domain.OutcomeReject || !t.HandledBy(cmd.By) {
		return nil
	}

	grounds, err := web.FormGrounds(c, c.Sent, "note", t)
	cmd.Note = grounds.Reason
	cmd.Policy = grounds.Policy
	return err
}

// leaveOutMixedNotices excludes the tickets with legal notices from a bulk decision, unless one ground fits the whole
// selection. Clearing the queue must not answer a notice that nobody has read.
func leaveOutMixedNotices(selected []selectedTicket, outcome string) {
	why := "This ticket has a legal notice. Open it to name the ground of the removal."
	if outcome == domain.OutcomeApprove {
		why = "This ticket has a legal notice. Open it to read the notice."
	}

	included := slices.DeleteFunc(slices.Clone(selected), func(t selectedTicket) bool { return t.Why != "" })
	mixed := slices.ContainsFunc(included, func(t selectedTicket) bool {
		return t.NoticeCategory != included[0].NoticeCategory || t.Space != included[0].Space
	})

	for i := range selected {
		if t := &selected[i]; mixed && t.Why == "" && t.Notices > 0 {
			t.Why = why
		}
	}
}

// sharedPolicies returns the policies of the tickets' space, or the server's if the tickets are in several spaces.
func (g *Handlers) sharedPolicies(tickets []selectedTicket) *domain.PolicySet {
	space := domain.FirstSpace
	for i := range tickets {
		if i > 0 && tickets[i].Space != space {
			return g.Policies(domain.FirstSpace)
		}
		space = tickets[i].Space
	}
	return g.Policies(space)
}
