package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The types of notes and links.
type (
	AuthorNote    = api.AuthorNote
	NewAuthorNote = api.NewAuthorNote
	LinkedAuthor  = api.LinkedAuthor
	SamePerson    = api.SamePerson
)

func authorNotesPath(space string) string {
	if space == "" {
		return "/api/author-notes"
	}
	return "/api/spaces/" + url.PathEscape(space) + "/author-notes"
}

// CreateAuthorNote adds a note for the moderators of a space, or with an empty space for the server's.
func (c *Client) CreateAuthorNote(ctx context.Context, space string, in NewAuthorNote) (n AuthorNote, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: authorNotesPath(space), keyed: true}, in, &n)
	return n, err
}

// AuthorNotes lists the notes about one author in a space, or with an empty space in all of them.
func (c *Client) AuthorNotes(ctx context.Context, space string, about SanctionFilter) ([]AuthorNote, error) {
	l, err := list[AuthorNote](ctx, c, authorNotesPath(space), about.query(), Page{})
	return l.Items, err
}

// DeleteAuthorNote erases a note.
func (c *Client) DeleteAuthorNote(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: authorNotesPath("") + "/" + id.String()}, nil)
	return err
}

func linkedAuthorsPath(ticket domain.ID) string {
	return "/api/tickets/" + ticket.String() + "/linked-authors"
}

// LinkedAuthors lists the authors who are linked to a ticket's author, the banned ones first.
func (c *Client) LinkedAuthors(ctx context.Context, ticket domain.ID) ([]LinkedAuthor, error) {
	l, err := list[LinkedAuthor](ctx, c, linkedAuthorsPath(ticket), nil, Page{})
	return l.Items, err
}

// MarkLinkedAuthor says whether a linked author may be the same person as a ticket's author.
func (c *Client) MarkLinkedAuthor(ctx context.Context, ticket domain.ID, in SamePerson) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: linkedAuthorsPath(ticket)}, in, nil)
	return err
}
