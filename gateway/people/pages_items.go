package people

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// itemsView is a list of a user's content, or of the tickets about it.
type itemsView struct {
	Person   domain.User
	List     string // posts, comments or tickets
	Status   string // the status filter; "" for all
	Posts    []domain.FeedPost
	Comments []domain.Comment
	Tickets  []domain.Ticket
	cases    map[domain.ID]domain.ID
}

// Case returns the ID of the newest ticket about an item, or zero if there is none.
func (v *itemsView) Case(subject domain.ID) domain.ID { return v.cases[subject] }

// ItemsPage lists a user's posts, their comments, or the tickets about them.
func (g *Handlers) ItemsPage(c *edge.Call) error {
	const op = "gateway.itemsPage"
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	only, err := c.Status()
	if err != nil {
		return edge.NotFound()
	}
	list, _ := c.UserValue("list").(string)
	out := itemsView{List: string([]byte(list)), Status: only.String()}
	if out.Person, err = g.Services.Users.User(c.Context(), id); err != nil {
		return domain.Wrap(op, err)
	}
	path := "/people/" + id.String() + "/" + out.List
	if only != 0 {
		path += "?status=" + only.String()
	}
	page, err := c.Page(path)
	if err != nil {
		return err
	}
	next, err := g.readItems(c, &out, only, page)
	if err != nil {
		return domain.Wrap(op, err)
	}
	v := web.View{Title: out.Person.Name, Quoted: !out.Person.Removed, Tab: "people", Data: &out}
	web.Links(c, &v, path, page, c.Next(path, next))
	return g.Render(c, http.StatusOK, "person_items.html", v)
}

// readItems fills in the list that the path names.
func (g *Handlers) readItems(c *edge.Call, out *itemsView, only domain.Status, p domain.Page) (next string,
	err error) {
	switch out.List {
	case "posts":
		found, err := g.Services.Query.OwnPosts(c.Context(), out.Person.ID, only, p)
		if err != nil {
			return "", err
		}
		out.Posts = found.Posts
		next = found.Next
	case "comments":
		found, err := g.Services.Query.OwnComments(c.Context(), out.Person.ID, only, p)
		if err != nil {
			return "", err
		}
		out.Comments = found.Comments
		next = found.Next
	case "tickets":
		found, err := c.HandledTickets(domain.TicketFilter{Author: out.Person.ID}, p)
		out.Tickets = found.Tickets
		return found.Next, err
	default:
		return "", edge.NotFound()
	}
	about, err := c.HandledTickets(domain.TicketFilter{Author: out.Person.ID}, domain.Page{Limit: domain.MaxLimit})
	out.cases = make(map[domain.ID]domain.ID, len(about.Tickets))
	for i := len(about.Tickets) - 1; i >= 0; i-- { // the list is newest first, so the newest ticket is written last
		out.cases[about.Tickets[i].Subject] = about.Tickets[i].ID
	}
	return next, err
}
