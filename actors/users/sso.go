package users

import (
	"cmp"
	"context"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableForeign has the users of SSO apps, in the slot of their placeholder address: slot, address → foreign.
const tableForeign = 'f'

// foreign links the user of an SSO app to an account.
type foreign struct {
	User  domain.ID `cbor:"1,keyasint"`
	Said  string    `cbor:"2,keyasint,omitempty"` // the display name that the app last sent
	Email string    `cbor:"3,keyasint,omitempty"` // the email address that the app set
	// SignedOut is the time of the last sign-out, by the app's clock. Widgets cannot use older JWTs.
	SignedOut time.Time `cbor:"33,keyasint,omitzero"`
}

func foreignKey(user domain.ID, address string) shard.Key {
	return shard.KeyAt(tableForeign, user.Slot(), []byte(address))
}

func (s *service) appUser(v *shard.View, q *byEmail) (domain.AppUser, error) {
	var f foreign
	if !v.Get(shard.KeyAt(tableForeign, q.Slot, []byte(q.Email)), &f) {
		return domain.AppUser{}, domain.Errorf(domain.NotFound, "User not found.")
	}
	a, err := find(v, f.User)
	return domain.AppUser{User: a.User, Said: f.Said}, err
}

// enterCommand extends the public command like signUpCommand.
type enterCommand struct {
	domain.EnterByApp
	Claimed string `cbor:"100,keyasint,omitempty"`
}

// enter asks the client to claim a handle first if the app's user is new.
func (s *service) enter(tx *shard.Tx, c *enterCommand) (r signUpReply, err error) {
	if needsHandle(c.Claimed) && !tx.Has(foreignKey(c.ID, c.Foreign)) && !isSpent(tx, spentKey(c.ID, c.Assertion)) {
		return signUpReply{NeedsHandle: c.ID}, nil
	}
	r.User, err = s.enterByApp(tx, c)
	return r, err
}

// enterByApp signs in the user of an SSO app. Each JWT can be used once. The display name changes only if the app sends
// a different name than last time, so that a moderator's rename is preserved.
func (s *service) enterByApp(tx *shard.Tx, c *enterCommand) (domain.User, error) {
	spent := spentKey(c.ID, c.Assertion)
	if isSpent(tx, spent) {
		return domain.User{}, domain.CodeAssertionUsed.Errorf(
			"This JWT has already been used. Create a new one with a different jti.")
	}

	tx.Put(spent, c.Until)
	var f foreign
	if !tx.Get(foreignKey(c.ID, c.Foreign), &f) {
		return s.signUpByApp(tx, c)
	}

	a, err := find(&tx.View, f.User)
	switch {
	case err != nil:
		return a.User, err
	case a.User.Disabled:
		return a.User, domain.CodeAccountDisabled.Errorf(
			"This account has been disabled. Contact the site operator.")
	}

	if f.Said == c.Said {
		return a.User, nil
	}

	f.Said = c.Said
	tx.Put(foreignKey(c.ID, c.Foreign), f)
	if c.Name != "" && c.Name != a.User.Name {
		a.User.Name = c.Name
		a.User.Wish = domain.NameWish{}
		save(tx, &a)
	}
	return a.User, nil
}

func (s *service) signUpByApp(tx *shard.Tx, c *enterCommand) (domain.User, error) {
	if err := domain.CheckName(c.Name); err != nil {
		return domain.User{}, err
	}
	u := domain.User{ID: c.ID, Email: c.Foreign, Name: c.Name, Roles: domain.RoleUser, CreatedAt: tx.At()}
	u.Handle = c.Claimed
	applyApplication(&u, c.Application)
	tx.Put(foreignKey(c.ID, c.Foreign), foreign{User: c.ID, Said: c.Said})
	u.Emails = initialEmailSettings("")
	a := account{User: u, Foreign: c.Foreign}
	deleted := deletedSSOKey(c.ID, c.Foreign)
	tx.Put(accountKey(c.ID), a)
	tx.Emit(&domain.UserSignedUp{User: u})

	previous := deletedSSOAccount(tx, deleted).User
	inherit(tx, &a, previous.Suspension)
	if inheritedFrom(&previous, &a.User) {
		storeCopy(tx, previous.ID, suspensionCopy{c.ID, a.User.Suspension.Until})
	}
	tx.Delete(deleted)
	return a.User, nil
}

// setAppEmail sets the address that an SSO app provides, which the caller must have claimed. A user who has chosen a
// different address on this server keeps it.
func (s *service) setAppEmail(tx *shard.Tx, c *domain.SetAppEmail) (domain.EmailChanged, error) {
	a, err := activeAccount(&tx.View, c.User)
	var f foreign
	if err != nil || a.Foreign == "" || !tx.Get(foreignKey(c.User, a.Foreign), &f) {
		return domain.EmailChanged{}, errNoUser
	}

	out := domain.EmailChanged{User: a.User, Before: a.User.Email}
	if a.User.Email != a.Foreign && a.User.Email != f.Email {
		out.Before = c.Email // makes the caller release the claimed address
		return out, nil
	}

	f.Email = c.Email
	tx.Put(foreignKey(c.User, a.Foreign), f)
	a.User.Email = c.Email
	a.User.Verified = true
	save(tx, &a)
	out.User = a.User
	return out, nil
}

// AppUser implements domain.UserService.
func (c Client) AppUser(ctx context.Context, foreign string) (domain.AppUser, error) {
	slot := c.slot(foreign)
	return system.Query[domain.AppUser](ctx, c.sys, Name, slot, opAppUser, &byEmail{slot, foreign})
}

// EnterByApp implements domain.UserService.
func (c Client) EnterByApp(ctx context.Context, cmd domain.EnterByApp) (domain.User, error) {
	first := enterCommand{EnterByApp: cmd}
	r, _, err := system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opEnterByApp, &first)
	if err != nil || r.NeedsHandle.IsZero() {
		return r.User, err
	}
	second := enterCommand{EnterByApp: cmd}
	if !first.Meta.ID.Derived() { // a retry looks for the reply under its own ID, and the first step has stored none
		second.Meta = nextStep(first.Meta, "sign-up")
	}
	second.ID = r.NeedsHandle
	if second.Claimed, err = c.claimDerived(ctx, c.claimant(second.ID), cmd.Name, domain.RoleUser); err != nil {
		return domain.User{}, err
	}
	r, _, err = system.Command[signUpReply](ctx, c.sys, Name, cmd.ID.Slot(), opEnterByApp, &second)
	return r.User, err
}

// SetAppEmail implements domain.UserService.
func (c Client) SetAppEmail(ctx context.Context, cmd domain.SetAppEmail) (domain.User, error) {
	err := c.claim(ctx, cmd.Meta, cmd.User, cmd.Email)
	if domain.KindOf(err) == domain.Conflict { // the app vouches that this user is the address's owner
		if owner, ownerErr := c.Credentials(ctx, cmd.Email); ownerErr == nil {
			err = cmp.Or(c.InheritSuspension(ctx, cmd.Meta, cmd.User, &owner.User), err)
		}
	}
	if err != nil {
		return domain.User{}, err
	}

	r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, cmd.User.Slot(), opSetAppEmail, &cmd)
	if err != nil || r.Before == r.User.Email || strings.HasSuffix(r.Before, "@app.invalid") {
		return r.User, err
	}
	if r.Before == cmd.Email { // claimed but never used, so it gets no history
		_, err = c.sendToEmailSlot(ctx, opReleaseEmail, cmd.Meta, atEmail{Email: r.Before, User: cmd.User})
		return r.User, err
	}
	return r.User, c.release(ctx, cmd.Meta, cmd.User, r.Before, time.Time{})
}
