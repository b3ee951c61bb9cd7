package rules

import (
	"net/http"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// BasicsForm saves one of the everyday choices at the top of the Rules page.
func (g *Handlers) BasicsForm(c *edge.Call, f *edge.Form) error {
	if err := g.builder.SaveBasics(c, f); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			faults *web.FormErrors) error {
			return g.showRules(c, status, faults)
		})
	}
	return nil
}

// TryCommentForm shows the Rules page with the decision about the form's text.
func (g *Handlers) TryCommentForm(c *edge.Call, _ *edge.Form) error {
	return g.showRules(c, http.StatusOK, nil)
}

// showRules renders the page that Rules opens for the viewer.
func (g *Handlers) showRules(c *edge.Call, status int, f *web.FormErrors) error {
	if c.IsOperator() {
		return g.showPlugins(c, status, &rulesPage{}, f)
	}
	return g.builder.ShowList(c, status, f)
}
