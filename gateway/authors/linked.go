package authors

import (
	"cmp"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// authorOfTicket returns the author of the ticket in the path, if the caller handles it.
func (g *Handlers) authorOfTicket(c *edge.Call) (s subject, err error) {
	id, err := c.ID("id")
	if err != nil {
		return s, err
	}
	found, err := c.ReadableTicket(id)
	t := &found.Ticket
	if err != nil || t.MemberView || t.Author.IsZero() || t.Author == c.Caller.User {
		return s, cmp.Or(err, edge.NotFound())
	}

	s = subject{id: t.Author, space: t.Space}
	if t.Outside != nil {
		s.externalID = t.Outside.Writer
	} else if !t.Sanction.IsZero() { // the appeal of a sanction has no item that names an external author
		sanction, err := g.Services.Sanctions.Sanction(c.Context(), t.Sanction)
		if err != nil {
			return s, domain.Wrap("authors.authorOfTicket", err)
		}
		s.externalID = sanction.ExternalID
	}
	return s, nil
}

// mark records for both authors whether they may be the same person, in all spaces if the caller moderates them all.
func (g *Handlers) mark(c *edge.Call, s subject, in api.SamePerson) error {
	linked, err := g.LinkedAuthors(c, s.id, s.space)
	if err != nil || !slices.ContainsFunc(linked, func(a api.LinkedAuthor) bool { return a.ID == in.ID }) {
		return cmp.Or(err, domain.InvalidField("id", "This author is not linked to the ticket’s author."))
	}
	if moderated, _ := c.AccessibleSpaces(edge.Moderator); moderated.All {
		s.space = domain.FirstSpace
	}
	for _, pair := range [][2]domain.ID{{s.id, in.ID}, {in.ID, s.id}} {
		err := g.Services.AuthorLinks.MarkDistinct(c.Context(), domain.MarkDistinct{
			Meta:   c.FreshMeta(),
			Author: pair[0],
			Other:  domain.DistinctAuthor{Author: pair[1], Space: s.space},
			Undo:   in.SamePerson,
		})
		if err != nil {
			return domain.Wrap("authors.mark", err)
		}
	}
	return nil
}

// ListLinked returns the authors who are linked to a ticket's author.
func (g *Handlers) ListLinked(c *edge.Call) error {
	s, err := g.authorOfTicket(c)
	if err != nil {
		return err
	}
	linked, err := g.LinkedAuthors(c, s.id, s.space)
	return c.Respond(&api.List[api.LinkedAuthor]{Items: edge.OrEmpty(linked)}, err)
}

// MarkLinked marks a linked author as another person, or removes that mark.
func (g *Handlers) MarkLinked(c *edge.Call) error {
	var in api.SamePerson
	s, err := g.authorOfTicket(c)
	if err = cmp.Or(err, c.JSON(&in)); err == nil {
		err = g.mark(c, s, in)
	}
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}
