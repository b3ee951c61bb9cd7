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
	tableDeletedSSO = 'd' // slot, SSO address → id of the deleted account, while it is or may yet be suspended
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

// retainSuspension returns the part of an account's suspension that outlives its deletion, and remembers an SSO user
// who is or may yet be suspended. The reason is dropped, because it may describe the person.
func retainSuspension(tx *shard.Tx, a *account) domain.Suspension {
	s := a.User.Suspension
	if a.Foreign != "" {
		tx.Put(deletedSSOKey(a.User.ID, a.Foreign), a.User.ID)
	}

	if !s.Active(tx.At()) {
		return domain.Suspension{}
	}
	return domain.Suspension{Until: s.Until, By: s.By}
}

// suspendDeleted gives a deleted account the suspension that it would have retained, had the ban come first.
func suspendDeleted(tx *shard.Tx, a *account, c *domain.Suspend) (domain.User, error) {
	if err := domain.CheckSuspension(c.Until, tx.At(), c.Reason); err != nil {
		return domain.User{}, err
	}

	a.User.Suspension = domain.Suspension{Until: c.Until, By: domain.Author{ID: c.By.ID, Name: c.By.Name}}
	tx.Put(accountKey(c.User), a)
	tx.Emit(&domain.UserChanged{User: a.User, Imported: c.Imported})
	return a.User, nil
}

// lateBanDeadline returns until when an identity that an account gives up is remembered for a ban that may follow.
func lateBanDeadline(tx *shard.Tx) time.Time {
	return tx.At().Add(domain.LinkLife)
}

// deletedSSOKey is in the slot that all accounts of one SSO user share.
func deletedSSOKey(user domain.ID, address string) shard.Key {
	return shard.KeyAt(tableDeletedSSO, user.Slot(), []byte(address))
}

// deletedSSOAccount returns the account that a row of tableDeletedSSO points to, if there is one.
func deletedSSOAccount(tx *shard.Tx, k shard.Key) account {
	var id domain.ID
	var a account
	if tx.Get(k, &id) {
		tx.Get(accountKey(id), &a)
	}
	return a
}

// lastOwner returns the latest owner, or the zero value. Earlier owners have passed their suspensions on to that one.
func (c Client) lastOwner(ctx context.Context, owners []domain.ID) (domain.User, error) {
	if len(owners) == 0 {
		return domain.User{}, nil
	}
	return c.User(ctx, owners[len(owners)-1])
}

// InheritSuspension makes a user inherit the source's suspension, if it is active. It is Unauthorized if the user's
// account is deleted or disabled.
func (c Client) InheritSuspension(ctx context.Context, m domain.Meta, user domain.ID, source *domain.User) error {
	if !source.Suspension.Active(m.At) {
		return nil
	}

	// A suspension that the user already has may be their own, so it must not be recorded as a copy.
	u, err := c.User(ctx, user)
	if err != nil || u.Suspension.Until.Equal(source.Suspension.Until) {
		return err
	}

	_, _, err = system.Command[struct{}](ctx, c.sys, Name, user.Slot(), opInheritSuspension,
		&inheritCommand{followUp(m, user, "inherit suspension"), user, source.Suspension})
	if err != nil {
		return err
	}

	u, err = c.User(ctx, user)
	if err != nil {
		return err
	}

	c.recordCopy(ctx, source, &u)
	return nil
}
