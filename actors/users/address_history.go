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
//
// The history needs no cluster format: older releases keep its rows without reading them, and an older leader ignores
// the command fields that carry the hash.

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

// previousOwners reads the history of an address. The hash is empty in commands from older releases.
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
}

type signUpReply struct {
	domain.User
	Previous []domain.ID `cbor:"100,keyasint,omitempty"`
}

type removeCommand struct {
	domain.RemoveUser
	Address addressHash `cbor:"100,keyasint,omitempty"` // of the account's current address
}

type claimReply struct {
	Previous []domain.ID `cbor:"1,keyasint,omitempty"`
}

// SignUp implements domain.UserService. An address with a history takes a second command, because its previous
// owners may live in other shards.
func (c Client) SignUp(ctx context.Context, cmd domain.SignUp) (domain.User, error) {
	first := signUpCommand{SignUp: cmd, Address: c.hash(cmd.Email)}
	r, _, err := system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opSignUp, &first)
	if err != nil || len(r.Previous) == 0 {
		return r.User, err
	}
	if cmd.Existing && cmd.PasswordHash == "" {
		for _, id := range slices.Backward(r.Previous) {
			if u, err := c.User(ctx, id); err != nil || u.Removed {
				return u, err
			}
		}
	}
	second := signUpCommand{SignUp: first.SignUp}
	second.Meta = followUp(first.Meta, domain.ID{}, "sign-up")
	if second.Inherited, err = c.lastSuspension(ctx, r.Previous); err != nil {
		return domain.User{}, err
	}
	r, _, err = system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opSignUp, &second)
	return r.User, err
}

// followUp derives the command ID of a further step of a request from that of its first step.
func followUp(m domain.Meta, user domain.ID, step string) domain.Meta {
	m.ID = domain.KeyCommandID(user, step, string(m.ID[:]))
	return m
}
