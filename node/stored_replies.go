package node

import (
	"context"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/system"
)

// storedReplies implements edge.StoredReplies.
type storedReplies struct{ sys *system.System }

func (r storedReplies) ControlReply(ctx context.Context, m domain.Meta) (*domain.StoredReply, error) {
	return r.sys.StoredReply(ctx, control.Name, 0, m)
}

func (r storedReplies) UploadReply(ctx context.Context, owner domain.ID, m domain.Meta) (*domain.StoredReply, error) {
	return r.sys.StoredReply(ctx, moderation.Name, owner.Slot(), m)
}
