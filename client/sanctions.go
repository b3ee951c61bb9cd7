package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The types of sanctions.
type (
	Sanction         = api.Sanction
	NewSanction      = api.NewSanction
	SanctionedAuthor = api.SanctionedAuthor
)

// SanctionFilter selects one author's active and recent sanctions. The zero value selects all active sanctions.
type SanctionFilter struct {
	Author string    // an external author's ID; needs a space
	User   domain.ID // an account
}

func sanctionsPath(space string) string {
	if space == "" {
		return "/api/sanctions"
	}
	return "/api/spaces/" + url.PathEscape(space) + "/sanctions"
}

// CreateSanction warns, pre-moderates, mutes or bans someone in a space. With an empty space it is server-wide.
func (c *Client) CreateSanction(ctx context.Context, space string, in NewSanction) (s Sanction, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: sanctionsPath(space), keyed: true}, in, &s)
	return s, err
}

// Sanctions lists the sanctions in a space. With an empty space it lists those of the whole server.
func (c *Client) Sanctions(ctx context.Context, space string, f SanctionFilter, p Page) (api.List[Sanction], error) {
	return list[Sanction](ctx, c, sanctionsPath(space), f.query(), p)
}

func (f SanctionFilter) query() url.Values {
	query := url.Values{}
	if f.Author != "" {
		query.Set("author", f.Author)
	}
	if !f.User.IsZero() {
		query.Set("user", f.User.String())
	}
	return query
}

// OwnSanctions lists the caller's active and recent sanctions, newest first.
func (c *Client) OwnSanctions(ctx context.Context) ([]Sanction, error) {
	l, err := list[Sanction](ctx, c, "/api/users/me/sanctions", nil, Page{})
	return l.Items, err
}

// Sanction returns a sanction, with the progress of its removal of content.
func (c *Client) Sanction(ctx context.Context, id domain.ID) (s Sanction, err error) {
	_, err = c.get(ctx, "/api/sanctions/"+id.String(), nil, &s)
	return s, err
}

// LiftSanction ends a sanction. Content that it removed stays removed.
func (c *Client) LiftSanction(ctx context.Context, id domain.ID) (s Sanction, err error) {
	_, err = c.call(ctx, request{method: http.MethodDelete, path: "/api/sanctions/" + id.String(), keyed: true}, &s)
	return s, err
}

// UndoSanction ends a sanction, and begins to restore the content that it removed.
func (c *Client) UndoSanction(ctx context.Context, id domain.ID) (s Sanction, err error) {
	path := "/api/sanctions/" + id.String() + "/undo"
	_, err = c.call(ctx, request{method: http.MethodPost, path: path, keyed: true}, &s)
	return s, err
}

// AppealSanction appeals the caller's own sanction, or an external author's on their behalf. The result's Appeal is the
// ID of the new ticket.
func (c *Client) AppealSanction(ctx context.Context, id domain.ID, text string) (s Sanction, err error) {
	r := request{method: http.MethodPost, path: "/api/sanctions/" + id.String() + "/appeal", keyed: true}
	_, err = c.send(ctx, r, api.SanctionAppeal{Text: text}, &s)
	return s, err
}
