package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A suspension outlives the deletion of its account. The next account that takes one of the account's addresses, or
// that the same SSO user creates, inherits a copy, which moderators then manage like any other suspension.

const (
	tableInherited  = 'i' // user id → end of the suspension that the user inherited last
	tableDeletedSSO = 'd' // slot, SSO address → id of the deleted account, while it is suspended
)

// inheritedReason replaces the moderator's reason, which anybody could otherwise read by signing up with the address.
const inheritedReason = "This ban was carried over from an earlier account."

type inheritCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	User        domain.ID         `cbor:"2,keyasint"`
	Suspension  domain.Suspension `cbor:"3,keyasint"`
}

// inherit applies another account's suspension, unless it would shorten the account's own. Staff are exempt. Each
// suspension is applied once, so that it stays lifted after a moderator lifts it.
func inherit(tx *shard.Tx, a *account, from domain.Suspension) {
	if !from.Active(tx.At()) || !from.Until.After(a.User.Suspension.Until) || a.User.Roles.Moderates() {
		return
	}
	var last time.Time
	key := shard.KeyOf(tableInherited, a.User.ID)
	if tx.Get(key, &last) && last.Equal(from.Until) {
		return
	}
	tx.Put(key, from.Until)
	a.User.Suspension = domain.Suspension{Until: from.Until, Reason: inheritedReason, By: from.By}
	logAccountAction(tx, a.User.ID, domain.Principal{ID: from.By.ID, Name: from.By.Name},
		domain.AccountEntry{Act: domain.ActSuspended, Text: inheritedReason, Until: from.Until})
	save(tx, a)
}

func (s *service) inheritSuspension(tx *shard.Tx, c *inheritCommand) (struct{}, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err == nil {
		inherit(tx, &a, c.Suspension)
	}
	return struct{}{}, err
}

// retainSuspension returns the part of an account's suspension that outlives its deletion, and remembers a suspended
// SSO user. The reason is dropped, because it may describe the person.
func retainSuspension(tx *shard.Tx, a *account) domain.Suspension {
	s := a.User.Suspension
	if !s.Active(tx.At()) {
		return domain.Suspension{}
	}
	if a.Foreign != "" {
		tx.Put(deletedSSOKey(a.User.ID, a.Foreign), a.User.ID)
	}
	return domain.Suspension{Until: s.Until, By: s.By}
}

// deletedSSOKey is in the slot that all accounts of one SSO user share.
func deletedSSOKey(user domain.ID, address string) shard.Key {
	return shard.KeyAt(tableDeletedSSO, user.Slot(), []byte(address))
}

// deletedSSOSuspension returns the suspension of the account that a row of tableDeletedSSO points to, if there is one.
func deletedSSOSuspension(tx *shard.Tx, k shard.Key) domain.Suspension {
	var id domain.ID
	var a account
	if tx.Get(k, &id) {
		tx.Get(accountKey(id), &a)
	}
	return a.User.Suspension
}

// lastSuspension returns the suspension of the latest owner. Earlier owners have passed theirs on to that one.
func (c Client) lastSuspension(ctx context.Context, owners []domain.ID) (domain.Suspension, error) {
	if len(owners) == 0 {
		return domain.Suspension{}, nil
	}
	u, err := c.User(ctx, owners[len(owners)-1])
	return u.Suspension, err
}

// passOn makes a user inherit a suspension, if it is active.
func (c Client) passOn(ctx context.Context, m domain.Meta, user domain.ID, s domain.Suspension) error {
	if !s.Active(m.At) {
		return nil
	}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, user.Slot(), opInheritSuspension,
		&inheritCommand{followUp(m, user, "inherit suspension"), user, s})
	return err
}
