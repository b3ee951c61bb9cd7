package client

import (
	"cmp"
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

const categoriesPath = "/api/categories"

// The types of categories.
type (
	Category       = api.Category
	CategoryChange = api.CategoryChange
)

func categoryPath(slug string) string { return categoriesPath + "/" + url.PathEscape(slug) }

// Categories lists the categories of the main forum in display order.
func (c *Client) Categories(ctx context.Context) ([]Category, error) {
	var out api.List[Category]
	_, err := c.get(ctx, categoriesPath, nil, &out)
	return out.Items, err
}

// CreateCategory adds a category, or restores a deleted one with the same name. It requires the operator role.
func (c *Client) CreateCategory(ctx context.Context, in CategoryChange) (out Category, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: categoriesPath, keyed: true}, in, &out)
	return out, err
}

// ChangeCategory updates a category, which keeps its slug. It requires the operator role.
func (c *Client) ChangeCategory(ctx context.Context, slug string, in CategoryChange) (out Category, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: categoryPath(slug), keyed: true}, in, &out)
	return out, err
}

// DeleteCategory deletes a category, and leaves its topics in the forum. It requires the operator role.
func (c *Client) DeleteCategory(ctx context.Context, slug string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: categoryPath(slug), keyed: true}, nil)
	return err
}

// MovePostToCategory moves a topic to a category of the main forum, or to none if the slug is empty. It requires the
// moderator role.
func (c *Client) MovePostToCategory(ctx context.Context, id domain.ID, slug string) (Post, error) {
	r := request{method: http.MethodPut, path: "/api/posts/" + id.String() + "/space", keyed: true}
	return c.post(ctx, r, api.PostMove{Space: "-", Category: cmp.Or(slug, "-")})
}

// CategoryTopics is [Client.Topics] for one category.
func (c *Client) CategoryTopics(ctx context.Context, slug string, p Page) (List[Topic], error) {
	return list[Topic](ctx, c, "/api/topics", url.Values{"category": {slug}}, p)
}

// FollowCategory notifies the user of new posts and comments in a category.
func (c *Client) FollowCategory(ctx context.Context, slug string) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodPut, path: categoryPath(slug) + "/follow", keyed: true}, nil)
	return rep.meta(), err
}

// UnfollowCategory reverses [Client.FollowCategory]. It succeeds whether or not the user follows the category.
func (c *Client) UnfollowCategory(ctx context.Context, slug string) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodDelete, path: categoryPath(slug) + "/follow", keyed: true}, nil)
	return rep.meta(), err
}
