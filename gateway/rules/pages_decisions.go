package rules

import (
	"net/http"
	"net/url"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// decisionsLength is the page size of the decision log.
const decisionsLength = 50

// decisionsView is the data of the decision log page.
type decisionsView struct {
	Filter    domain.DecisionFilter
	Statuses  []domain.Status
	Decisions []web.DecisionRow
}

// DecisionsPage lists decisions, newest first.
func (g *Handlers) DecisionsPage(c *edge.Call) error {
	c.PageSize = decisionsLength
	log, err := decisionLogOf(c)
	if err != nil {
		return err
	}
	found, err := g.Services.Moderation.DecisionLog(c.Context(), log.Filter, log.page)
	if err != nil {
		return domain.Wrap("gateway.decisionsPage", err)
	}
	v := web.View{
		Title: "Decisions",
		Wide:  true,
		Data: &decisionsView{log.Filter,
			[]domain.Status{domain.Approved, domain.Held, domain.Rejected}, g.DecisionRows(c, found.Decisions...)},
	}
	web.Links(c, &v, "/decisions"+log.query(), log.page, c.Next(log.scope, found.Next))
	return g.Render(c, http.StatusOK, "decisions.html", v)
}

// query returns the filter as a query string with a leading "?", or "" if no filter is set.
func (l *decisionLog) query() string {
	q := url.Values{}
	if l.Filter.Status != 0 {
		q.Set("status", l.Filter.Status.String())
	}
	if l.Filter.Rule != "" {
		q.Set("rule", l.Filter.Rule)
	}
	if !l.Filter.Before.IsZero() {
		q.Set("before", l.Filter.Before.UTC().Format(web.FormTime))
	}
	if len(q) == 0 {
		return ""
	}
	return "?" + q.Encode()
}
