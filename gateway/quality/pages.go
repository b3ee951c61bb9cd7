package quality

import (
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// pageSize is the number of samples in the page's list.
const pageSize = 20

type reviewPage struct {
	api.QualitySamples
	On       bool               // the space has a rate, or is in a trial
	One      *api.QualitySample // nil if there are no samples
	Then     domain.ID          // the sample to show next; zero for the start of the list
	ThenPath string
}

// samplePath returns the page of a sample, or that of the first open one if id is zero.
func samplePath(c *edge.Call, id domain.ID) string {
	if id.IsZero() {
		return "/quality" + web.InSpace(c.Slug())
	}
	return "/quality/" + id.String() + web.InSpace(c.Slug())
}

// Page shows the first open sample.
func (g *Handlers) Page(c *edge.Call) error { return g.show(c, http.StatusOK, nil, nil) }

// SamplePage shows a sample, with its result if the viewer has reviewed it. If it is no longer available, which is
// common while several moderators review, the page moves on.
func (g *Handlers) SamplePage(c *edge.Call) error {
	_, shown, err := g.sample(c)
	inReport := shown.Result != nil && shown.Result.Trial
	if domain.KindOf(err) == domain.NotFound || inReport {
		return c.SeeOther(samplePath(c, domain.ID{}))
	}
	if err != nil {
		return err
	}
	return g.show(c, http.StatusOK, &shown, nil)
}

func (g *Handlers) show(c *edge.Call, status int, one *api.QualitySample, f *web.FormErrors) (err error) {
	rates, _ := g.Site().Quality.Rates(c.Slug())
	page := reviewPage{One: one, On: rates != domain.QualityRates{} || (c.Space != nil && c.Space.Trial)}
	if page.QualitySamples, err = g.list(c, domain.Page{Limit: pageSize}); err != nil {
		return err
	}
	if len(page.Items) > 0 {
		if one == nil {
			page.One = &page.Items[0]
		}
		i := slices.IndexFunc(page.Items, func(s api.QualitySample) bool { return s.ID == page.One.ID })
		if i+1 < len(page.Items) {
			page.Then = page.Items[i+1].ID
		}
	}
	page.ThenPath = samplePath(c, page.Then)
	return g.Render(c, status, "quality.html", web.View{
		Title:  "Spot checks",
		Wide:   true,
		Errors: f,
		Assets: []string{"quality.css"},
		Data:   &page,
	})
}

// ReviewForm answers a sample. After a disagreement it shows the result, and otherwise the next sample.
func (g *Handlers) ReviewForm(c *edge.Call) error {
	_, f, err := c.ItemForm()
	if err != nil {
		return err
	}
	shown, err := g.review(c, f.Get("outcome"))
	if err != nil {
		return g.refuse(c, err)
	}
	next, _ := domain.ParseID(f.Get("then")) // zero if there is none
	switch r := shown.Result; {
	case r == nil:
	case r.Trial:
		return web.RedirectWithFlash(c, samplePath(c, next), "noted")
	case !r.Agrees || r.Correctable:
		return c.SeeOther(samplePath(c, shown.ID))
	}
	return web.RedirectWithFlash(c, samplePath(c, next), "quality-agreed")
}

// CorrectForm opens a ticket after a disagreement, and shows it.
func (g *Handlers) CorrectForm(c *edge.Call) error {
	if _, _, err := c.ItemForm(); err != nil {
		return err
	}
	ticket, err := g.correct(c)
	if err != nil {
		return g.refuse(c, err)
	}
	return c.SeeOther("/queue/" + ticket.String())
}

// refuse explains why a form had no effect.
func (g *Handlers) refuse(c *edge.Call, err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return web.RedirectWithFlash(c, samplePath(c, domain.ID{}), "quality-gone")
	}
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
		_, shown, err := g.sample(c)
		if err != nil {
			return err
		}
		return g.show(c, status, &shown, f)
	})
}
