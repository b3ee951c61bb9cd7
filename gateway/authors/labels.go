package authors

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// addLabel gives an author a label for a number of days, or without an end if that is 0.
func (g *Handlers) addLabel(c *edge.Call, s subject, name string, days int) (domain.AuthorLabel, error) {
	var faults domain.Fields
	domain.CheckAuthorLabel(&faults, name)
	if days < 0 || days > domain.MaxAuthorLabelDays {
		faults.Add("days", "Enter a number of days from 1 to 3650, or none for a label without an end.")
	}
	if err := faults.Err(); err != nil {
		return domain.AuthorLabel{}, err
	}

	if s.externalID == "" { // a ticket can outlast the ID of an external author
		if _, err := g.Services.Users.User(c.Context(), s.id); err != nil {
			return domain.AuthorLabel{}, domain.Wrap("authors.addLabel", err)
		}
	}
	return g.changeLabel(c, s, domain.AuthorLabel{Name: name}, days)
}

// removeLabel removes a label, and keeps rules from adding it again for some time.
func (g *Handlers) removeLabel(c *edge.Call, s subject, name string) error {
	var faults domain.Fields
	domain.CheckAuthorLabel(&faults, name)
	if err := faults.Err(); err != nil {
		return err
	}

	_, err := g.changeLabel(c, s, domain.AuthorLabel{Name: name, Removed: true}, domain.LabelRemovalDays)
	return err
}

// changeLabel completes and stores a label or its removal, which ends after a number of days unless that is 0.
func (g *Handlers) changeLabel(c *edge.Call, s subject, l domain.AuthorLabel, days int) (domain.AuthorLabel, error) {
	if s.id == c.Caller.User {
		return l, domain.Errorf(domain.Forbidden, "You cannot change your own labels.")
	}
	meta, err := c.Meta()
	if err != nil {
		return l, err
	}

	l.Author = s.id
	l.ExternalID = s.externalID
	l.Space = s.space
	l.By = c.Caller.User
	l.SetTerm(c.At, days)

	cmd := domain.ChangeAuthorLabel{Meta: meta, Label: l}
	created, err := g.Services.AuthorLabels.ChangeAuthorLabel(c.Context(), cmd)
	l.SetTerm(created, days) // a retry gets the first attempt's times
	return l, domain.Wrap("authors.changeLabel", err)
}

// CreateLabel gives an author a label in the path's space, or in the default space.
func (g *Handlers) CreateLabel(c *edge.Call) error {
	var in api.NewAuthorLabel
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.find(c, in.User, in.Author.ID)
	if err != nil {
		return err
	}

	l, err := g.addLabel(c, s, in.Name, in.Days)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusCreated, g.AuthorLabelOf(c, &l))
}

// DeleteLabel removes the label ?name= from ?user= or ?author=.
func (g *Handlers) DeleteLabel(c *edge.Call) error {
	name, err := c.Query("name")
	if err != nil {
		return err
	}
	user, externalID, err := authorInQuery(c)
	if err != nil {
		return err
	}
	s, err := g.find(c, user, externalID)
	if err != nil {
		return err
	}

	if err := g.removeLabel(c, s, name); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// ListLabels returns a page of the labels that are in force in the path's space, or in all spaces.
func (g *Handlers) ListLabels(c *edge.Call) error {
	filter, err := g.labelFilter(c)
	if err != nil {
		return err
	}
	scope := "author-labels/" + filter.Space + "/" + filter.Author.String() + "/" + filter.Name
	page, err := c.Page(scope)
	if err != nil {
		return err
	}

	found, err := g.Services.AuthorLabels.AuthorLabels(c.Context(), filter, page)
	if err != nil {
		return domain.Wrap("authors.ListLabels", err)
	}

	out := api.List[api.AuthorLabel]{Items: []api.AuthorLabel{}, Next: c.Next(scope, found.Next)}
	for i := range found.Labels {
		if l := &found.Labels[i]; l.Author != c.Caller.User {
			out.Items = append(out.Items, g.AuthorLabelOf(c, l))
		}
	}
	return c.Reply(http.StatusOK, &out)
}

// labelFilter reads the optional ?name=, ?user= and ?author=.
func (g *Handlers) labelFilter(c *edge.Call) (f domain.AuthorLabelFilter, err error) {
	f = domain.AuthorLabelFilter{At: c.At, Space: c.Slug(), AllSpaces: c.Space == nil}
	if f.Name, err = c.Query("name"); err != nil {
		return f, err
	}

	var faults domain.Fields
	if f.Name != "" {
		domain.CheckAuthorLabel(&faults, f.Name)
	}
	user, externalID, err := authorInQuery(c)
	if err = cmp.Or(err, faults.Err()); err != nil {
		return f, err
	}
	if user.IsZero() && externalID == "" {
		return f, nil
	}

	s, err := g.find(c, user, externalID)
	f.Author = s.id
	return f, err
}

// submitLabel handles the form that adds a label. It accepts capitals, which phones put at the start of a field.
func (g *Handlers) submitLabel(c *edge.Call, f *edge.Form, s subject) error {
	days := 0
	if text := strings.TrimSpace(f.Get("label-days")); text != "" {
		var err error
		if days, err = strconv.Atoi(text); err != nil || days == 0 {
			days = -1 // addLabel refuses it
		}
	}

	_, err := g.addLabel(c, s, strings.ToLower(strings.TrimSpace(f.Get("label"))), days)
	return err
}

// submitUnlabel handles a button that removes a label. Its value is "SPACE/NAME", because the server's moderators see
// the labels of all spaces.
func (g *Handlers) submitUnlabel(c *edge.Call, value string, s subject) error {
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return domain.Wrap("authors.submitUnlabel", err)
	}

	space, name, _ := strings.Cut(value, "/")
	if !moderated.Has(space) {
		return edge.NotFound()
	}
	s.space = space
	c.AuditSpace(space)
	return g.removeLabel(c, s, name)
}
