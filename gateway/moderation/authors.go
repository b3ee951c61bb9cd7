package moderation

import (
	"cmp"
	"net/http"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// endOfList stands in an author's cursor for a list that has no more pages.
const endOfList = "-"

// authorIDs reads the required ?id=.
func authorIDs(c *edge.Call) (domain.OutsideText, error) {
	id, err := c.Query("id")
	var f domain.Fields
	domain.ValidateExternalID(&f, "id", id)
	return domain.OutsideText{Space: c.Slug(), Writer: id}, cmp.Or(err, f.Err())
}

// GetAuthor responds with a page of an external author's history. All pages together are the author's export.
func (g *Handlers) GetAuthor(c *edge.Call) error {
	ids, err := authorIDs(c)
	if err != nil {
		return err
	}
	c.PageSize = domain.MaxLimit
	scope := "authors/" + ids.Author().ID.String()
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	out := api.ExternalAuthor{
		ID:        ids.Writer,
		Sanctions: []api.Sanction{},
		Items:     []api.ExternalItem{},
		Tickets:   []api.ExternalTicket{},
	}
	items := page
	tickets := page
	items.After, tickets.After, _ = strings.Cut(page.After, "/")

	const op = "moderation.GetAuthor"
	nextItems, err := g.addItems(c, &out, ids, items)
	if err != nil {
		return domain.Wrap(op, err)
	}
	nextTickets, err := g.addTickets(c, &out, ids, tickets)
	if err != nil {
		return domain.Wrap(op, err)
	}
	if err := g.addStanding(c, &out, ids); err != nil {
		return domain.Wrap(op, err)
	}
	if err := g.addNotesAndLinks(c, &out, ids); err != nil {
		return domain.Wrap(op, err)
	}
	if out.Labels, err = g.AuthorLabels(c, ids.Author().ID, edge.SpaceSet{Spaces: []string{ids.Space}}); err != nil {
		return domain.Wrap(op, err)
	}

	if nextItems != endOfList || nextTickets != endOfList {
		out.Next = c.Next(scope, nextItems+"/"+nextTickets)
	}
	if page.After == "" {
		if isUnknown(&out) {
			return domain.Errorf(domain.NotFound, "Nothing is stored about this author.")
		}
		c.AuditPerson(ids.Author().ID)
		if err := c.AuditNow(); err != nil {
			return err
		}
	}
	return c.Reply(http.StatusOK, &out)
}

func isUnknown(a *api.ExternalAuthor) bool {
	return a.Counts == (domain.Counts{}) && a.Next == "" &&
		len(a.Strikes.Strikes)+len(a.Sanctions)+len(a.Items)+len(a.Tickets)+len(a.Notes)+len(a.Links)+len(a.Labels) == 0
}

// addStanding adds the author's strikes and sanctions.
func (g *Handlers) addStanding(c *edge.Call, out *api.ExternalAuthor, ids domain.OutsideText) (err error) {
	author := ids.Author().ID
	if out.Strikes, err = g.Services.Strikes.Strikes(c.Context(), ids.Space, author, c.At); err != nil {
		return err
	}
	sanctions, err := g.Services.Sanctions.SanctionsOf(c.Context(), author) // the ID is specific to the space
	for _, s := range sanctions {
		s.ExternalID = ids.Writer // an erasure removes it
		out.Sanctions = append(out.Sanctions, api.SanctionOf(&s, c.At))
	}
	return err
}

func (g *Handlers) addNotesAndLinks(c *edge.Call, out *api.ExternalAuthor, ids domain.OutsideText) (err error) {
	if out.Notes, err = g.AuthorNotes(c, ids.Author().ID, edge.SpaceSet{Spaces: []string{ids.Space}}); err == nil {
		out.Links, err = g.LinkUses(c, ids.Author().ID)
	}
	return err
}

// addItems adds the author's counts and a page of their items, and returns where the next page starts.
func (g *Handlers) addItems(c *edge.Call, out *api.ExternalAuthor, ids domain.OutsideText,
	page domain.Page) (next string, err error) {
	after, _ := domain.ParseID(page.After) // zero on the first page
	if page.After == endOfList {
		after, page.Limit = domain.ID{}, 0 // only the counts
	}
	history, err := g.Services.External.ExternalHistory(c.Context(), ids, after, page.Limit)
	out.Counts = history.Counts
	for i := range history.Items {
		out.Items = append(out.Items, g.externalItem(&history.Items[i]))
	}
	if history.Next.IsZero() {
		return endOfList, err
	}
	return history.Next.String(), err
}

// addTickets adds a page of the author's reports, appeals and held items, and returns where the next page starts.
func (g *Handlers) addTickets(c *edge.Call, out *api.ExternalAuthor, ids domain.OutsideText,
	page domain.Page) (next string, err error) {
	if page.After == endOfList {
		return endOfList, nil
	}
	author := ids.Author().ID
	filter := domain.TicketFilter{Opener: author, Spaces: []string{ids.Space}}
	found, err := g.Services.Query.Tickets(c.Context(), filter, page)
	for _, t := range found.Tickets {
		switch whole, err := g.Services.Tickets.Case(c.Context(), t.ID); {
		case domain.KindOf(err) == domain.NotFound: // erased just now
		case err != nil:
			return "", err
		case whole.Ticket.Outside != nil || !t.Sanction.IsZero():
			if one := externalTicket(&whole, author); t.Author == author || one.Reason != "" {
				out.Tickets = append(out.Tickets, one)
			}
		}
	}
	return cmp.Or(found.Next, endOfList), err
}

// EraseAuthor erases an external author, including their reports and the quotes of their items.
func (g *Handlers) EraseAuthor(c *edge.Call) error {
	ids, err := authorIDs(c)
	if err != nil {
		return err
	}
	return g.erase(c, ids)
}
