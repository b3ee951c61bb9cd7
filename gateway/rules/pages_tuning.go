package rules

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/pages/schemaform"
	"ticketing/internal/rules/tuning"
)

const tuningPath = "/admin/tuning"

type tuningPage struct {
	Budget, Days string // as they were typed
	Periods      []string
	Shadows      []*pluginCard // the rules with thresholds that have a shadow
	Sampling     api.QualityRates
	OpenSamples  int

	*api.Tuning // nil before a run
	space       string
}

// TuningPage shows the form and, if the query has a budget, the result of a run.
func (g *Handlers) TuningPage(c *edge.Call) error {
	if !c.QueryArgs().Has("budget") {
		return g.showTuning(c, http.StatusOK, nil, nil)
	}
	t, err := g.tune(c)
	if err != nil {
		return g.refuseTuning(c, err)
	}
	return g.showTuning(c, http.StatusOK, &t, nil)
}

func (g *Handlers) refuseTuning(c *edge.Call, err error) error {
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showTuning(c, status, nil, f) })
}

func (g *Handlers) showTuning(c *edge.Call, status int, t *api.Tuning, f *web.FormErrors) error {
	const op, perPercent = "gateway.showTuning", domain.QualityFullRate / 100
	budget, _ := c.Query("budget") // tune has reported any fault
	days, _ := c.Query("days")
	rates, _ := g.Site().Quality.Rates(c.Slug())
	p := tuningPage{
		Budget:  budget,
		Days:    cmp.Or(days, strconv.Itoa(defaultTuningDays)),
		Tuning:  t,
		space:   c.Slug(),
		Periods: []string{"7", "14", "28", "56", "84"},
		Sampling: api.QualityRates{
			AllowedPercent:   float64(rates.Allowed) / perPercent,
			StoppedPercent:   float64(rates.Stopped) / perPercent,
			ModeratorPercent: float64(rates.Moderator) / perPercent,
		},
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap(op, err)
	}
	for i := range set.Rules {
		if r := &set.Rules[i]; tuning.Scores(r.Name) && r.Shadow != nil {
			p.Shadows = append(p.Shadows, p.Card(r.Name))
		}
	}
	if t != nil && t.Status == api.TuningTooFewSamples {
		counts, err := g.Services.Quality.CountQuality(c.Context(), c.Slug(), c.At, c.At)
		if err != nil {
			return domain.Wrap(op, err)
		}
		p.OpenSamples = counts.Open
	}
	return g.Render(c, status, "tuning.html", web.View{
		Title:  "Review budget",
		Errors: f,
		Data:   &p,
		Assets: []string{"tuning.css"},
	})
}

// TuningForm starts the shadows of the proposal that the page showed.
func (g *Handlers) TuningForm(c *edge.Call, f *edge.Form) (err error) {
	var changes []api.TuningChange
	if err = edge.DecodeJSON([]byte(f.Get("changes")), &changes); err == nil {
		err = g.startShadows(c, changes)
	}
	if err != nil {
		return g.refuseTuning(c, err)
	}
	return web.RedirectWithFlash(c, tuningPath+web.InSpace(c.Slug()), "shadowed")
}

// CancelTuningForm cancels the caller's run, and shows the empty form.
func (g *Handlers) CancelTuningForm(c *edge.Call, _ *edge.Form) error {
	g.Services.Tuner.CancelTuning(c.Caller.User, c.Slug())
	return c.SeeOther(tuningPath + web.InSpace(c.Slug()))
}

// Card returns what links to a rule's pages.
func (p *tuningPage) Card(rule string) *pluginCard {
	return &pluginCard{Name: rule, space: p.space}
}

// Amount formats items per day: with one decimal below 10, and otherwise as a whole number.
func (*tuningPage) Amount(f float64) string {
	if f < 9.95 {
		return strings.TrimSuffix(web.Decimal(f), ".0")
	}
	return strconv.Itoa(int(math.Round(f)))
}

// Estimate formats an estimate and its bounds.
func (p *tuningPage) Estimate(e api.TuningEstimate) struct{ Value, Low, High string } {
	return struct{ Value, Low, High string }{p.Amount(e.Value), p.Amount(e.Low), p.Amount(e.High)}
}

// Percent formats a sampling rate for a form.
func (*tuningPage) Percent(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }

// SuggestedStopped is the sampling rate for stopped content that goes with the suggested one for allowed content.
func (p *tuningPage) SuggestedStopped() float64 {
	return max(p.SuggestedPercent, p.Sampling.StoppedPercent)
}

// Short reports whether the history is too short to include a weekly cycle.
func (p *tuningPage) Short() bool { return p.Earlier.Days+p.Later.Days < 6.5 }

// Spare reports whether the proposal leaves much of the budget unused.
func (p *tuningPage) Spare() bool { return p.Proposal.Queue < 0.85*float64(p.Tuning.Budget) }

// Over reports whether the proposal's queue, as the page shows it, exceeds the budget in the later period.
func (p *tuningPage) Over() bool {
	budget := float64(p.Tuning.Budget)
	return p.Proposal.Queue > budget && p.Amount(p.Proposal.Queue) != p.Amount(budget)
}

// MostlyViolations reports whether the queue has to shrink, although at most a tenth of it is legitimate content.
func (p *tuningPage) MostlyViolations() bool {
	return p.Status != api.TuningUnchanged && p.Current.Queue > float64(p.Tuning.Budget) &&
		p.Current.Legitimate.High <= p.Current.Queue/10
}

// Cheaper returns the smallest queue on the curve that misses no more than the proposal, if it is much smaller.
func (p *tuningPage) Cheaper() *api.TuningPoint {
	for i := range p.Curve {
		if c := &p.Curve[i]; c.Queue < 0.7*p.Proposal.Queue && c.Missed.Value <= p.Proposal.Missed.Value {
			return c
		}
	}
	return nil
}

// URLFor links to a run with the budget that a point needs.
func (p *tuningPage) URLFor(point api.TuningPoint) string {
	q := url.Values{"budget": {strconv.Itoa(max(int(math.Ceil(point.Queue)), 1))}, "days": {p.Days}}
	if p.space != domain.FirstSpace {
		q.Set("space", p.space)
	}
	return tuningPath + "?" + q.Encode()
}

// ChangesJSON is the value of the field that TuningForm reads.
func (p *tuningPage) ChangesJSON() (string, error) {
	b, err := json.Marshal(p.Changes)
	return string(b), err
}

// A thresholdRow is one setting that the proposal changes.
type thresholdRow struct {
	Rule, Label string
	From, To    int
}

// Rows lists the settings that the proposal changes.
func (p *tuningPage) Rows() (rows []thresholdRow) {
	for _, c := range p.Changes {
		for _, path := range slices.Sorted(maps.Keys(c.Thresholds)) {
			row := thresholdRow{Rule: c.Rule, From: p.Current.Thresholds[c.Rule][path], To: c.Thresholds[path]}
			if _, label, ok := strings.Cut(path, "."); ok {
				row.Label = schemaform.Humanize(label)
			}
			if row.From != row.To {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// A tuningChart draws missed violations against queue size. Coordinates are percentages of the plot, from the top left.
type tuningChart struct {
	Width, Height     float64 // the values at the ends of the axes
	Line, Band        string  // SVG points
	Budget            string
	Current, Proposal *chartPoint
}

type chartPoint struct{ X, Y string }

// Half returns the value in the middle of an axis.
func (*tuningChart) Half(end float64) float64 { return end / 2 }

// Chart lays out the curve.
func (p *tuningPage) Chart() *tuningChart {
	c := &tuningChart{Width: float64(p.Tuning.Budget)}
	for _, point := range append(slices.Clone(p.Curve), *p.Current) {
		c.Width, c.Height = max(c.Width, point.Queue), max(c.Height, point.Missed.High)
	}
	c.Width, c.Height = axisEnd(c.Width), axisEnd(c.Height)
	at := func(queue, missed float64) *chartPoint {
		return &chartPoint{web.Decimal(100 * queue / c.Width), web.Decimal(100 - 100*missed/c.Height)}
	}
	for _, point := range p.Curve {
		c.Line += at(point.Queue, point.Missed.Value).pair()
		c.Band = at(point.Queue, point.Missed.Low).pair() + c.Band + at(point.Queue, point.Missed.High).pair()
	}
	c.Budget, c.Current = at(float64(p.Tuning.Budget), 0).X, at(p.Current.Queue, p.Current.Missed.Value)
	if p.Proposal != nil {
		c.Proposal = at(p.Proposal.Queue, p.Proposal.Missed.Value)
	}
	return c
}

func (p *chartPoint) pair() string { return fmt.Sprintf("%s,%s ", p.X, p.Y) }

// axisEnd returns a round number a little above a value, whose half is also round.
func axisEnd(value float64) float64 {
	value = max(1.02*value, 1)
	unit := math.Pow(10, math.Floor(math.Log10(value)))
	if value < 3*unit {
		unit /= 2.5
	}
	return math.Ceil(value/unit) * unit
}
