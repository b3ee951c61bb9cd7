package users

import (
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableInvitation maps an invitation's ID → quota. All are in one slot, so that one shard can list them.
//
// Released data has the import log under the same prefix, so every scan must check its keys with IsInvitation.
const (
	tableInvitation = 'I'
	invitationSlot  = domain.Slot(0)
)

var errNoInvitation = domain.Errorf(domain.NotFound, "Invitation not found.")

// IsInvitation reports whether a key holds an invitation, whose link depends on the cluster's secret.
func IsInvitation(k shard.Key) bool { return k.Table() == tableInvitation && !importlog.IsEntry(k) }

func invitationKey(id domain.ID) shard.Key {
	return shard.KeyAt(tableInvitation, invitationSlot, id[:])
}

func changeInvitation(tx *shard.Tx, c *domain.ChangeInvitation) (domain.Invitation, error) {
	i := &c.Invitation
	if c.Revoke {
		if !tx.Has(invitationKey(i.ID)) {
			return *i, errNoInvitation
		}
		tx.Delete(invitationKey(i.ID))
		return *i, nil
	}
	if err := i.Validate(); err != nil {
		return *i, err
	}
	if all, _ := invitations(&tx.View, &invitationFilter{At: tx.At()}); len(all) >= domain.MaxInvitations {
		return *i, domain.Errorf(domain.Conflict, "There are too many invitations. Revoke some first.")
	}

	tx.Put(invitationKey(i.ID), &quota{Until: i.ExpiresAt, Invitation: i})
	return *i, nil
}

type invitationFilter struct {
	At time.Time `cbor:"1,keyasint"`
	ID domain.ID `cbor:"2,keyasint,omitzero"` // zero: all
}

func invitations(v *shard.View, f *invitationFilter) (all []domain.Invitation, _ error) {
	prefix := shard.KeyAt(tableInvitation, invitationSlot)
	if !f.ID.IsZero() {
		prefix = invitationKey(f.ID)
	}
	v.Scan(prefix, func(k shard.Key, decode func(any)) bool {
		if !IsInvitation(k) {
			return true
		}

		var q quota
		decode(&q)
		if f.At.Before(q.Until) {
			q.Invitation.Uses = len(q.Holders)
			all = append(all, *q.Invitation)
		}
		return true
	})
	slices.Reverse(all)
	return all, nil
}

// ChangeInvitation implements domain.SignUpService.
func (c Client) ChangeInvitation(ctx context.Context, cmd domain.ChangeInvitation) (domain.Invitation, error) {
	i, _, err := system.Command[domain.Invitation](ctx, c.sys, Name, invitationSlot, opChangeInvitation, &cmd)
	return i, err
}

func (c Client) invitations(ctx context.Context, id domain.ID) ([]domain.Invitation, error) {
	filter := &invitationFilter{c.now(), id}
	return system.Query[[]domain.Invitation](ctx, c.sys, Name, invitationSlot, opInvitations, filter)
}

// Invitations implements domain.SignUpService.
func (c Client) Invitations(ctx context.Context) ([]domain.Invitation, error) {
	return c.invitations(ctx, domain.ID{})
}

// Invitation implements domain.SignUpService.
func (c Client) Invitation(ctx context.Context, id domain.ID) (domain.Invitation, error) {
	found, err := c.invitations(ctx, id)
	if len(found) == 0 || found[0].ID != id {
		return domain.Invitation{}, cmp.Or(err, errNoInvitation)
	}
	return found[0], nil
}
