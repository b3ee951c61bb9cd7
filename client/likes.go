package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// Likes is an item's like count, and whether the caller likes it.
type Likes = api.Likes

// LikePost likes a published post. Repeating it changes nothing.
func (c *Client) LikePost(ctx context.Context, post domain.ID) (Likes, error) {
	return c.like(ctx, http.MethodPut, "/api/posts/"+post.String())
}

// UnlikePost removes the caller's like from a post.
func (c *Client) UnlikePost(ctx context.Context, post domain.ID) (Likes, error) {
	return c.like(ctx, http.MethodDelete, "/api/posts/"+post.String())
}

// LikeComment likes a published comment. Repeating it changes nothing.
func (c *Client) LikeComment(ctx context.Context, post, id domain.ID) (Likes, error) {
	return c.like(ctx, http.MethodPut, comments(post)+"/"+id.String())
}

// UnlikeComment removes the caller's like from a comment.
func (c *Client) UnlikeComment(ctx context.Context, post, id domain.ID) (Likes, error) {
	return c.like(ctx, http.MethodDelete, comments(post)+"/"+id.String())
}

func (c *Client) like(ctx context.Context, method, itemPath string) (Likes, error) {
	var likes Likes
	rep, err := c.call(ctx, request{method: method, path: itemPath + "/like", keyed: true}, &likes)
	likes.Meta = rep.meta()
	return likes, err
}
