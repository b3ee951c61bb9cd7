package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// removeForOperator is removeUser without the owner's proof. It also deletes a disabled account.
func (s *service) removeForOperator(tx *shard.Tx, c *removeCommand) (domain.User, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Only an operator can delete another user's account.")
	}

	a, err := find(&tx.View, c.User)
	if err != nil || a.User.Removed {
		return a.User, err
	}
	if a.User.Roles.Moderates() {
		return domain.User{}, domain.Errorf(domain.Conflict,
			"A moderator's or operator's account cannot be deleted. Remove their roles first.")
	}

	recordOwner(tx, c.User.Slot(), c.Address, c.User)
	a.User.Erasure = widenErasure(tx, domain.ContentErasure{}, c.Erasure)
	s.eraseAndRelease(tx, &a)
	return a.User, nil
}

// DeleteAccount deletes an account on behalf of a server operator. It is Conflict for the server's staff.
func (c Client) DeleteAccount(ctx context.Context, by domain.Principal, cmd domain.RemoveUser) (domain.User, error) {
	return c.remove(ctx, removeCommand{RemoveUser: cmd, By: &by})
}
