package users

import (
	"strings"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

type service struct {
	cleanupCursor shard.Key // the key at which cleanup resumes, or nil to start over
}

type byEmail struct {
	Slot  domain.Slot `cbor:"1,keyasint"`
	Email string      `cbor:"2,keyasint"`
}

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

func (s *service) signUp(tx *shard.Tx, c *signUpCommand) (r signUpReply, err error) {
	r.Previous = previousOwners(tx, c.Address)
	// A discreet sign-up claims a handle even if the address is taken, so that both cases take the same time.
	if !c.Guest && needsHandle(c.Claimed) && (c.Discreet || !tx.Has(emailKey(c.ID.Slot(), c.Email))) {
		r.NeedsHandle = c.ID
	}
	if len(r.Previous) == 0 && r.NeedsHandle.IsZero() {
		r.User, err = createAccount(tx, c)
	} else if c.Meta.ID.Derived() && c.PasswordHash != "" {
		// A shard remembers only commands that write. Without this no-op write, a retry with the same idempotency key
		// would find its own address taken, instead of going on to the step that created the account.
		tx.Delete(triedKey(c.ID))
	}
	return r, err
}

// createAccount checks that the email address is free, and writes the account.
func createAccount(tx *shard.Tx, c *signUpCommand) (domain.User, error) {
	const op = "users.signUp"
	if email, err := domain.NormalizeEmail(c.Email); err != nil || email != c.Email {
		return domain.User{}, domain.InvalidField("email", "The email address is not normalized.")
	}
	if err := domain.CheckName(c.Name); err != nil {
		return domain.User{}, domain.Wrap(op, err)
	}

	var taken domain.ID
	if tx.Get(emailKey(c.ID.Slot(), c.Email), &taken) || reservedForOther(tx, c.ID.Slot(), c.Email, c.ID) {
		if c.Existing && taken.Slot() == c.ID.Slot() {
			a, err := find(&tx.View, taken)
			return a.User, err
		}
		if c.Discreet {
			if taken.Slot() != c.ID.Slot() {
				taken = c.ID
			}
			tx.Put(triedKey(taken), tx.At())
			return domain.User{}, nil
		}
		return domain.User{}, errTaken
	}

	u := domain.User{
		ID:        c.ID,
		Email:     c.Email,
		Name:      c.Name,
		Roles:     c.Roles | domain.RoleUser,
		CreatedAt: tx.At(),
		Verified:  c.Verified,
	}
	u.Handle = c.Claimed
	u.Guest = c.Guest
	u.Discreet = c.Discreet
	applyApplication(&u, c.Application)
	tx.Put(emailKey(c.ID.Slot(), c.Email), c.ID)
	if c.PasswordHash != "" || c.Identity != nil { // not an imported author or an API key
		u.Emails = initialEmailSettings(c.Language)
	}
	a := account{User: u, Hash: c.PasswordHash}
	a.Permanent = c.Application.Permanent && !c.Guest
	if c.Identity != nil {
		a.addIdentity(tx, *c.Identity)
	}
	tx.Put(accountKey(u.ID), a)
	importlog.Add(tx, c.ImportID, u.ID)
	tx.Emit(&domain.UserSignedUp{User: a.User})
	inherit(tx, &a, c.Inherited)
	return a.User, nil
}

func find(v *shard.View, id domain.ID) (account, error) {
	var a account
	if !v.Get(accountKey(id), &a) {
		return account{}, domain.Errorf(domain.NotFound, "User not found.")
	}
	return a, nil
}

func (s *service) credentials(v *shard.View, q *byEmail) (domain.Credentials, error) {
	var id domain.ID
	if !v.Get(emailKey(q.Slot, q.Email), &id) {
		return domain.Credentials{}, domain.Errorf(domain.NotFound, "User not found.")
	}
	if id.Slot() != q.Slot { // the account is stored in the slot of its original address
		return domain.Credentials{User: domain.User{ID: id}}, nil
	}
	a, err := find(v, id)
	return domain.Credentials{User: a.User, PasswordHash: a.Hash}, err
}

func (s *service) user(v *shard.View, q *byID) (domain.User, error) {
	a, err := find(v, q.ID)
	return a.User, err
}

// setRoles replaces a user's roles. Operators cannot remove their own operator role, so that someone remains who can
// grant it.
func (s *service) setRoles(tx *shard.Tx, c *domain.SetRoles) (domain.User, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Only an operator can change roles.")
	}
	if c.By.ID == c.User && !c.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Conflict, "You cannot remove your own operator role.")
	}

	a, err := find(&tx.View, c.User)
	if err == nil && a.User.Removed {
		err = errRemoved
	}
	if err != nil {
		return domain.User{}, err
	}
	if a.User.Roles == c.Roles|domain.RoleUser && a.MappedRoles == 0 && a.User.LapsedRoles == 0 {
		return a.User, nil
	}

	a.User.Roles = c.Roles | domain.RoleUser
	a.MappedRoles = 0 // all of them now count as granted by hand
	a.User.LapsedRoles = 0
	save(tx, &a)
	logAccountAction(tx, c.User, c.By, domain.AccountEntry{
		Act:  domain.ActRoles,
		Text: strings.Join(a.User.Roles.Names(), ", "),
	})
	return a.User, nil
}

var (
	errNoUser  = domain.Errorf(domain.Unauthorized, "Sign in to continue.")
	errRemoved = domain.Errorf(domain.Conflict, "This account was deleted by its owner.")
)

// activeAccount returns an account that is neither disabled nor deleted.
func activeAccount(v *shard.View, id domain.ID) (account, error) {
	a, err := find(v, id)
	if err != nil || a.User.Disabled || a.User.Removed {
		return account{}, errNoUser
	}
	return a, nil
}

// setName changes the display name, which also applies to the user's existing content.
func (s *service) setName(tx *shard.Tx, c *domain.SetName) (domain.User, error) {
	if err := domain.CheckName(c.Name); err != nil {
		return domain.User{}, err
	}
	a, err := activeAccount(&tx.View, c.User)
	if err != nil || (a.User.Name == c.Name && a.User.Wish.Name == "") {
		return a.User, err
	}
	a.User.Renamed = a.User.Renamed && a.User.Name == c.Name
	a.User.Name = c.Name
	a.User.Wish = domain.NameWish{}
	save(tx, &a)
	return a.User, nil
}

// setDisabled disables or enables an account. Operators cannot disable their own account, so that someone remains who
// can enable accounts.
func (s *service) setDisabled(tx *shard.Tx, c *domain.SetDisabled) (domain.User, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Only an operator can disable or enable an account.")
	}
	if c.By.ID == c.User && c.Disabled {
		return domain.User{}, domain.Errorf(domain.Conflict, "You cannot disable your own account.")
	}

	a, err := find(&tx.View, c.User)
	if err == nil && a.User.Removed {
		err = errRemoved
	}
	if err != nil || a.User.Disabled == c.Disabled {
		return a.User, err
	}

	a.User.Disabled = c.Disabled
	s.saveDisabled(tx, c.By, &a)
	return a.User, nil
}

// saveDisabled stores an account that was just disabled or enabled. Disabling ends its sessions and links.
func (s *service) saveDisabled(tx *shard.Tx, by domain.Principal, a *account) {
	save(tx, a)
	act := domain.ActEnabled
	if a.User.Disabled {
		act = domain.ActDisabled
		s.endAll(tx, a.User.ID, domain.ID{})
		deleteProofs(tx, a.User.ID)
	}
	logAccountAction(tx, a.User.ID, by, domain.AccountEntry{Act: act})
}

// removeUser erases an account's personal data and releases its email address. The record remains as the author of its
// content, and keeps any active suspension.
func (s *service) removeUser(tx *shard.Tx, c *removeCommand) (domain.User, error) {
	if c.Expired {
		return s.removeExpired(tx, c)
	}
	if !c.Source.IsZero() {
		return s.removeImported(tx, c)
	}
	if c.By != nil {
		return s.removeForOperator(tx, c)
	}

	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return domain.User{}, err
	}
	if proven := (c.SSO && a.Foreign != "") || a.unchanged(c.PasswordHash); !proven {
		return domain.User{}, errChanged
	}
	if a.User.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Conflict,
			"An operator's account cannot be deleted. Another operator must remove the operator role first.")
	}

	recordOwner(tx, c.User.Slot(), c.Address, c.User)
	s.eraseAndRelease(tx, &a)
	return a.User, nil
}

// erase deletes all personal data of an account, and ends its sessions.
func (s *service) erase(tx *shard.Tx, a *account) {
	id := a.User.ID
	tx.Delete(emailKey(id.Slot(), a.User.Email))
	deleteReadMarkers(tx, id)
	tx.Delete(triedKey(id))
	eraseMutes(tx, id)
	eraseBookmarks(tx, id)
	tx.Delete(foreignKey(id, a.Foreign))
	tx.Delete(logKey(id))
	eraseFollows(tx, id)
	eraseBaselines(tx, id)
	eraseSecondFactors(tx, a)
	deleteGuestEmail(tx, &a.User)
	*a = account{
		User: domain.User{
			ID:         id,
			Name:       domain.RemovedName,
			Roles:      domain.RoleUser,
			CreatedAt:  a.User.CreatedAt,
			Removed:    true,
			Suspension: retainSuspension(tx, a),
			Erasure:    a.User.Erasure,
			ImagesKept: tx.Format() >= domain.Format12, // an older release would hide them, and never delete them
		},
		LateBanUntil: lateBanDeadline(tx),
	}
	tx.Put(accountKey(id), a)
	tx.Emit(&domain.UserChanged{User: a.User})
	s.endAll(tx, id, domain.ID{})
	deleteProofs(tx, id)
}
