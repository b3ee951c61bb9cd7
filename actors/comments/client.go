package comments

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends each request to the leader of the responsible comments shard.
type Client struct{ sys *system.System }

var _ domain.CommentService = Client{}

// NewClient returns a client for the comments service.
func NewClient(sys *system.System) Client { return Client{sys} }

// CreateComment implements domain.CommentService.
func (c Client) CreateComment(ctx context.Context, cmd domain.CreateComment) (domain.Created, error) {
	r, pos, err := system.Command[domain.Created](ctx, c.sys, Name, cmd.ID.Slot(), opCreate, &cmd)
	r.Position = pos
	return r, err
}

// EditComment implements domain.CommentService.
func (c Client) EditComment(ctx context.Context, cmd domain.EditComment) (domain.CommentChange, error) {
	r, pos, err := system.Command[domain.CommentChange](ctx, c.sys, Name, cmd.ID.Slot(), opEdit, &cmd)
	r.Position = pos
	return r, err
}

// DeleteComment implements domain.CommentService.
func (c Client) DeleteComment(ctx context.Context, cmd domain.DeleteItem) (domain.CommentChange, error) {
	r, pos, err := system.Command[domain.CommentChange](ctx, c.sys, Name, cmd.ID.Slot(), opDelete, &cmd)
	r.Position = pos
	return r, err
}

// Comment implements domain.CommentService.
func (c Client) Comment(ctx context.Context, id domain.ID) (domain.Comment, error) {
	return system.Query[domain.Comment](ctx, c.sys, Name, id.Slot(), opComment, &byID{id})
}
