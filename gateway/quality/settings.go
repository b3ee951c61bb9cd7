package quality

import (
	"crypto/rand"
	"math"
	"net/http"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// perPercent converts a percentage to a rate.
const perPercent = domain.QualityFullRate / 100

func settingsOf(site *domain.Site, space string) api.QualitySettings {
	r, own := site.Quality.Rates(space)
	return api.QualitySettings{
		Inherited: !own && space != domain.FirstSpace,
		QualityRates: api.QualityRates{
			AllowedPercent:   float64(r.Allowed) / perPercent,
			StoppedPercent:   float64(r.Stopped) / perPercent,
			ModeratorPercent: float64(r.Moderator) / perPercent,
		},
	}
}

func ratesOf(in api.QualityRates) (domain.QualityRates, error) {
	var f domain.Fields
	rate := func(field string, percent float64) uint32 {
		if percent == 0 || (percent >= 1.0/perPercent && percent <= 100) {
			return uint32(math.Round(percent * perPercent))
		}
		f.Add(field, "Enter a percentage from 0.0001 to 100, or 0 to sample none.")
		return 0
	}
	r := domain.QualityRates{
		Allowed:   rate("allowedPercent", in.AllowedPercent),
		Stopped:   rate("stoppedPercent", in.StoppedPercent),
		Moderator: rate("moderatorPercent", in.ModeratorPercent),
	}
	if f.Err() == nil && (r.Allowed == 0) != (r.Stopped == 0) {
		field := "allowedPercent"
		if r.Stopped == 0 {
			field = "stoppedPercent"
		}
		f.Add(field, "Sample both allowed and stopped content, or neither. Otherwise reviewers know the decision, "+
			"and recall cannot be estimated.")
	}
	return r, f.Err()
}

// change sets the rates of the request's space, or deletes them if in is nil.
func (g *Handlers) change(c *edge.Call, in *api.QualityRates) (s api.QualitySettings, err error) {
	change := &domain.QualityChange{Space: c.Slug(), Inherit: in == nil}
	if in != nil {
		if change.Rates, err = ratesOf(*in); err != nil {
			return s, err
		}
		c.AuditDetail("allowedPercent", percentText(in.AllowedPercent))
		c.AuditDetail("stoppedPercent", percentText(in.StoppedPercent))
		c.AuditDetail("moderatorPercent", percentText(in.ModeratorPercent))
	}
	rand.Read(change.Key[:])
	cmd := domain.ChangeSite{By: c.Caller.Principal(), IfMatch: domain.AnyMatch, Quality: change}
	if cmd.Meta, err = c.Meta(); err != nil {
		return s, err
	}
	site, err := g.Services.Site.ChangeSite(c.Context(), cmd)
	return settingsOf(&site, c.Slug()), domain.Wrap("quality.change", err)
}

// Settings returns the rates that apply in the request's space.
func (g *Handlers) Settings(c *edge.Call) error {
	return c.Reply(http.StatusOK, settingsOf(g.Site(), c.Slug()))
}

// PutSettings replaces the rates.
func (g *Handlers) PutSettings(c *edge.Call) error {
	var in api.QualityRates
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.change(c, &in)
	return c.Respond(s, err)
}

// DeleteSettings returns a space to the server's rates, or sets those to 0.
func (g *Handlers) DeleteSettings(c *edge.Call) error {
	_, err := g.change(c, nil)
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

func percentText(percent float64) string { return strconv.FormatFloat(percent, 'f', -1, 64) }

// parsePercent accepts a decimal comma and a percent sign. Anything else becomes -1, which ratesOf refuses.
func parsePercent(text string) float64 {
	percent, err := strconv.ParseFloat(strings.Replace(strings.Trim(text, " %"), ",", ".", 1), 64)
	if err != nil {
		return -1
	}
	return percent
}

// SettingsForm saves the rates, or returns a space to the server's.
func (g *Handlers) SettingsForm(c *edge.Call, f *edge.Form) error {
	page := ratesForm{
		Allowed:   f.Get("allowedPercent"),
		Stopped:   f.Get("stoppedPercent"),
		Moderator: f.Get("moderatorPercent"),
	}
	in := &api.QualityRates{
		AllowedPercent:   parsePercent(page.Allowed),
		StoppedPercent:   parsePercent(page.Stopped),
		ModeratorPercent: parsePercent(page.Moderator),
	}
	if f.Get("inherit") != "" {
		c.AuditAction("quality.inherit")
		in = nil
	}
	if _, err := g.change(c, in); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showSummary(c, status, page, f)
		})
	}
	return web.RedirectWithFlash(c, web.QualityPage+web.InSpace(c.Slug()), "noted")
}
