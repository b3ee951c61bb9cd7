package users

import (
	"context"
	"slices"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// unclaimed reports whether an imported account is still only a byline: nobody can sign in to it, and no operator or
// moderator has given it a role, disabled it or suspended it.
func unclaimed(v *shard.View, id domain.ID) bool {
	a, err := find(v, id)
	u := &a.User
	return err == nil && a.Hash == "" && a.Foreign == "" && !u.Verified && !u.Removed && !u.Disabled &&
		u.Roles == domain.RoleUser && u.Suspension.Until.IsZero()
}

func listImported(v *shard.View, q *importlog.Query) ([]domain.ID, error) {
	ids, err := importlog.List(v, q)
	return slices.DeleteFunc(ids, func(id domain.ID) bool { return !q.All && !unclaimed(v, id) }), err
}

type erasedAccount struct {
	ID     domain.ID `cbor:"1,keyasint"`
	Handle string    `cbor:"2,keyasint,omitempty"`
}

// undoImport does not record the accounts as previous owners of their addresses, which would keep a later import from
// storing the authors again.
func (s *service) undoImport(tx *shard.Tx, c *importlog.Undo) (erased []erasedAccount, _ error) {
	c.Apply(tx, func(id domain.ID) bool {
		if !unclaimed(&tx.View, id) {
			return false
		}
		a, _ := find(&tx.View, id)
		erased = append(erased, erasedAccount{id, a.User.Handle})
		s.erase(tx, &a)
		tx.Delete(baselineKey(id, rowAccount))
		return true
	})
	return erased, nil
}

func releaseHandle(tx *shard.Tx, c *claimCommand) (struct{}, error) {
	var have handleClaim
	if tx.Get(handleKey(c.Hash), &have) && have.User == c.User {
		tx.Delete(handleKey(c.Hash))
	}
	return struct{}{}, nil
}

// Imported lists the unclaimed accounts that an import created in a slot.
func (c Client) Imported(ctx context.Context, q importlog.Query) ([]domain.ID, error) {
	return system.Query[[]domain.ID](ctx, c.sys, Name, q.Slot, opListImported, &q)
}

// UndoImport deletes unclaimed accounts that an import created, and returns their number. Their handles are released
// at once, so that a repeated import can take them.
func (c Client) UndoImport(ctx context.Context, cmd importlog.Undo) (int, error) {
	erased, _, err := system.Command[[]erasedAccount](ctx, c.sys, Name, cmd.Records[0].Slot(), opUndoImport, &cmd)
	for _, a := range erased {
		if a.Handle != "" && err == nil {
			release := claimCommand{Hash: c.handleHash(a.Handle), User: a.ID}
			_, _, err = system.Command[struct{}](ctx, c.sys, Name, release.Hash.slot(), opReleaseHandle, &release)
		}
	}
	return len(erased), err
}
