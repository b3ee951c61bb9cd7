package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A handle is unique because it must be claimed before an account may store it, and one shard decides about all claims
// of a skeleton. The account is the source of truth, and the claim is a lock. A crash between the two writes leaves a
// claim that no account uses, which another user can take over once its lease has ended. A backup may contain the
// account without the claim, which [Client.SweepHandles] repairs.

// tableHandle maps slot, keyed hash of a skeleton → handleClaim.
const tableHandle = 'H'

// claimLease protects a claim until the account has stored the handle. It is far longer than any request.
const claimLease = 10 * time.Minute

type handleClaim struct {
	User domain.ID `cbor:"1,keyasint,omitzero"`
	At   time.Time `cbor:"2,keyasint,omitzero"`
	// Expires is set after the account was deleted.
	Expires time.Time `cbor:"3,keyasint,omitzero"`
	// Discreet keeps the claim even if the account was never created. Otherwise the handle would reveal that a discreet
	// sign-up found its email address taken.
	Discreet bool `cbor:"4,keyasint,omitempty"`
}

func (c *handleClaim) expired(at time.Time) bool { return !c.Expires.IsZero() && !at.Before(c.Expires) }

type claimCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Hash        addressHash `cbor:"2,keyasint"`
	User        domain.ID   `cbor:"3,keyasint,omitzero"`
	Discreet    bool        `cbor:"4,keyasint,omitempty"`
	// Replace is an abandoned claim, which is overwritten unless its owner has renewed it since.
	Replace handleClaim `cbor:"5,keyasint,omitzero"`
}

func handleKey(h addressHash) shard.Key { return shard.KeyAt(tableHandle, h.slot(), h) }

// claimHandle takes or renews a claim if it can, and returns the claim that is in effect.
func (s *service) claimHandle(tx *shard.Tx, c *claimCommand) (have handleClaim, _ error) {
	free := !tx.Get(handleKey(c.Hash), &have) || have.expired(tx.At())
	renewed := have.User == c.User && have.Expires.IsZero()
	if free || renewed || (have.User == c.Replace.User && have.At.Equal(c.Replace.At)) {
		have = handleClaim{User: c.User, At: tx.At(), Discreet: c.Discreet}
		tx.Put(handleKey(c.Hash), have)
	}
	return have, nil
}

// retireHandle lets the claim of a deleted account expire.
func (s *service) retireHandle(tx *shard.Tx, c *claimCommand) (have handleClaim, _ error) {
	if tx.Get(handleKey(c.Hash), &have) && have.User == c.User {
		have.At = tx.At()
		have.Expires = tx.At().Add(domain.HandleHold)
		tx.Put(handleKey(c.Hash), have)
	}
	return have, nil
}

func (s *service) handleClaim(v *shard.View, q *claimCommand) (have handleClaim, _ error) {
	v.Get(handleKey(q.Hash), &have)
	return have, nil
}

// handleHash cannot collide with the hash of an email address, which contains no zero byte.
func (c Client) handleHash(handle string) addressHash {
	return c.hash("handle\x00" + domain.HandleSkeleton(handle))
}

// A claimant is an account that needs a handle. It may not exist yet.
type claimant struct {
	id       domain.ID
	at       time.Time
	discreet bool
}

// sendClaim uses a new command ID each time: a remembered reply might describe a claim that was taken over since.
func (c Client) sendClaim(ctx context.Context, who claimant, handle string, replace handleClaim) (handleClaim, error) {
	cmd := claimCommand{domain.Meta{At: who.at}, c.handleHash(handle), who.id, who.discreet, replace}
	have, _, err := system.Command[handleClaim](ctx, c.sys, Name, cmd.Hash.slot(), opClaimHandle, &cmd)
	return have, err
}

// claimExact claims a handle, taking over an abandoned claim if necessary. It reports whether it succeeded.
func (c Client) claimExact(ctx context.Context, who claimant, handle string) (bool, error) {
	have, err := c.sendClaim(ctx, who, handle, handleClaim{})
	if err != nil || have.User == who.id || !have.Expires.IsZero() || who.at.Sub(have.At) < claimLease {
		return have.User == who.id, err
	}
	owner, err := c.handleState(ctx, have.User)
	if (domain.KindOf(err) == domain.NotFound && have.Discreet) || (err == nil && owner.holds(handle, who.at)) {
		return false, nil
	}
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return false, err
	}
	have, err = c.sendClaim(ctx, who, handle, have)
	return have.User == who.id, err
}

// claimDerived claims a handle that is derived from a name.
func (c Client) claimDerived(ctx context.Context, who claimant, name string, roles domain.Roles) (string, error) {
	for handle := range handleCandidates(who.id, name, roles) {
		if have, err := c.sendClaim(ctx, who, handle, handleClaim{}); err != nil || have.User == who.id {
			return handle, err
		}
	}
	return "", domain.Errorf(domain.Unavailable, "No free handle was found. Try again.")
}

// retireHandles starts the hold on the current and former handles of a deleted account.
func (c Client) retireHandles(ctx context.Context, at time.Time, was handleState) error {
	for _, h := range append([]formerHandle{{Handle: was.User.Handle}}, was.Former...) {
		cmd := claimCommand{Meta: domain.Meta{At: at}, Hash: c.handleHash(h.Handle), User: was.User.ID}
		if _, _, err := system.Command[handleClaim](ctx, c.sys, Name, cmd.Hash.slot(), opRetireHandle, &cmd); err != nil {
			return err
		}
	}
	return nil
}
