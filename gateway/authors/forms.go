package authors

import (
	"cmp"
	"strings"

	"ticketing/api"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// TicketForm handles the forms of the author's panel on a ticket.
func (g *Handlers) TicketForm(c *edge.Call, f *edge.Form) error {
	s, err := g.authorOfTicket(c)
	if err != nil {
		return err
	}
	id, _ := c.ID("id")
	filter, _, _ := g.FilterOf(c) // a malformed one is dropped
	return g.submit(c, f, s, "/queue/"+id.String()+filter.Query())
}

// PersonForm handles those forms on an account's page.
func (g *Handlers) PersonForm(c *edge.Call, f *edge.Form) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	s, err := g.find(c, id, "")
	if err != nil {
		return err
	}
	return g.submit(c, f, s, "/people/"+id.String())
}

// submit acts on the note, label or linked author that the pressed button names, or else adds a label or a note.
func (g *Handlers) submit(c *edge.Call, f *edge.Form, s subject, back string) error {
	id, err := edge.OptionalID(cmp.Or(f.Get("delete"), f.Get("distinct"), f.Get("same")))
	notice := "noted"
	switch {
	case err != nil:
	case f.Get("delete") != "":
		err = g.deleteNote(c, id)
		notice = "deleted"
	case f.Get("distinct") != "":
		err = g.mark(c, s, api.SamePerson{ID: id})
		notice = "distinct"
	case f.Get("same") != "":
		err = g.mark(c, s, api.SamePerson{ID: id, SamePerson: true})
	case f.Get("unlabel") != "":
		err = g.submitUnlabel(c, f.Get("unlabel"), s)
		notice = "unlabeled"
	case f.Values.Has("label"):
		err = g.submitLabel(c, f, s)
	case strings.TrimSpace(f.Get("author-note")) == "":
		notice = "empty-note"
	default:
		_, err = g.addNote(c, s, f.Get("author-note"))
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, back, notice)
}
