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

// An account stays in the slot of its original email address. Each address has an index entry in its own slot, which
// determines its owner and points to the account.
//
// An address change has three steps: claim the new address, update the account, and release the old address. The old
// address stays reserved while the change can be undone. An index entry is valid only if the account has the same
// address, so a crash between the steps grants no access, and opening the same link again completes the change.

// former is a previous email address of an account.
type former struct {
	Email string    `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint"` // the deadline for restoring the address
	Undo  []byte    `cbor:"3,keyasint"` // SHA-256 of the undo token; empty if the address was unverified
}

// claim reserves an email address for a user.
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
	Until       time.Time   `cbor:"5,keyasint,omitzero"`  // reserve the address for the user until this time
	Address     addressHash `cbor:"6,keyasint,omitempty"` // of Email; empty: leave its history alone
}

// byToken is a query that identifies an emailed or operator-issued link by its user and token hash.
type byToken struct {
	User  domain.ID `cbor:"1,keyasint"`
	Token []byte    `cbor:"2,keyasint"`
}

func heldKey(slot domain.Slot, email string) shard.Key {
	return shard.KeyAt(tableHeld, slot, []byte(email))
}

var errTaken = domain.Errorf(domain.Conflict, "This email address is already in use.")

// reservedForOther reports whether an address is reserved for a different user.
func reservedForOther(tx *shard.Tx, slot domain.Slot, email string, user domain.ID) bool {
	var c claim
	return tx.Get(heldKey(slot, email), &c) && c.User != user && tx.At().Before(c.Until)
}

// claimEmail points an address's index entry to a user, unless another user owns or has reserved the address.
func (s *service) claimEmail(tx *shard.Tx, c *atEmail) (claimReply, error) {
	var owner domain.ID
	if (tx.Get(emailKey(c.Slot, c.Email), &owner) && owner != c.User) || reservedForOther(tx, c.Slot, c.Email, c.User) {
		return claimReply{}, errTaken
	}
	tx.Put(emailKey(c.Slot, c.Email), c.User)
	tx.Delete(heldKey(c.Slot, c.Email))
	return claimReply{previousOwners(tx, c.Address)}, nil
}

// releaseEmail deletes the user's index entry for an address. If c.Until is in the future, the address stays reserved
// until then.
func (s *service) releaseEmail(tx *shard.Tx, c *atEmail) (claimReply, error) {
	var owner domain.ID
	if tx.Get(emailKey(c.Slot, c.Email), &owner) && owner == c.User {
		tx.Delete(emailKey(c.Slot, c.Email))
	}
	if c.Until.After(tx.At()) {
		tx.Put(heldKey(c.Slot, c.Email), claim{c.User, c.Until})
	} else if !reservedForOther(tx, c.Slot, c.Email, c.User) {
		tx.Delete(heldKey(c.Slot, c.Email))
	}
	recordOwner(tx, c.Slot, c.Address, c.User)
	return claimReply{}, nil
}

// startEmailChange stores the hash of the confirmation token that is sent to a new address.
func (s *service) startEmailChange(tx *shard.Tx, c *domain.MoveEmail) (domain.User, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return domain.User{}, err
	}
	if !a.unchanged(c.PasswordHash) {
		return domain.User{}, errChanged
	}
	if len(a.restorableEmails(tx.At())) >= domain.MaxFormers {
		return domain.User{}, domain.Errorf(domain.Conflict,
			"The email address has been changed too many times recently. Try again in a few days.")
	}

	tx.Put(proofKey(c.User, domain.ProveAddress), proof{
		Hash:    c.Token,
		Expires: tx.At().Add(domain.VerifyLife),
		Email:   c.Email,
	})
	return a.User, nil
}

// restorableEmails returns the former addresses whose undo period has not expired.
func (a *account) restorableEmails(at time.Time) []former {
	return slices.DeleteFunc(slices.Clone(a.Formers), func(f former) bool { return !at.Before(f.Until) })
}

// nextEmail returns the address that a token would assign to the account: the new one for a confirmation token, or a
// former one for an undo token.
func (s *service) nextEmail(v *shard.View, q *byToken) (string, error) {
	a, err := activeAccount(v, q.User)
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

// changeEmail switches the account to the address that received the confirmation token.
func (s *service) changeEmail(tx *shard.Tx, c *domain.ChangeEmail) (domain.EmailChanged, error) {
	a, err := activeAccount(&tx.View, c.User)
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
	a.Formers = append(a.restorableEmails(tx.At()), f)
	a.User.Email = p.Email
	a.User.Verified = true
	deleteProofs(tx, c.User)
	save(tx, &a)
	out.User = a.User
	return out, nil
}

// restoreEmail restores a former address. It also replaces the password and revokes all sessions, to lock out the
// person who changed the address. Addresses that the account had after the restored one can no longer be restored.
func (s *service) restoreEmail(tx *shard.Tx, c *domain.RestoreEmail) (domain.EmailChanged, error) {
	a, err := activeAccount(&tx.View, c.User)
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
	a.User.Email = a.Formers[i].Email
	a.User.Verified = true
	a.Hash = c.PasswordHash
	a.Formers = a.Formers[:i]
	a.dropIdentities(tx, c.KeepIdentity)
	deleteProofs(tx, c.User)
	distrustPasskeys(tx, c.User)
	save(tx, &a)
	s.endAll(tx, c.User, domain.ID{})
	out.User = a.User
	return out, nil
}

// formers returns an account's recorded former addresses.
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

// sendToEmailSlot sends a command to the slot of an email address. Each command of a request needs a distinct ID, so
// the ID is derived from the request's.
func (c Client) sendToEmailSlot(ctx context.Context, op uint16, m domain.Meta, cmd atEmail) (claimReply, error) {
	cmd.Meta = followUp(m, cmd.User, "email\x00"+string(rune(op))+cmd.Email)
	cmd.Slot = c.slot(cmd.Email)
	r, _, err := system.Command[claimReply](ctx, c.sys, Name, cmd.Slot, op, &cmd)
	return r, err
}

// claim reserves an address for a user, who inherits the suspension of its previous owner.
func (c Client) claim(ctx context.Context, m domain.Meta, user domain.ID, email string) error {
	r, err := c.sendToEmailSlot(ctx, opClaimEmail, m, atEmail{Email: email, User: user, Address: c.hash(email)})
	if err != nil {
		return err
	}
	previous, err := c.lastOwner(ctx, r.Previous)
	if err != nil {
		return err
	}
	return c.InheritSuspension(ctx, m, user, &previous)
}

// release gives up an address that a user had, and records that in its history. Nobody else can take it before until.
func (c Client) release(ctx context.Context, m domain.Meta, user domain.ID, email string, until time.Time) error {
	_, err := c.sendToEmailSlot(ctx, opReleaseEmail, m,
		atEmail{Email: email, User: user, Until: until, Address: c.hash(email)})
	return err
}

// MoveEmail implements domain.UserService.
func (c Client) MoveEmail(ctx context.Context, cmd domain.MoveEmail) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opMoveEmail, &cmd)
	return r, err
}

// ChangeEmail implements domain.UserService.
func (c Client) ChangeEmail(ctx context.Context, cmd domain.ChangeEmail) (domain.EmailChanged, error) {
	return c.switchEmail(ctx, cmd.Meta, cmd.User, cmd.Token, domain.UndoLife, func() (domain.EmailChanged, error) {
		r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, cmd.User.Slot(), opChangeEmail, &cmd)
		return r, err
	})
}

// RestoreEmail implements domain.UserService.
func (c Client) RestoreEmail(ctx context.Context, cmd domain.RestoreEmail) (domain.EmailChanged, error) {
	return c.switchEmail(ctx, cmd.Meta, cmd.User, cmd.Token, 0, func() (domain.EmailChanged, error) {
		r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, cmd.User.Slot(), opRestoreEmail, &cmd)
		return r, err
	})
}

// switchEmail runs the steps of an address change. It claims the token's address, calls change to update the account,
// and releases the previous address, which stays reserved for the duration keep.
func (c Client) switchEmail(ctx context.Context, m domain.Meta, user domain.ID, token []byte, keep time.Duration,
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
