package moderation

import (
	"context"
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends requests to the leaders of the moderation shards.
type Client struct {
	sys      *system.System
	replayer domain.Replayer
}

var _ domain.ModerationService = Client{}

// NewClient returns a client. replayer recomputes outcomes on this node.
func NewClient(sys *system.System, replayer domain.Replayer) Client {
	return Client{sys, replayer}
}

// Decisions implements domain.ModerationService.
func (c Client) Decisions(ctx context.Context, author, subject domain.ID) ([]domain.Decision, error) {
	return system.Query[[]domain.Decision](ctx, c.sys, Name, author.Slot(), opDecisions, &bySubject{author, subject})
}

// TakeGeneration moves one shard to a rule set, unless it has a newer one. It returns the
// generation that the shard then has.
func (c Client) TakeGeneration(ctx context.Context, index, shards int, set domain.RuleSet) (uint64, error) {
	cmd := &takeGeneration{Shard: index, Set: set}
	cmd.ID = domain.DerivedCommandID("generation", binary.BigEndian.AppendUint64(nil, set.Generation),
		[]byte{byte(index)})
	g, _, err := system.Command[uint64](ctx, c.sys, Name, slotOf(index, shards), opTakeGeneration, cmd)
	return g, err
}

// Generation returns the generation of a shard's current rule set.
func (c Client) Generation(ctx context.Context, index, shards int) (uint64, error) {
	return system.Query[uint64](ctx, c.sys, Name, slotOf(index, shards), opGeneration, &whichGeneration{})
}

// slotOf returns the first slot of the shard with an index.
func slotOf(index, shards int) domain.Slot {
	return domain.Slot(index * domain.Slots / shards)
}
