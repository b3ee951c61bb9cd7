package users

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// The address history records which accounts have given up an email address, under a keyed hash of the address. It lets
// a suspension follow the address to its next owner, and stops an import from recreating a deleted account.

// tableHistory maps slot, address hash → IDs of the address's previous owners, oldest first.
const tableHistory = 'x'

// maxHistory bounds the previous owners of one address. The first is always kept: an import may have created it.
const maxHistory = 8

// addressHash is the HMAC of a normalized address. The client computes it, because only the client has the key.
type addressHash []byte

func (c Client) hash(email string) addressHash {
	h := hmac.New(sha256.New, c.key)
	h.Write([]byte(email))
	return h.Sum(nil)
}

func (h addressHash) slot() domain.Slot {
	return domain.Slot(binary.BigEndian.Uint16(h) % domain.Slots)
}

// previousOwners reads the history of an address. An empty hash has none.
func previousOwners(tx *shard.Tx, h addressHash) (owners []domain.ID) {
	if len(h) == sha256.Size {
		tx.Get(shard.KeyAt(tableHistory, h.slot(), h), &owners)
	}
	return owners
}

// recordOwner makes a user the latest previous owner of an address, if the address belongs to the given slot.
func recordOwner(tx *shard.Tx, slot domain.Slot, h addressHash, user domain.ID) {
	if len(h) != sha256.Size || h.slot() != slot {
		return
	}
	owners := slices.DeleteFunc(previousOwners(tx, h), func(id domain.ID) bool { return id == user })
	if owners = append(owners, user); len(owners) > maxHistory {
		owners = slices.Delete(owners, 1, 2)
	}
	tx.Put(shard.KeyAt(tableHistory, slot, h), owners)
}

// signUpCommand extends the public command. Its keys start at 100 so that the embedded struct can grow.
type signUpCommand struct {
	domain.SignUp
	// Address asks for a history check: if the address has previous owners, the reply lists them and nothing is stored.
	Address   addressHash       `cbor:"100,keyasint,omitempty"`
	Inherited domain.Suspension `cbor:"101,keyasint,omitzero"`
	Claimed   string            `cbor:"102,keyasint,omitempty"` // the handle, once it is claimed

	Identity *domain.LinkedIdentity `cbor:"120,keyasint,omitempty"` // to link; it is already claimed
}

type signUpReply struct {
	domain.User
	Previous []domain.ID `cbor:"100,keyasint,omitempty"`
	// NeedsHandle is the account to claim a handle for, and says that nothing was stored. If the request is a retry with
	// an idempotency key, it is the ID from the first attempt.
	NeedsHandle domain.ID `cbor:"101,keyasint,omitzero"`
}

type removeCommand struct {
	domain.RemoveUser
	Address addressHash `cbor:"100,keyasint,omitempty"` // of the account's current address
	Source  domain.ID   `cbor:"101,keyasint,omitzero"`  // the exported user, if the deletion comes from an export
	// By is the operator who deletes the account, or nil if its owner does.
	By *domain.Principal `cbor:"102,keyasint,omitempty"`
	// Expired means that the spam retention period has ended.
	Expired bool `cbor:"103,keyasint,omitempty"`
}

type claimReply struct {
	Previous []domain.ID `cbor:"1,keyasint,omitempty"`
}

// SignUp implements domain.UserService. The first command creates the account only if it needs nothing from other
// shards: a claim on its handle, or the suspensions of the address's previous owners.
func (c Client) SignUp(ctx context.Context, cmd domain.SignUp) (domain.User, error) {
	return c.signUp(ctx, cmd, nil)
}

func (c Client) signUp(ctx context.Context, cmd domain.SignUp, identity *domain.LinkedIdentity) (domain.User, error) {
	first := signUpCommand{SignUp: cmd, Address: c.hash(cmd.Email), Identity: identity}
	r, _, err := system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opSignUp, &first)
	// The first step stores nothing, so only the second can recognize a retry of the request that took the address.
	maybeRetry := domain.KindOf(err) == domain.Conflict && cmd.Meta.ID.Derived()
	if !maybeRetry && (err != nil || (len(r.Previous) == 0 && r.NeedsHandle.IsZero())) {
		return r.User, err
	}
	if cmd.Existing && cmd.PasswordHash == "" {
		for _, id := range slices.Backward(r.Previous) {
			if u, err := c.User(ctx, id); err != nil || u.Removed {
				return u, err
			}
		}
	}

	previous, err := c.lastOwner(ctx, r.Previous)
	if err != nil {
		return domain.User{}, err
	}

	second := signUpCommand{SignUp: first.SignUp, Identity: identity, Inherited: previous.Suspension}
	for _, step := range []string{"sign-up", "sign-up with handle"} { // the format may be raised between two commands
		if !r.NeedsHandle.IsZero() {
			second.ID = r.NeedsHandle
			if second.Claimed, err = c.claimForSignUp(ctx, &second.SignUp); err != nil {
				return domain.User{}, err
			}
		}
		second.Meta = nextStep(first.Meta, step)
		r, _, err = system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opSignUp, &second)
		if err != nil || r.NeedsHandle.IsZero() {
			break
		}
	}

	if r.User.ID == second.ID { // otherwise the account existed before
		c.recordCopy(ctx, &previous, &r.User)
	}
	return r.User, err
}

// followUp derives the command ID of a further step of a request from that of its first step.
func followUp(m domain.Meta, user domain.ID, step string) domain.Meta {
	m.ID = domain.KeyCommandID(user, step, string(m.ID[:]))
	return m
}
