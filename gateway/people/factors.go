package people

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ResetFactorsForm removes a user's second factors.
func (g *Handlers) ResetFactorsForm(c *edge.Call) error {
	return g.handlePersonForm(c, "factors-reset", func(_ *edge.Form, _ domain.Meta, id domain.ID) error {
		return g.account.ResetFactorsOf(c, id)
	})
}
