package users

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// An identity is claimed in the slot of its keyed hash before an account stores it, as a handle is. The claim makes the
// identity unique and finds its account, but the account is the source of truth: a claim whose account does not list
// the identity signs nobody in, and can be taken over once its lease has ended.

// tableIdentity maps slot, keyed hash of an identity → identityClaim.
const tableIdentity = 'O'

// identityLease protects a claim until the account has stored the identity. It is longer than any request.
const identityLease = time.Minute

var errIdentityTaken = domain.Errorf(domain.Conflict, "This account is already linked to another user.")

type identityClaim struct {
	User domain.ID `cbor:"1,keyasint,omitzero"`
	At   time.Time `cbor:"2,keyasint,omitzero"`
	// Suspended is set after the user has given up the identity. Until then, its next account inherits any suspension.
	Suspended time.Time `cbor:"3,keyasint,omitzero"`
}

type identityCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Hash        addressHash   `cbor:"2,keyasint"`
	Claim       identityClaim `cbor:"3,keyasint,omitzero"`
	// Replace is an abandoned claim, which is overwritten unless it has changed since.
	Replace identityClaim `cbor:"4,keyasint,omitzero"`
}

func identityKey(h addressHash) shard.Key { return shard.KeyAt(tableIdentity, h.slot(), h) }

func readIdentityClaim(v *shard.View, q *identityCommand) (have identityClaim, _ error) {
	v.Get(identityKey(q.Hash), &have)
	return have, nil
}

func claimIdentity(tx *shard.Tx, c *identityCommand) (struct{}, error) {
	var have identityClaim
	if tx.Get(identityKey(c.Hash), &have) && have.User != c.Claim.User &&
		(have.User != c.Replace.User || !have.At.Equal(c.Replace.At)) {
		return struct{}{}, errIdentityTaken
	}
	tx.Put(identityKey(c.Hash), identityClaim{User: c.Claim.User, At: tx.At()})
	return struct{}{}, nil
}

// releaseIdentity ends a user's claim. It keeps Replace instead, while that stands for a suspension, or for
// one that may follow.
func releaseIdentity(tx *shard.Tx, c *identityCommand) (struct{}, error) {
	keep := c.Replace
	if deadline := lateBanDeadline(tx); keep.User == c.Claim.User && deadline.After(keep.Suspended) {
		keep.Suspended = deadline
	}

	var have identityClaim
	switch {
	case !tx.Get(identityKey(c.Hash), &have) || have.User != c.Claim.User:
	case keep.Suspended.After(tx.At()):
		tx.Put(identityKey(c.Hash), keep)
	default:
		tx.Delete(identityKey(c.Hash))
	}
	return struct{}{}, nil
}

var _ domain.IdentityService = Client{}

// identityHash cannot collide with the hash of an email address, which contains no zero byte.
func (c Client) identityHash(id string) addressHash { return c.hash("identity\x00" + id) }

// lookUpIdentity returns an identity's claim, and the account that the claim names.
func (c Client) lookUpIdentity(ctx context.Context, id string) (l identityLookup, err error) {
	hash := c.identityHash(id)
	q := &identityCommand{Hash: hash}
	l.claim, err = system.Query[identityClaim](ctx, c.sys, Name, hash.slot(), opIdentityClaim, q)
	if err != nil || l.claim.User.IsZero() {
		return l, err
	}
	owner, err := c.Identities(ctx, l.claim.User)
	if domain.KindOf(err) == domain.NotFound {
		return l, nil
	}
	l.user = owner.User
	l.linked = slices.ContainsFunc(owner.Identities, func(i domain.LinkedIdentity) bool { return i.ID() == id })
	return l, err
}

type identityLookup struct {
	claim  identityClaim
	user   domain.User
	linked bool // the account lists the identity
}

// withClaim claims an identity for a user, and lets store add it to the account.
func (c Client) withClaim(ctx context.Context, m domain.Meta, user domain.ID, id string,
	store func() (domain.User, error)) (domain.User, error) {
	was, err := c.lookUpIdentity(ctx, id)
	if err != nil {
		return domain.User{}, err
	}
	if was.claim.User != user && (was.linked || m.At.Sub(was.claim.At) < identityLease) {
		return domain.User{}, errIdentityTaken
	}

	cmd := identityCommand{domain.Meta{At: m.At}, c.identityHash(id), identityClaim{User: user}, was.claim}
	if _, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Hash.slot(), opClaimIdentity, &cmd); err != nil {
		return domain.User{}, err
	}

	u, err := store()
	if err == nil && was.claim.User != user && was.user.Suspension.Active(m.At) {
		if err = c.InheritSuspension(ctx, m, user, &was.user); err == nil {
			return c.User(ctx, user)
		}
	} else if err != nil && !was.linked && domain.KindOf(err) != domain.Unavailable {
		c.endClaim(ctx, user, id, was.claim)
	}
	return u, err
}

// endClaim releases a claim. If that fails, the claim counts as abandoned.
func (c Client) endClaim(ctx context.Context, user domain.ID, id string, keep identityClaim) {
	cmd := identityCommand{domain.Meta{At: c.now().UTC()}, c.identityHash(id), identityClaim{User: user}, keep}
	_, _, _ = system.Command[struct{}](ctx, c.sys, Name, cmd.Hash.slot(), opReleaseIdentity, &cmd)
}

// giveUpIdentity releases the claim on an identity that an account no longer has.
func (c Client) giveUpIdentity(ctx context.Context, u domain.User, id string) {
	c.endClaim(ctx, u.ID, id, identityClaim{User: u.ID, Suspended: u.Suspension.Until})
}

// Identities implements domain.IdentityService.
func (c Client) Identities(ctx context.Context, user domain.ID) (domain.LinkedIdentities, error) {
	return system.Query[domain.LinkedIdentities](ctx, c.sys, Name, user.Slot(), opIdentities, &byID{user})
}

// IdentityOwner implements domain.IdentityService.
func (c Client) IdentityOwner(ctx context.Context, identity domain.LinkedIdentity) (domain.User, error) {
	l, err := c.lookUpIdentity(ctx, identity.ID())
	if err == nil && !l.linked {
		return domain.User{}, errNoIdentity
	}
	return l.user, err
}

// SignUpWithIdentity implements domain.IdentityService.
func (c Client) SignUpWithIdentity(ctx context.Context, cmd domain.SignUp,
	identity domain.LinkedIdentity) (domain.User, error) {
	return c.withClaim(ctx, cmd.Meta, cmd.ID, identity.ID(), func() (domain.User, error) {
		return c.signUp(ctx, cmd, &identity)
	})
}

// LinkIdentity implements domain.IdentityService.
func (c Client) LinkIdentity(ctx context.Context, cmd domain.LinkIdentity) (domain.User, error) {
	return c.withClaim(ctx, cmd.Meta, cmd.User, cmd.Identity.ID(), func() (domain.User, error) {
		u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opLinkIdentity, &cmd)
		return u, err
	})
}

// UpdateIdentity implements domain.IdentityService.
func (c Client) UpdateIdentity(ctx context.Context, cmd domain.UpdateIdentity) (domain.User, error) {
	u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opUpdateIdentity, &cmd)
	return u, err
}

// UnlinkIdentity implements domain.IdentityService.
func (c Client) UnlinkIdentity(ctx context.Context, cmd domain.UnlinkIdentity) (domain.User, error) {
	u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opUnlinkIdentity, &cmd)
	if err == nil {
		c.giveUpIdentity(ctx, u, cmd.Identity)
	}
	return u, err
}
