package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends each request to the leader of the responsible posts shard.
type Client struct{ sys *system.System }

var _ domain.PostService = Client{}

// NewClient returns a client for the posts service.
func NewClient(sys *system.System) Client { return Client{sys} }

// CreatePost implements domain.PostService.
func (c Client) CreatePost(ctx context.Context, cmd domain.CreatePost) (domain.Created, error) {
	r, pos, err := system.Command[domain.Created](ctx, c.sys, Name, cmd.ID.Slot(), opCreate, &cmd)
	r.Position = pos
	return r, err
}

// EditPost implements domain.PostService.
func (c Client) EditPost(ctx context.Context, cmd domain.EditPost) (domain.PostChange, error) {
	r, pos, err := system.Command[domain.PostChange](ctx, c.sys, Name, cmd.ID.Slot(), opEdit, &cmd)
	r.Position = pos
	return r, err
}

// DeletePost implements domain.PostService.
func (c Client) DeletePost(ctx context.Context, cmd domain.DeleteItem) (domain.PostChange, error) {
	r, pos, err := system.Command[domain.PostChange](ctx, c.sys, Name, cmd.ID.Slot(), opDelete, &cmd)
	r.Position = pos
	return r, err
}

// Post implements domain.PostService.
func (c Client) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	return system.Query[domain.Post](ctx, c.sys, Name, id.Slot(), opPost, &byID{id})
}
