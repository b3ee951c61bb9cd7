package rules

import (
	"net/url"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/lists"
)

// redirectToSavedList leads to a list's page, with the query that selects it.
func redirectToSavedList(c *edge.Call, path string, query url.Values) error {
	if c.Space != nil {
		query.Set("space", c.Slug())
	}
	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	return web.RedirectWithFlash(c, path, "list-saved")
}

// offerUndo adds a message with an undo button to the page of a list that the request has just saved without some
// entries. The button sends them to path as the field "more", along with fields. No saved version has them if they were
// new, and a URL has no room for them, so the page is the response to the form.
func offerUndo(c *edge.Call, v *web.View, path string, fields map[string]string) {
	dropped := web.DroppedEntries(c)
	if len(dropped) == 0 || v.Errors != nil {
		return
	}

	web.ShowFlash(c, v, "list-pruned")
	fields["more"] = lists.Text(dropped)
	v.Undo = path + web.InSpace(c.Slug())
	v.UndoFields = fields
}
