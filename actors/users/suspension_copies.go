package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableCopies records who has inherited an account's suspension, so that the copies can end with it. It maps the source
// account's ID, the inheriting account's ID → end of the copy.
const tableCopies = 'c'

type suspensionCopy struct {
	User  domain.ID `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint"`
}

type recordCopyCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Source      domain.ID      `cbor:"2,keyasint"`
	Copy        suspensionCopy `cbor:"3,keyasint"`
}

// inheritedFrom reports whether a user, who did not have the source's suspension before, has inherited it.
func inheritedFrom(source, u *domain.User) bool {
	return !u.Suspension.Until.IsZero() && u.Suspension.Until.Equal(source.Suspension.Until)
}

func storeCopy(tx *shard.Tx, source domain.ID, c suspensionCopy) {
	tx.Put(shard.KeyOf(tableCopies, source, c.User[:]), c.Until)
}

func recordCopy(tx *shard.Tx, c *recordCopyCommand) (struct{}, error) {
	storeCopy(tx, c.Source, c.Copy)
	return struct{}{}, nil
}

func suspensionCopies(v *shard.View, q *byID) (all []suspensionCopy, _ error) {
	prefix := shard.KeyOf(tableCopies, q.ID)
	v.Scan(prefix, func(k shard.Key, decode func(any)) bool {
		c := suspensionCopy{User: domain.ID(k[len(prefix):])}
		decode(&c.Until)
		all = append(all, c)
		return true
	})
	return all, nil
}

// recordCopy records that a user has inherited the source's suspension, if they have. A failure must not fail the
// completed sign-up. It leaves a copy that a moderator has to lift separately.
func (c Client) recordCopy(ctx context.Context, source, u *domain.User) {
	if !inheritedFrom(source, u) {
		return
	}

	cmd := &recordCopyCommand{Source: source.ID, Copy: suspensionCopy{u.ID, u.Suspension.Until}}
	_, _, _ = system.Command[struct{}](ctx, c.sys, Name, source.ID.Slot(), opRecordCopy, cmd)
}

// SuspensionCopies returns the accounts that have inherited a suspension from the source, each with the end of its
// copy. A copy may have been lifted or replaced since.
func (c Client) SuspensionCopies(ctx context.Context, source domain.ID) (map[domain.ID]time.Time, error) {
	all, err := system.Query[[]suspensionCopy](ctx, c.sys, Name, source.Slot(), opSuspensionCopies, &byID{source})
	ends := make(map[domain.ID]time.Time, len(all))
	for _, copied := range all {
		ends[copied.User] = copied.Until
	}
	return ends, err
}
