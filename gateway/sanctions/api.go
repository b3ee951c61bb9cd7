package sanctions

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
)

// Create applies a sanction in the path's space, or server-wide if the path has none.
func (g *Handlers) Create(c *edge.Call) error {
	var in api.NewSanction
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := newSanction(c, &in)
	if err == nil {
		s, err = g.apply(c, s, in.Policy)
	}
	if err != nil {
		return err
	}
	c.SetLocation("/api/sanctions/", s.ID)
	return c.Reply(http.StatusCreated, api.SanctionOf(&s, c.At))
}

func newSanction(c *edge.Call, in *api.NewSanction) (s domain.Sanction, err error) {
	s = domain.Sanction{
		Author:     in.User,
		External:   in.User.IsZero(),
		ExternalID: in.Author.ID,
		Space:      c.Slug(),
		ServerWide: c.Space == nil,
		Reason:     in.Reason,
		Until:      in.Until.UTC().Truncate(time.Millisecond),
	}
	if in.RemoveContent {
		s.Removal.State = domain.ContentRemoving
	}
	switch {
	case in.User.IsZero() == (in.Author.ID == ""):
		return s, domain.InvalidField("author",
			"Provide either author.id for an external author, or user for an account.")
	case in.Hours != nil && !in.Until.IsZero():
		return s, domain.InvalidField("until", "Provide either hours or until.")
	case in.Hours != nil:
		s.Until, err = endAfter(c.At, *in.Hours)
	}
	kindErr := s.Kind.UnmarshalText([]byte(in.Kind))
	return s, cmp.Or(kindErr, err)
}

// List returns the active sanctions of the path's space or of the server, or with ?author= or ?user= one author's
// active and recent sanctions.
func (g *Handlers) List(c *edge.Call) error {
	author, err := authorInQuery(c)
	if err != nil {
		return err
	}
	var found domain.SanctionPage
	if author.IsZero() {
		found, _, err = g.active(c)
	} else if _, err = c.Page("sanctions of an author"); err == nil { // it has one page, so every cursor is refused
		found.Sanctions, err = g.Services.Sanctions.SanctionsOf(c.Context(), author)
		found.Sanctions = slices.DeleteFunc(found.Sanctions, func(s domain.Sanction) bool {
			return c.Space != nil && s.Space != c.Slug()
		})
	}
	if err != nil {
		return domain.Wrap("sanctions.List", err)
	}
	return c.Reply(http.StatusOK, listOf(c, &found))
}

// authorInQuery returns the author that a list is limited to, or the zero ID.
func authorInQuery(c *edge.Call) (id domain.ID, err error) {
	external, err := c.Query("author")
	user, userErr := c.Query("user")
	switch {
	case err != nil || userErr != nil:
		return id, cmp.Or(err, userErr)
	case external != "" && (user != "" || c.Space == nil):
		return id, domain.InvalidField("author", "The author parameter needs a space, and cannot be used with user.")
	case external != "":
		return externalAuthor(c.Slug(), external), nil
	case id.UnmarshalText([]byte(user)) != nil:
		return id, domain.InvalidField("user", "This is not a valid ID.")
	}
	return id, nil
}

func listOf(c *edge.Call, found *domain.SanctionPage) *api.List[api.Sanction] {
	out := &api.List[api.Sanction]{Items: make([]api.Sanction, len(found.Sanctions)), Next: found.Next}
	for i := range found.Sanctions {
		out.Items[i] = api.SanctionOf(&found.Sanctions[i], c.At)
	}
	return out
}

// Own returns the caller's active and recent sanctions.
func (g *Handlers) Own(c *edge.Call) error {
	own, err := c.OwnSanctions()
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &api.List[api.Sanction]{Items: own})
}

// Get returns one sanction to a moderator of its scope, or to its account.
func (g *Handlers) Get(c *edge.Call) error {
	s, staff, err := g.find(c)
	if err != nil {
		return err
	}
	if !staff {
		return c.Reply(http.StatusOK, c.OwnSanction(&s))
	}

	noticed, err := g.noticeTickets(c, &s)
	if err != nil {
		return err
	}
	out := api.SanctionOf(&s, c.At)
	out.NoticeTickets = legalnotices.IDs(noticed)
	return c.Reply(http.StatusOK, out)
}

// Lift ends a sanction. Content that it removed stays removed.
func (g *Handlers) Lift(c *edge.Call) error { return g.end(c, domain.LiftSanction{}) }

// Undo ends a sanction and restores the content that it removed.
func (g *Handlers) Undo(c *edge.Call) error { return g.end(c, domain.LiftSanction{Restore: true}) }

func (g *Handlers) end(c *edge.Call, cmd domain.LiftSanction) error {
	s, err := g.findAsStaff(c)
	if err == nil {
		s, err = g.lift(c, s, cmd)
	}
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, api.SanctionOf(&s, c.At))
}

// Appeal opens a ticket against a sanction, and returns the sanction with the ticket's ID.
func (g *Handlers) Appeal(c *edge.Call) error {
	var in api.SanctionAppeal
	s, _, err := g.find(c)
	if err = cmp.Or(err, c.JSON(&in)); err != nil {
		return err
	}
	made, err := g.appeal(c, &s, in.Text)
	if err != nil {
		return err
	}
	s.Appeal = made.Ticket.ID
	c.SetLocation("/api/tickets/", s.Appeal)
	return c.Reply(http.StatusCreated, c.OwnSanction(&s))
}
