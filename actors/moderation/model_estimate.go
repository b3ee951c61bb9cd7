package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

// A CallScan selects the past content that [Client.PastModelCalls] routes.
type CallScan struct {
	// Endpoints are in the order in which they are tried. The calls of the last one are counted, even if it is disabled.
	Endpoints []domain.ModelEndpoint
	Since     time.Time
	Limit     int // of the revisions that are read
}

// PastModelCalls returns the times of the revisions that an endpoint would have received, newest first. It leaves out
// deleted content, and dates a report by the reported revision.
//
// The result is complete back to from. That is later than q.Since if the scan has reached its limit or the context's
// deadline. A deadline is an error only if nothing was read.
func (c Client) PastModelCalls(ctx context.Context, q CallScan) (calls []time.Time, from time.Time, _ error) {
	routes := make([]modelRoute, len(q.Endpoints))
	for i := range routes {
		routes[i] = modelRoute{q.Endpoints[i].Name, q.Endpoints[i].ModelSettings}
	}

	read := 0
	for past, err := range c.RecentCases(ctx, RecentFilter{Outcomes: true, Since: q.Since}) {
		if err != nil && (ctx.Err() == nil || read == 0) {
			return nil, from, domain.Wrap("moderation.PastModelCalls", err)
		}
		if err != nil || read == q.Limit {
			return calls, from, nil
		}
		if past == nil {
			continue
		}
		if from = past.Was.ID.Time(); from.Before(q.Since) {
			break
		}

		read++
		if receiver(routes, past) == len(routes)-1 {
			calls = append(calls, from)
		}
	}
	return calls, q.Since, nil
}

// receiver returns the index of the route that would get a past revision, or -1. It follows [service.routeToModel] and
// [service.routeReport].
func receiver(routes []modelRoute, past *Case) int {
	d := withoutModelOutcome(past.Was)
	item := &past.Evidence.Item
	reports := 0
	if item.Signals != nil {
		reports = int(item.Signals.Reports)
		item.Signals.Reports = 0 // they came after the first decision
	}

	if routable(&d, item) {
		if i := slices.IndexFunc(routes, func(r modelRoute) bool { return r.trigger(&d, item) != "" }); i >= 0 {
			return i
		}
	}
	return slices.IndexFunc(routes, func(r modelRoute) bool {
		return d.Status == domain.Approved && r.Covers(d.Space) && r.wantsReports(reports) && !r.seesNothing(item)
	})
}

// withoutModelOutcome returns a decision as it was before a model held or released its content.
func withoutModelOutcome(d domain.Decision) domain.Decision {
	i := slices.IndexFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Rule == domain.ModelRule })
	if i < 0 {
		return d
	}

	released := d.Rules[i].Exempts
	d.Rules = slices.Delete(slices.Clone(d.Rules), i, i+1)
	d.Status = domain.Approved
	for i := range d.Rules {
		o := &d.Rules[i]
		o.Exempt = o.Exempt && !slices.Contains(released, o.Rule)
		if o.Catches() {
			d.Status = domain.Held
		}
	}
	return d
}
