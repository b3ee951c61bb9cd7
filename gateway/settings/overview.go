package settings

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// overview is the data of the admin area's start page.
type overview struct {
	Totals    domain.Totals
	Rules     *ruleCounts // nil if the rule set cannot be read
	Setup     *checklist  // nil once it is complete or dismissed
	Dismissed bool
	Purpose   domain.Purpose
	CanChoose bool // the cluster format can store a purpose
	Stopped   []domain.StoppedJob
}

type ruleCounts struct{ Active, Quarantined int }

// OverviewPage is the start page of the admin area. Everyone but the server's operators is redirected to the queue, and
// so is a request for a space.
func (g *Handlers) OverviewPage(c *edge.Call) error {
	space, err := c.Query("space")
	if err != nil {
		return err
	}
	if space != "" || !c.Operates() {
		return c.SeeOther("/queue" + web.QueueFilter{Space: space}.Query())
	}
	page := overview{Dismissed: g.Keeps(c, checklistCookie) != "", Purpose: g.Site().Purpose,
		CanChoose: g.Knows(domain.Format7)}
	if page.Totals, err = g.Services.Query.Totals(c.Context()); err != nil {
		return domain.Wrap("settings.OverviewPage", err)
	}
	if g.Services.Jobs != nil {
		page.Stopped = g.Services.Jobs.StoppedJobs()
	}
	var rules []domain.Rule
	if set, err := g.Services.Plugins.RuleSet(c.Context()); err == nil {
		rules, page.Rules = set.Rules, countRules(set.Rules)
	}
	if !page.Dismissed && c.Request.Header.Peek("HX-Request") == nil { // live updates use only the figures
		if list := g.checklist(c, rules); list.Done < len(list.Steps) {
			page.Setup = list
		}
	}
	return g.Render(c, http.StatusOK, "overview.html", web.View{Title: "Overview", Data: &page})
}

func countRules(rules []domain.Rule) *ruleCounts {
	var n ruleCounts
	for i := range rules {
		if !rules[i].SuspendedUntil.IsZero() {
			n.Quarantined++
		} else if !rules[i].Active.IsZero() {
			n.Active++
		}
	}
	return &n
}
