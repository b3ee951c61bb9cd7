package quality

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/explanations"
	"ticketing/gateway/statistics"
	"ticketing/gateway/web"
)

// ratesForm has the sampling rates as they were typed.
type ratesForm struct{ Allowed, Stopped, Moderator string }

type summaryPage struct {
	Overturned *explanations.OverturnedView // nil while the report is unavailable
	Quality    *statistics.QualityView
	Rates      ratesForm
	Inherited  bool           // the space uses the server's rates
	Spaces     []domain.Space // that can run a trial
}

// SummaryPage is the Quality page: overturned decisions, second reviews, the review budget and trials.
func (g *Handlers) SummaryPage(c *edge.Call) error {
	s := settingsOf(g.Site(), c.Slug())
	return g.showSummary(c, http.StatusOK,
		ratesForm{percentText(s.AllowedPercent), percentText(s.StoppedPercent), percentText(s.ModeratorPercent)}, nil)
}

// RedirectToSummary serves the URLs of the pages that are now sections of the Quality page.
func (g *Handlers) RedirectToSummary(c *edge.Call) error {
	return c.SeeOther(web.QualityPage + web.InSpace(c.Slug()))
}

func (g *Handlers) showSummary(c *edge.Call, status int, rates ratesForm, f *web.FormErrors) (err error) {
	page := summaryPage{Rates: rates, Inherited: settingsOf(g.Site(), c.Slug()).Inherited}
	if page.Quality, err = statistics.New(g.Web).QualitySection(c); err != nil {
		return err
	}
	if c.Space != nil {
		page.Spaces = []domain.Space{*c.Space}
	} else if page.Spaces, err = c.Spaces(); err != nil {
		return err
	}
	page.Overturned, err = explanations.New(g.Web).OverturnedSection(c)
	if kind := domain.KindOf(err); err != nil && kind != domain.Unavailable && kind != domain.Limited {
		return err
	}
	return g.Render(c, status, "quality_summary.html",
		web.View{Title: "Quality", Errors: f, Assets: []string{"quality.css"}, Data: &page})
}
