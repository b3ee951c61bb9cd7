package spaces

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// trial returns the report of the space's current or last trial.
func (g *Handlers) trial(c *edge.Call) (api.TrialReport, error) {
	var results domain.TrialResults
	scopes, err := c.KeyScopes()
	if err == nil && c.Space.TrialID() != 0 {
		results, err = g.Services.Trials.TrialResults(c.Context(), c.Space, c.At)
	}
	if err != nil {
		return api.TrialReport{}, domain.Wrap("spaces.trial", err)
	}
	if scopes != 0 && !scopes.Has(domain.ScopeModerate) { // the judge scope cannot read stored content
		results.Examples = nil
	}
	r := trialReport(&results)
	r.Active, r.StartedAt, r.EndedAt = c.Space.Trial, c.Space.TrialStartedAt.UTC(), c.Space.TrialEndedAt.UTC()
	return r, nil
}

// GetTrial responds with the report of the space's current or last trial.
func (g *Handlers) GetTrial(c *edge.Call) error {
	r, err := g.trial(c)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &r)
}

type trialView struct {
	api.TrialReport
	Caught, Stopped trialDifference
	Examples        []trialExampleList
	Available       bool // the cluster has trials
}

// A trialDifference is an estimate without its sign, so that the page can say "more" or "fewer".
type trialDifference struct {
	api.TrialEstimate
	Fewer bool
	Exact bool // every disagreement is reviewed
}

func differenceOf(r *api.TrialReport, e *api.TrialEstimate) (d trialDifference) {
	if e == nil {
		return d
	}
	if d.TrialEstimate, d.Fewer = *e, e.Value < 0; d.Fewer {
		d.Value, d.Low, d.High = -e.Value, -e.High, -e.Low
	}
	rules, incumbent := r.Groups[0], r.Groups[1]
	d.Exact = rules.Reviewed+incumbent.Reviewed == r.Disagreements
	return d
}

// A trialExampleList has a group's violations, or its good items.
type trialExampleList struct {
	StoppedBy string
	Violation bool
	Items     []api.TrialExample
}

func exampleLists(groups []api.TrialGroup) (lists []trialExampleList) {
	for _, violation := range []bool{true, false} {
		for _, group := range groups {
			list := trialExampleList{StoppedBy: group.StoppedBy, Violation: violation}
			for _, e := range group.Examples {
				if e.Violation == violation {
					list.Items = append(list.Items, e)
				}
			}
			if len(list.Items) > 0 {
				lists = append(lists, list)
			}
		}
	}
	return lists
}

// TrialPage shows the report, and the switch that starts or ends a trial.
func (g *Handlers) TrialPage(c *edge.Call) error { return g.showTrial(c, http.StatusOK, nil) }

func (g *Handlers) showTrial(c *edge.Call, status int, f *web.Faults) error {
	r, err := g.trial(c)
	if err != nil {
		return err
	}
	v := trialView{TrialReport: r, Caught: differenceOf(&r, r.MoreViolationsCaught),
		Stopped: differenceOf(&r, r.MoreGoodItemsStopped), Examples: exampleLists(r.Groups),
		Available: g.Knows(domain.Format7)}
	return g.Render(c, status, "trial.html", web.View{Title: "Trial", Faults: f, Assets: []string{"trial.css"}, Data: &v})
}

// TrialForm starts or ends a trial.
func (g *Handlers) TrialForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	if state := f.Get("trial"); state != "on" && state != "off" {
		err = domain.InvalidField("trial", "Choose whether to start or to end the trial.")
	} else {
		_, err = g.change(c, domain.SpaceChange{Trial: new(state == "on")})
	}
	if err != nil {
		return g.ShowAgain(c, err, func(status int, fs *web.Faults) error { return g.showTrial(c, status, fs) })
	}
	return web.SeeNotice(c, web.LinkToSpace(c.Slug())+"/trial", "noted")
}
