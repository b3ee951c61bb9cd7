package users

import (
	"context"
	"crypto/subtle"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// An account stays in the slot of the address that it began with. The slot of an address decides who has it: there it
// leads to the account, wherever that lives. A change of address claims the new one first, then changes the account,
// and last lets go of the old one, which nobody else gets as long as the change can be taken back. An address leads to
// an account only if that says that it is its own: whatever a crash leaves between the steps opens nothing, and the
// same link finishes it.

// former is an address that an account had.
type former struct {
	Email string    `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint"` // until when it can be taken back to
	Undo  []byte    `cbor:"3,keyasint"` // SHA-256 of the token for that; empty: nobody had verified it
}

// claim is an address that is kept for a user.
type claim struct {
	User  domain.ID `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint"`
}

// atEmail is a command for the slot of an address.
type atEmail struct {
	domain.Meta `cbor:"1,keyasint"`
	Slot        domain.Slot `cbor:"2,keyasint"`
	Email       string      `cbor:"3,keyasint"`
	User        domain.ID   `cbor:"4,keyasint"`
	Until       time.Time   `cbor:"5,keyasint,omitzero"`  // keep it for the user until then
	Address     addressHash `cbor:"6,keyasint,omitempty"` // of Email; empty: leave its history alone
}

// byToken asks for the address that a token is about.
type byToken struct {
	User  domain.ID `cbor:"1,keyasint"`
	Token []byte    `cbor:"2,keyasint"`
}

func heldKey(slot domain.Slot, email string) shard.Key {
	return shard.KeyAt(tableHeld, slot, []byte(email))
}

var errTaken = domain.Errorf(domain.Conflict, "This email address is already in use.")

// held reports whether an address is kept for somebody else.
func held(tx *shard.Tx, slot domain.Slot, email string, user domain.ID) bool {
	var c claim
	return tx.Get(heldKey(slot, email), &c) && c.User != user && tx.At().Before(c.Until)
}

// claimEmail lets an address lead to a user, unless it is somebody else's.
func (s *service) claimEmail(tx *shard.Tx, c *atEmail) (claimReply, error) {
	var owner domain.ID
	if (tx.Get(emailKey(c.Slot, c.Email), &owner) && owner != c.User) || held(tx, c.Slot, c.Email, c.User) {
		return claimReply{}, errTaken
	}
	tx.Put(emailKey(c.Slot, c.Email), c.User)
	tx.Delete(heldKey(c.Slot, c.Email))
	return claimReply{previousOwners(tx, c.Address)}, nil
}

// releaseEmail lets an address lead to a user no longer.
func (s *service) releaseEmail(tx *shard.Tx, c *atEmail) (claimReply, error) {
	var owner domain.ID
	if tx.Get(emailKey(c.Slot, c.Email), &owner) && owner == c.User {
		tx.Delete(emailKey(c.Slot, c.Email))
	}
	if c.Until.After(tx.At()) {
		tx.Put(heldKey(c.Slot, c.Email), claim{c.User, c.Until})
	} else if !held(tx, c.Slot, c.Email, c.User) {
		tx.Delete(heldKey(c.Slot, c.Email))
	}
	recordOwner(tx, c.Slot, c.Address, c.User)
	return claimReply{}, nil
}

// moveEmail remembers the token that goes to a new address.
func (s *service) moveEmail(tx *shard.Tx, c *domain.MoveEmail) (domain.User, error) {
	if err := domain.NeedsFormat(tx.Format(), domain.PeopleFormat); err != nil {
		return domain.User{}, err
	}

	a, err := member(&tx.View, c.User)
	if err != nil {
		return domain.User{}, err
	}
	if !a.unchanged(c.PasswordHash) {
		return domain.User{}, errChanged
	}
	if len(a.fresh(tx.At())) >= domain.MaxFormers {
		return domain.User{}, domain.Errorf(domain.Conflict,
			"The email address has been changed too many times recently. Try again in a few days.")
	}

	tx.Put(proofKey(c.User, domain.ProveAddress), proof{Hash: c.Token,
		Expires: tx.At().Add(domain.VerifyLife), Email: c.Email})
	return a.User, nil
}

// fresh are the addresses that can still be taken back to.
func (a *account) fresh(at time.Time) []former {
	return slices.DeleteFunc(slices.Clone(a.Formers), func(f former) bool { return !at.Before(f.Until) })
}

// nextEmail returns the address that a token would make the account's: a new one, or one that it had.
func (s *service) nextEmail(v *shard.View, q *byToken) (string, error) {
	a, err := member(v, q.User)
	if err != nil {
		return "", errProof
	}
	var p proof
	if v.Get(proofKey(q.User, domain.ProveAddress), &p) && subtle.ConstantTimeCompare(p.Hash, q.Token) == 1 {
		return p.Email, nil
	}
	for _, f := range a.Formers {
		if len(f.Undo) > 0 && subtle.ConstantTimeCompare(f.Undo, q.Token) == 1 {
			return f.Email, nil
		}
	}
	return "", errProof
}

// changeEmail makes the address that the token went to the account's.
func (s *service) changeEmail(tx *shard.Tx, c *domain.ChangeEmail) (domain.EmailChanged, error) {
	a, err := member(&tx.View, c.User)
	var p proof
	if err != nil || !tx.Get(proofKey(c.User, domain.ProveAddress), &p) || subtle.ConstantTimeCompare(p.Hash,
		c.Token) != 1 || !tx.At().Before(p.Expires) {
		return domain.EmailChanged{}, errProof
	}

	out := domain.EmailChanged{Before: a.User.Email, Proved: a.User.Verified}
	f := former{Email: a.User.Email, Until: tx.At().Add(domain.UndoLife)}
	if out.Proved {
		f.Undo = c.Undo
	}
	a.Formers = append(a.fresh(tx.At()), f)
	a.User.Email = p.Email
	a.User.Verified = true
	forgetProofs(tx, c.User)
	save(tx, &a)
	out.User = a.User
	return out, nil
}

// restoreEmail gives the account back to the address that it had, and to nobody who knows the present password. What
// came after that address can no longer be taken back to.
func (s *service) restoreEmail(tx *shard.Tx, c *domain.RestoreEmail) (domain.EmailChanged, error) {
	a, err := member(&tx.View, c.User)
	if err != nil || c.PasswordHash == "" {
		return domain.EmailChanged{}, errProof
	}

	i := slices.IndexFunc(a.Formers, func(f former) bool {
		return len(f.Undo) > 0 && subtle.ConstantTimeCompare(f.Undo, c.Token) == 1 && tx.At().Before(f.Until)
	})
	if i < 0 {
		return domain.EmailChanged{}, errProof
	}

	out := domain.EmailChanged{Before: a.User.Email, Proved: a.User.Verified}
	a.User.Email, a.User.Verified, a.Hash, a.Formers = a.Formers[i].Email, true, c.PasswordHash, a.Formers[:i]
	a.dropIdentities(tx)
	forgetProofs(tx, c.User)
	distrustPasskeys(tx, c.User)
	save(tx, &a)
	s.endAll(tx, c.User, domain.ID{})
	out.User = a.User
	return out, nil
}

// formers are the addresses that are kept for somebody.
func (s *service) formers(v *shard.View, q *byID) (emails []string, err error) {
	a, err := find(v, q.ID)
	for _, f := range a.Formers {
		emails = append(emails, f.Email)
	}
	return emails, err
}

func (s *service) credentialsOf(v *shard.View, q *byID) (domain.Credentials, error) {
	a, err := find(v, q.ID)
	return domain.Credentials{User: a.User, PasswordHash: a.Hash}, err
}

// at sends a command to the slot of an address. A second command of a request needs an id of its own, which follows
// from the first one's.
func (c Client) at(ctx context.Context, op uint16, m domain.Meta, cmd atEmail) (claimReply, error) {
	cmd.Meta, cmd.Slot = followUp(m, cmd.User, "email\x00"+string(rune(op))+cmd.Email), c.slot(cmd.Email)
	r, _, err := system.Command[claimReply](ctx, c.sys, Name, cmd.Slot, op, &cmd)
	return r, err
}

// claim reserves an address for a user, who inherits the suspension of its previous owner.
func (c Client) claim(ctx context.Context, m domain.Meta, user domain.ID, email string) error {
	r, err := c.at(ctx, opClaimEmail, m, atEmail{Email: email, User: user, Address: c.hash(email)})
	if err != nil {
		return err
	}
	s, err := c.lastSuspension(ctx, r.Previous)
	if err != nil {
		return err
	}
	return c.passOn(ctx, m, user, s)
}

// release gives up an address that a user had, and records that in its history. Nobody else can take it before until.
func (c Client) release(ctx context.Context, m domain.Meta, user domain.ID, email string, until time.Time) error {
	_, err := c.at(ctx, opReleaseEmail, m, atEmail{Email: email, User: user, Until: until, Address: c.hash(email)})
	return err
}

// MoveEmail implements domain.UserService.
func (c Client) MoveEmail(ctx context.Context, cmd domain.MoveEmail) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opMoveEmail, &cmd)
	return r, err
}

// ChangeEmail implements domain.UserService.
func (c Client) ChangeEmail(ctx context.Context, cmd domain.ChangeEmail) (domain.EmailChanged, error) {
	return c.move(ctx, cmd.Meta, cmd.User, cmd.Token, domain.UndoLife, func() (domain.EmailChanged, error) {
		r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, cmd.User.Slot(), opChangeEmail, &cmd)
		return r, err
	})
}

// RestoreEmail implements domain.UserService.
func (c Client) RestoreEmail(ctx context.Context, cmd domain.RestoreEmail) (domain.EmailChanged, error) {
	return c.move(ctx, cmd.Meta, cmd.User, cmd.Token, 0, func() (domain.EmailChanged, error) {
		r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, cmd.User.Slot(), opRestoreEmail, &cmd)
		return r, err
	})
}

// move claims the address that a token is about, lets change make it the account's, and keeps the one before for a
// while, or lets it go.
func (c Client) move(ctx context.Context, m domain.Meta, user domain.ID, token []byte, keep time.Duration,
	change func() (domain.EmailChanged, error)) (domain.EmailChanged, error) {
	email, err := system.Query[string](ctx, c.sys, Name, user.Slot(), opNextEmail, &byToken{user, token})
	if err == nil {
		err = c.claim(ctx, m, user, email)
	}
	if err != nil {
		return domain.EmailChanged{}, err
	}
	r, err := change()
	if err != nil || r.Before == "" || r.Before == r.User.Email {
		return r, err
	}
	return r, c.release(ctx, m, user, r.Before, m.At.Add(keep))
}
