package rules

import (
	"net/http"
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// trySettings tries a comment with the settings in a plugin's form, and shows that form again without saving it.
func (g *Handlers) trySettings(c *edge.Call, p *playground, f *edge.Form) error {
	page, err := g.pluginView(c)
	if err != nil {
		return err
	}
	if page.Settings == nil {
		return errNoSettingsForm
	}

	page.Settings.Unmatched = page.Settings.Fill(f.Values)
	page.Tried = p
	p.Text = f.Get("text")
	if err := g.evaluateSettings(c, p, page.Settings); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.renderPlugin(c, status, page, fs)
		})
	}
	return g.renderPlugin(c, http.StatusOK, page, nil)
}

func (g *Handlers) evaluateSettings(c *edge.Call, p *playground, s *settingsForm) error {
	config, _ := s.Config()
	if len(s.Errors()) > 0 {
		return s.fieldErrors()
	}
	if strings.TrimSpace(p.Text) == "" {
		return domain.InvalidField("text", "Enter a comment to try.")
	}

	err := p.evaluate(g, c, &edge.Form{Values: url.Values{
		"digest": {s.version.Digest.String()},
		"config": {string(config)},
		"kind":   {"comment"},
		"text":   {p.Text},
	}})
	if e, ok := web.AsError(err); ok && e.Kind == domain.Invalid {
		return s.explain(e)
	}
	return err
}
