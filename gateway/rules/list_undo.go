package rules

import (
	"fmt"
	"net/url"
	"strings"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// After entries were dropped, the list's page offers to restore the version before. Its URL names both versions, so
// that the undo is refused if someone else has changed the list since.
const undoParameter = "undo"

// redirectToSavedList leads to a list's page, with the query that selects it. before and after are the versions of the
// named list, or the generations of the rule.
func redirectToSavedList(c *edge.Call, path string, query url.Values, before, after uint64) error {
	notice := "list-saved"
	if web.DropsEntries(c) {
		notice = "list-pruned"
		query.Set(undoParameter, fmt.Sprintf("%d-%d", before, after))
	}
	if c.Space != nil {
		query.Set("space", c.Slug())
	}

	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	return web.RedirectWithFlash(c, path, notice)
}

// offerUndo adds an undo button to the view's flash message if the URL asks for one. The form at path restores the
// version in the named field.
func offerUndo(c *edge.Call, v *web.View, path, field string) {
	before, after, ok := strings.Cut(string(c.QueryArgs().Peek(undoParameter)), "-")
	if ok {
		v.Undo = path + web.InSpace(c.Slug())
		v.UndoFields = map[string]string{field: before, "version": after}
	}
}
