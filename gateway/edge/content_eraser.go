package edge

import (
	"context"

	"ticketing/domain"
)

// ContentEraser deletes the posts and comments of deleted accounts.
type ContentEraser interface {
	// StartErasure stores a job that deletes the content, and can be repeated.
	StartErasure(ctx context.Context, account domain.ID, content domain.ContentErasure) error
	// AwaitErasure reports whether the account's job has finished, and this node's reads show it. It returns false when
	// ctx ends, and at once if the job is stopped.
	AwaitErasure(ctx context.Context, account domain.ID) bool
	// ContentErasures returns the unfinished jobs.
	ContentErasures(ctx context.Context) ([]domain.ErasureProgress, error)
}
