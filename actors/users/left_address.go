package users

import (
	"context"
	"math/rand/v2"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A changed email address is indexed in another slot than its account, so deleting the account takes a second command.
// Without that command, the address would stay stored and could never sign up again.

// tableLeftAddress maps user ID → the address that a deleted account has yet to release.
const tableLeftAddress = 'E'

func leftAddressKey(user domain.ID) shard.Key { return shard.KeyOf(tableLeftAddress, user) }

// eraseAndRelease erases an account, and records its address if another slot must release it.
func (s *service) eraseAndRelease(tx *shard.Tx, a *account) {
	u := &a.User
	if u.Email != "" && !tx.Has(emailKey(u.ID.Slot(), u.Email)) {
		tx.Put(leftAddressKey(u.ID), u.Email)
	}
	s.erase(tx, a)
}

func leftAddress(v *shard.View, q *byID) (email string, _ error) {
	v.Get(leftAddressKey(q.ID), &email)
	return email, nil
}

type forgetAddressCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	User        domain.ID `cbor:"2,keyasint"`
}

func forgetAddress(tx *shard.Tx, c *forgetAddressCommand) (none struct{}, _ error) {
	if tx.Has(leftAddressKey(c.User)) {
		tx.Delete(leftAddressKey(c.User))
	}
	return none, nil
}

// ReleaseLeftAddress releases the address of an account whose deletion was interrupted. It does nothing for any other
// account.
func (c Client) ReleaseLeftAddress(ctx context.Context, user domain.ID) error {
	email, err := system.Query[string](ctx, c.sys, Name, user.Slot(), opLeftAddress, &byID{user})
	if err != nil || email == "" {
		return err
	}

	m := domain.Meta{ID: domain.NewCommandID(c.now(), rand.Uint64()), At: c.commandTime()}
	if err := c.release(ctx, m, user, email, time.Time{}); err != nil {
		return err
	}
	return c.forgetAddress(ctx, user)
}

// forgetAddress records that a deleted account has released its address.
func (c Client) forgetAddress(ctx context.Context, user domain.ID) error {
	cmd := &forgetAddressCommand{Meta: domain.Meta{At: c.commandTime()}, User: user}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, user.Slot(), opForgetAddress, cmd)
	return err
}
