package edge

import (
	"context"

	"ticketing/domain"
)

// AccountDeleter deletes accounts without their owners' proof, from [domain.Format9] on.
type AccountDeleter interface {
	// DeleteAccount is Forbidden unless by is a server operator, and Conflict for an account of the server's staff.
	DeleteAccount(ctx context.Context, by domain.Principal, cmd domain.RemoveUser) (domain.User, error)
}

// ContentEraser deletes the posts and comments of deleted accounts.
type ContentEraser interface {
	// StartErasure stores a job that deletes the content, and can be repeated. Before [domain.Format11] it deletes the
	// content itself, and stops when ctx ends.
	StartErasure(ctx context.Context, account domain.ID, content domain.ContentErasure) error
	// AwaitErasure reports whether the account's job has finished, and this node's reads show it. It returns false when
	// ctx ends, and at once if the job is stopped.
	AwaitErasure(ctx context.Context, account domain.ID) bool
	// ContentErasures returns the unfinished jobs.
	ContentErasures(ctx context.Context) ([]domain.ErasureProgress, error)
}
