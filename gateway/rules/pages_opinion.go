package rules

import (
	"net/http"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// OpinionForm saves a form of the second opinion's card.
func (g *Handlers) OpinionForm(c *edge.Call, f *edge.Form) error {
	if err := g.models.SaveOpinion(c, f); err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showPlugins(c, status, &rulesPage{OpinionRefused: true}, faults)
		})
	}
	return nil
}

// OpinionTrialForm shows the Rules page after one step of the second opinion's trial.
func (g *Handlers) OpinionTrialForm(c *edge.Call, f *edge.Form) error {
	opinion, err := g.models.StepOpinionTrial(c, f)
	if err != nil {
		return err
	}
	return g.showPlugins(c, http.StatusOK, &rulesPage{Opinion: opinion}, nil)
}
