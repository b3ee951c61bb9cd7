package models

import (
	"context"
	"math"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	day          = 24 * time.Hour
	estimateSpan = 30 * day
	estimateTime = 2 * time.Second // that the Rules page waits for the count

	// leastBudget leaves room for a trial, and for a spam wave on a quiet site.
	leastBudget = 200
)

// A callEstimate says how many calls an endpoint would have made in the last 30 days.
type callEstimate struct {
	Calls      int
	BusiestDay int // the most calls in a UTC day, which is the period of the budget

	// If not all 30 days could be read, the counts go back to From, and Month extrapolates them. It is 0 if they cover
	// less than an hour. The budget never follows from Month, which a spam wave can inflate.
	From  time.Time
	Month int
}

// estimateOf summarizes the calls from a time until now.
func estimateOf(calls []time.Time, from, now time.Time) *callEstimate {
	e := &callEstimate{Calls: len(calls)}
	perDay := map[int64]int{}
	for _, at := range calls {
		midnight := at.Truncate(day).Unix()
		perDay[midnight]++
		e.BusiestDay = max(e.BusiestDay, perDay[midnight])
	}

	span := now.Sub(from)
	if span >= estimateSpan {
		return e
	}

	e.From = from
	if span >= time.Hour {
		e.Month = int(math.Round(float64(e.Calls) * float64(estimateSpan) / float64(span)))
	}
	return e
}

// budget returns twice the busiest day's calls, rounded up to a hundred.
func (e *callEstimate) budget() int {
	return max((2*e.BusiestDay+99)/100*100, leastBudget)
}

// estimate counts the calls of an endpoint after the enabled ones ahead of it have taken theirs. It returns nil if the
// history cannot be read.
func (g *Handlers) estimate(c *edge.Call, ahead []domain.ModelEndpoint, e *domain.ModelEndpoint) *callEstimate {
	ctx, cancel := context.WithTimeout(c.Context(), estimateTime)
	defer cancel()
	endpoints := append(slices.Clone(ahead), *e)
	calls, from, err := g.Services.ModelEstimator.PastCalls(ctx, endpoints, c.At.Add(-estimateSpan))
	if err != nil {
		return nil
	}
	return estimateOf(calls, from, c.At)
}
