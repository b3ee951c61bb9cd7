package web

import (
	"net/url"
	"strings"

	"ticketing/gateway/edge"
)

// Back returns the local page that a form names in ?back=, or fallback if it names none.
func (g *Web) Back(c *edge.Call, fallback string) string {
	back, fragment, _ := strings.Cut(string(c.QueryArgs().Peek("back")), "#")
	if back == "" {
		return fallback
	}
	back = g.SafeNext(back)
	if fragment != "" {
		back += "#" + url.PathEscape(fragment)
	}
	return back
}

// backHere returns the query that makes a form return to the current page.
func backHere(c *edge.Call) string { return "?back=" + url.QueryEscape(string(c.URI().RequestURI())) }
