package tickets

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// applicantView is what a moderator learns about an account that waits for approval.
type applicantView struct {
	Email              string // only its domain, except for operators
	Verified, Unsolved bool
}

func (g *Handlers) applicant(c *edge.Call, t *domain.Ticket) *applicantView {
	if t.Item != domain.KindSignUp {
		return nil
	}
	u, _ := g.Services.Query.User(c.Context(), t.Author) // the ticket can be decided without it
	v := &applicantView{Verified: u.Verified, Unsolved: u.Challenge == domain.No}
	if _, host, _ := strings.Cut(domain.Mailbox(u.Email), "@"); host != "" {
		v.Email = "…@" + host
		if c.IsOperator() {
			v.Email = u.Email
		}
	}
	return v
}
