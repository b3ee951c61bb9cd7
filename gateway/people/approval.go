package people

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ApproveForm approves a sign-up that is pending or was rejected.
func (g *Handlers) ApproveForm(c *edge.Call) error {
	return g.handlePersonForm(c, "signup-approved", func(_ *edge.Form, m domain.Meta, id domain.ID) error {
		return domain.Wrap("gateway.approveSignUp", g.approveSignUp(c, m, id))
	})
}

func (g *Handlers) approveSignUp(c *edge.Call, m domain.Meta, user domain.ID) error {
	u, err := g.Services.Users.User(c.Context(), user)
	if err != nil || u.SignUpReview.State == "" {
		return err
	}

	t, err := g.Services.Tickets.Ticket(c.Context(), u.SignUpReview.Ticket)
	if err != nil || t.Approval() == "" { // the account follows its ticket in the background
		return err
	}

	done, err := g.Services.Tickets.DecideTicket(c.Context(), domain.DecideTicket{
		Meta:    m,
		By:      c.Caller.Principal(),
		ID:      t.ID,
		Outcome: domain.OutcomeApprove,
		IfMatch: t.Moved,
	})
	if err != nil {
		return err
	}

	c.SetPosition(done.Position)
	return nil
}

// currentApproval reads the state of an unapproved sign-up from its ticket, which is ahead of the account right after a
// decision.
func (g *Handlers) currentApproval(c *edge.Call, u *domain.User) domain.Approval {
	if u.SignUpReview.State == "" {
		return ""
	}

	t, err := g.Services.Tickets.Ticket(c.Context(), u.SignUpReview.Ticket)
	if err != nil {
		return u.SignUpReview.State
	}
	return t.Approval()
}
