package system

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// StoredReply returns the reply of a committed command, or nil. Like a repetition of the command, it records a position
// that includes the command's effects, and it returns Reused if the ID was used with another body.
func (s *System) StoredReply(ctx context.Context, service string, slot domain.Slot,
	m domain.Meta) (*domain.StoredReply, error) {
	found, position, err := ask[shard.FoundReply](ctx, s, service, slot, shard.OpFindReply, &m)
	if err != nil || len(found.Reply) == 0 {
		return nil, err
	}

	domain.RecordPosition(ctx, position)
	return &domain.StoredReply{
		Note:   found.Note,
		Decode: func(reply any) error { return domain.Wrap(service, wire.Unmarshal(found.Reply, reply)) },
	}, nil
}
