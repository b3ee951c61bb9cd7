package authors

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// subject is an author in a space.
type subject struct {
	id                domain.ID
	externalID, space string
}

// find returns the account or the external author that a request names in its space.
func (g *Handlers) find(c *edge.Call, user domain.ID, externalID string) (subject, error) {
	s := subject{user, externalID, c.Slug()}
	switch {
	case user.IsZero() == (externalID == ""):
		return s, domain.InvalidField("author", "Name either an external author, or a user by their ID.")
	case externalID == "":
		u, err := g.Services.Users.User(c.Context(), user)
		if err == nil {
			err = c.RequireName(&u)
		}
		return s, domain.Wrap("authors.find", err)
	case c.Space == nil:
		return s, domain.InvalidField("author", "An external author belongs to one space. Use that space's route.")
	}
	var f domain.Fields
	domain.ValidateExternalID(&f, "author.id", externalID)
	s.id = (&domain.OutsideText{Space: s.space, Writer: externalID}).Author().ID
	return s, f.Err()
}

// authorInQuery reads ?user= and ?author=, which may both be missing.
func authorInQuery(c *edge.Call) (user domain.ID, externalID string, err error) {
	externalID, err = c.Query("author")
	text, failed := c.Query("user")
	if err = cmp.Or(err, failed); err != nil || text == "" {
		return user, externalID, err
	}

	if user, err = domain.ParseID(text); err != nil {
		return user, externalID, domain.InvalidField("user", "This is not an account's ID.")
	}
	return user, externalID, nil
}

func (g *Handlers) addNote(c *edge.Call, s subject, text string) (n domain.AuthorNote, err error) {
	meta, err := c.Meta()
	if err = cmp.Or(domain.CheckTicketText("text", text), err); err != nil {
		return n, err
	}
	if s.id == c.Caller.User {
		return n, domain.Errorf(domain.Forbidden, "You cannot add a note about yourself.")
	}

	u, err := g.Services.Query.User(c.Context(), s.id)
	if err != nil && domain.KindOf(err) != domain.NotFound { // external authors have no account
		return n, domain.Wrap("authors.addNote", err)
	}
	if u.Removed { // nothing would erase the note
		return n, domain.Errorf(domain.Conflict, "This account was deleted.")
	}
	n = domain.AuthorNote{
		ID:         c.NewID(s.id.Slot(), meta),
		Author:     s.id,
		ExternalID: s.externalID,
		Space:      s.space,
		Text:       strings.TrimSpace(text),
		By:         c.Caller.User,
		CreatedAt:  c.At,
	}
	id, err := g.Services.AuthorNotes.ChangeAuthorNote(c.Context(), domain.ChangeAuthorNote{Meta: meta, Note: n})
	n.ID, n.CreatedAt = id, id.Time() // a retry gets the first attempt's
	return n, domain.Wrap("authors.addNote", err)
}

// deleteNote deletes a note in a space that the caller moderates.
func (g *Handlers) deleteNote(c *edge.Call, id domain.ID) error {
	const op = "authors.deleteNote"
	notes, err := g.Services.AuthorNotes.AuthorNotes(c.Context(), id.Slot(), domain.ID{})
	if err != nil {
		return domain.Wrap(op, err)
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return domain.Wrap(op, err)
	}
	i := slices.IndexFunc(notes, func(n domain.AuthorNote) bool {
		return n.ID == id && moderated.Has(n.Space) && n.Author != c.Caller.User
	})
	if i < 0 {
		return domain.Errorf(domain.NotFound, "Note not found.")
	}
	c.AuditSpace(notes[i].Space)
	_, err = g.Services.AuthorNotes.ChangeAuthorNote(c.Context(), domain.ChangeAuthorNote{
		Meta:   c.FreshMeta(),
		Note:   domain.AuthorNote{ID: id, Author: notes[i].Author},
		Delete: true,
	})
	return domain.Wrap(op, err)
}

// CreateNote adds a note in the path's space, or in the default space.
func (g *Handlers) CreateNote(c *edge.Call) error {
	var in api.NewAuthorNote
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.find(c, in.User, in.Author.ID)
	if err != nil {
		return err
	}
	n, err := g.addNote(c, s, in.Text)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusCreated, g.AuthorNoteOf(c, &n))
}

// ListNotes returns the notes about ?user= or ?author= in the path's space, or in all spaces.
func (g *Handlers) ListNotes(c *edge.Call) error {
	user, externalID, err := authorInQuery(c)
	if err != nil {
		return err
	}
	s, err := g.find(c, user, externalID)
	if err != nil {
		return err
	}
	notes, err := g.AuthorNotes(c, s.id, edge.SpaceSet{All: c.Space == nil, Spaces: []string{s.space}})
	return c.Respond(&api.List[api.AuthorNote]{Items: edge.OrEmpty(notes)}, err)
}

// DeleteNote erases a note.
func (g *Handlers) DeleteNote(c *edge.Call) error {
	id, err := c.ID("id")
	if err == nil {
		err = g.deleteNote(c, id)
	}
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}
