package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The types of author labels.
type (
	AuthorLabel    = api.AuthorLabel
	NewAuthorLabel = api.NewAuthorLabel
)

// AuthorLabelFilter selects labels by their author, their name or both. The zero value selects all labels.
type AuthorLabelFilter struct {
	Author string    // an external author's ID; needs a space
	User   domain.ID // an account
	Name   string
}

func (f AuthorLabelFilter) query() url.Values {
	query := SanctionFilter{Author: f.Author, User: f.User}.query()
	if f.Name != "" {
		query.Set("name", f.Name)
	}
	return query
}

func authorLabelsPath(space string) string {
	if space == "" {
		return "/api/author-labels"
	}
	return "/api/spaces/" + url.PathEscape(space) + "/author-labels"
}

// CreateAuthorLabel gives an author a label in a space, or with an empty space in the default space. If the author has
// the label, it replaces the label's source and end.
func (c *Client) CreateAuthorLabel(ctx context.Context, space string, in NewAuthorLabel) (l AuthorLabel, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: authorLabelsPath(space), keyed: true}, in, &l)
	return l, err
}

// AuthorLabels lists the labels that are in force in a space, or with an empty space in all of them.
func (c *Client) AuthorLabels(ctx context.Context, space string, f AuthorLabelFilter,
	p Page) (api.List[AuthorLabel], error) {
	return list[AuthorLabel](ctx, c, authorLabelsPath(space), f.query(), p)
}

// DeleteAuthorLabel removes a label, and keeps rules from adding it for 30 days. label must have an author and a name.
func (c *Client) DeleteAuthorLabel(ctx context.Context, space string, label AuthorLabelFilter) error {
	r := request{method: http.MethodDelete, path: authorLabelsPath(space), query: label.query(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}
