package spaces

import (
	"cmp"
	"net/http"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// selectTrial returns the space as it was after the trial in ?id=, or else as it is.
func selectTrial(c *edge.Call) (*domain.Space, error) {
	text, err := c.Query("id")
	if text == "" {
		return c.Space, err
	}
	switch id, err := strconv.ParseInt(text, 10, 64); {
	case err != nil || id <= 0:
		return nil, domain.InvalidField("id", "The ID of a trial must be a positive whole number.")
	case id > c.Space.TrialID():
		return nil, errNoTrial
	case id < c.Space.TrialID():
		return &domain.Space{Slug: c.Space.Slug, TrialStartedAt: time.UnixMilli(id)}, nil
	}
	return c.Space, nil
}

var errNoTrial = domain.Errorf(domain.NotFound, "Trial not found.")

// trial returns the report of the selected trial.
func (g *Handlers) trial(c *edge.Call) (api.TrialReport, error) {
	var results domain.TrialResults
	scopes, keyErr := c.KeyScopes()
	space, err := selectTrial(c)
	if err = cmp.Or(keyErr, err); err == nil && space.TrialID() != 0 {
		results, err = g.Services.Moderation.TrialResults(c.Context(), space, c.At)
	}
	if err == nil && space != c.Space && results.Counts == (domain.TrialCounts{}) {
		err = errNoTrial
	}
	if err != nil {
		return api.TrialReport{}, domain.Wrap("spaces.trial", err)
	}
	if scopes != 0 && !scopes.Has(domain.ScopeModerate) { // the judge scope cannot read stored content
		results.Examples = nil
	}
	r := trialReport(&results)
	r.ID = space.TrialID()
	r.Active = space.Trial
	r.StartedAt, r.EndedAt = space.TrialStartedAt.UTC(), space.TrialEndedAt.UTC()
	return r, nil
}

// GetTrial responds with the report of the space's current or last trial, or of the one in ?id=.
func (g *Handlers) GetTrial(c *edge.Call) error {
	r, err := g.trial(c)
	return c.Respond(&r, err)
}

type trialView struct {
	api.TrialReport
	Caught, Stopped trialDifference
	Examples        []trialExampleList
	IsEarlier       bool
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
	d.TrialEstimate = *e
	d.Fewer = e.Value < 0
	if d.Fewer {
		d.Value, d.Low, d.High = -e.Value, -e.High, -e.Low
	}
	rules := r.Groups[0]
	incumbent := r.Groups[1]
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

func (g *Handlers) showTrial(c *edge.Call, status int, f *web.FormErrors) error {
	r, err := g.trial(c)
	if err != nil {
		return err
	}
	v := trialView{
		TrialReport: r,
		Caught:      differenceOf(&r, r.MoreViolationsCaught),
		Stopped:     differenceOf(&r, r.MoreGoodItemsStopped),
		Examples:    exampleLists(r.Groups),
		IsEarlier:   r.ID != c.Space.TrialID(),
	}
	return g.Render(c, status, "trial.html", web.View{
		Title:  "Trial",
		Errors: f,
		Assets: []string{"trial.css"},
		Data:   &v,
	})
}

// TrialForm starts or ends a trial.
func (g *Handlers) TrialForm(c *edge.Call, f *edge.Form) (err error) {
	if state := f.Get("trial"); state != "on" && state != "off" {
		err = domain.InvalidField("trial", "Choose whether to start or to end the trial.")
	} else {
		_, err = g.change(c, domain.SpaceChange{Trial: new(state == "on")})
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error { return g.showTrial(c, status, fs) })
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(c.Slug())+"/trial", "noted")
}
