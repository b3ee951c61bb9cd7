package rules

import (
	"cmp"
	"net/http"
	"net/url"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// decisionsLength is how many decisions a page of their log shows.
const decisionsLength = 50

// decisionsView is what the log of decisions shows.
type decisionsView struct {
	Filter    domain.DecisionFilter
	Statuses  []domain.Status
	Decisions []decisionRow
}

// decisionRow is a decision with the content that it is about.
type decisionRow struct {
	domain.Decision
	Excerpt string // empty if the content was deleted, or a moderator decided
	Link    string // empty for external content

	ImageCount int
}

func (g *Handlers) decisionRows(c *edge.Call, all []domain.Decision) []decisionRow {
	g.nameDecisions(c, all)
	rows := make([]decisionRow, len(all))
	for i, d := range all {
		item, _ := g.Services.Moderation.Seen(c.Context(), d.ID) // the row can do without the text
		rows[i] = decisionRow{Decision: d, Excerpt: cmp.Or(item.Title, item.Text), ImageCount: len(item.Images())}
		if post := cmp.Or(d.Post, item.Post); d.Kind == domain.KindPost || d.Kind == domain.KindComment && !post.IsZero() {
			rows[i].Link = domain.ItemPath(d.Kind, d.Subject, post)
		}
	}
	return rows
}

func (g *Handlers) DecisionsPage(c *edge.Call) error {
	c.Many = decisionsLength
	log, err := decisionLogOf(c)
	if err != nil {
		return err
	}
	found, err := g.Services.Moderation.DecisionLog(c.Context(), log.Filter, log.page)
	if err != nil {
		return domain.Wrap("gateway.decisionsPage", err)
	}
	v := web.View{Title: "Decisions", Tab: "plugins", Wide: true, Data: &decisionsView{log.Filter,
		[]domain.Status{domain.Approved, domain.Held, domain.Rejected}, g.decisionRows(c, found.Decisions)}}
	web.Links(c, &v, "/decisions"+log.query(), log.page, c.Next(log.scope, found.Next))
	return g.Render(c, http.StatusOK, "decisions.html", v)
}

// query returns the filter as it stands in an address, with its question mark, or "".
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
