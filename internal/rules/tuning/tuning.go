package tuning

import (
	"cmp"
	"math"
	"slices"

	"ticketing/api"
	"ticketing/internal/estimate"
)

const (
	// A proposal needs this many reviewed random samples of published content in each period.
	minEarlierSamples = 100
	minLaterSamples   = 30

	// tolerance is the share by which a queue may differ between the periods before that counts as drift.
	tolerance = 0.1
	// curvePoints is the number of budgets on the curve, besides the requested one.
	curvePoints = 12
)

// Tune proposes thresholds for a budget of items per day. It reorders the history's items. The caller fills in the
// result's lists of rules.
func Tune(h *History, budget int) api.Tuning {
	items, from, ok := h.usable()
	if !ok {
		return api.Tuning{
			Status:    api.TuningTooLittleHistory,
			Budget:    budget,
			Truncated: h.Truncated,
			Earlier:   newPeriod(nil, from, from, 0, minEarlierSamples).TuningPeriod,
			Later:     newPeriod(items, from, h.To, round(h.To.Sub(from).Hours()/24), minLaterSamples).TuningPeriod,
		}
	}
	earlier, later := h.split(items, from)
	r := fitRisk(earlier)
	report := newGrid(later, &r, h.Dials)
	usual := earlier.withoutWave(report.current)
	fit := newGrid(usual, &r, h.Dials)
	t := api.Tuning{
		Budget:       budget,
		Earlier:      earlier.TuningPeriod,
		Later:        later.TuningPeriod,
		Truncated:    h.Truncated,
		CurrentQueue: round(report.queue(report.current)),
		LowestQueue:  round(report.queue(report.highest)),
	}
	t.Earlier.Days, t.Later.Days = round(earlier.Days), round(later.Days)
	switch {
	case len(h.Dials) == 0:
		t.Status = api.TuningNoThresholds
		return t
	case earlier.Samples < minEarlierSamples || later.Samples < minLaterSamples:
		t.Status, t.SuggestedPercent = api.TuningTooFewSamples, suggestedPercent(later, budget)
		return t
	}
	proposal, ok := fit.propose(float64(budget))
	if drifted(usual, later, proposal) {
		t.Drift = &api.TuningDrift{EarlierQueue: round(fit.queue(proposal)), LaterQueue: round(report.queue(proposal))}
		fit = report
		proposal, ok = fit.propose(float64(budget))
	}
	measure := func(s steps) api.TuningPoint { return later.measure(h.Dials, s, report.queue(s)) }
	t.Current, t.Curve = new(measure(fit.current)), curve(fit, float64(budget), measure)
	switch {
	case !ok:
		t.Status = api.TuningUnreachable
	case proposal == fit.current:
		t.Status = api.TuningUnchanged
	default:
		t.Status, t.Proposal, t.Changes = api.TuningProposed, new(measure(proposal)), changes(h.Dials, proposal)
	}
	return t
}

// curve measures the best steps for budgets from the lowest possible queue to well beyond the present needs.
func curve(g *grid, budget float64, measure func(steps) api.TuningPoint) (points []api.TuningPoint) {
	low := g.queue(g.highest)
	high := min(max(2*budget, 1.5*g.queue(g.current)), g.queue(steps{1, 1}))
	budgets := []float64{budget}
	for i := range curvePoints {
		budgets = append(budgets, low+(high-low)*float64(i)/(curvePoints-1))
	}
	for _, b := range budgets {
		s, _ := g.best(b)
		points = append(points, measure(s))
	}
	slices.SortStableFunc(points, func(a, b api.TuningPoint) int { return cmp.Compare(a.Queue, b.Queue) })
	return slices.CompactFunc(points, func(a, b api.TuningPoint) bool { return a.Queue == b.Queue })
}

func (p *period) measure(all []*Dial, s steps, queue float64) api.TuningPoint {
	point := api.TuningPoint{
		Thresholds: map[string]api.Thresholds{},
		Queue:      round(queue),
		Missed:     p.perDay(func(it *Item) bool { return it.passes(s) }, true),
		Legitimate: p.perDay(func(it *Item) bool { return it.held(s) }, false),
	}
	for i, d := range all {
		point.Thresholds[d.Rule] = d.Thresholds(s[i])
	}
	return point
}

// perDay is [stratum.total] for the whole period.
func (p *period) perDay(selected func(*Item) bool, violation bool) api.TuningEstimate {
	var sum estimate.Interval
	for i := range p.strata {
		sum = sum.Plus(p.strata[i].total(selected, violation))
	}
	return api.TuningEstimate{
		Value: round(sum.Value / p.Days),
		Low:   round(max(sum.Low, 0) / p.Days),
		High:  round(sum.High / p.Days),
	}
}

func changes(all []*Dial, s steps) (changes []api.TuningChange) {
	for i, d := range all {
		if s[i] != d.current {
			changes = append(changes, api.TuningChange{
				Rule:       d.Rule,
				Generation: d.Generation,
				Thresholds: d.Thresholds(s[i]),
			})
		}
	}
	return changes
}

// suggestedPercent returns the sampling rate that draws a fifth of the budget, but 10 to 50 items a day.
func suggestedPercent(p *period, budget int) float64 {
	const withoutTraffic = 10
	if p.Items == 0 {
		return withoutTraffic
	}
	daily := float64(p.Items) / p.Days
	percent := min(100*min(max(float64(budget)/5, 10), 50)/daily, 100)
	scale := math.Pow(10, 1-math.Floor(math.Log10(percent))) // two significant digits
	return max(math.Round(percent*scale)/scale, 0.0001)
}

func round(f float64) float64 { return math.Round(f*100) / 100 }
