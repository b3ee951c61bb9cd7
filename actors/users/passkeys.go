package users

import (
	"bytes"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tablePasskeys maps a user ID to the account's passkeys, oldest first.
const tablePasskeys = 'W'

func passkeysKey(user domain.ID) shard.Key { return shard.KeyOf(tablePasskeys, user) }

func passkeysOf(v *shard.View, user domain.ID) (all []domain.Passkey) {
	v.Get(passkeysKey(user), &all)
	return all
}

func listPasskeys(v *shard.View, q *byID) ([]domain.Passkey, error) { return passkeysOf(v, q.ID), nil }

// findPasskey returns the account's passkeys, and the index of the one that the request names.
func findPasskey(tx *shard.Tx, c *domain.ChangePasskey) ([]domain.Passkey, int, error) {
	all := passkeysOf(&tx.View, c.User)
	i := slices.IndexFunc(all, func(p domain.Passkey) bool { return p.ID == c.Passkey.ID })
	if i < 0 {
		return nil, 0, domain.Errorf(domain.NotFound, "This passkey is not registered here. It may have been removed.")
	}
	return all, i, nil
}

// spendChallenge accepts an unexpired challenge once.
func spendChallenge(tx *shard.Tx, c *domain.ChangePasskey) error {
	key := spentKey(c.User, c.Challenge.Hash)
	if isSpent(tx, key) || !tx.At().Before(c.Challenge.Expires) {
		return domain.InvalidField("", "The passkey request has expired. Try again.")
	}
	tx.Put(key, c.Challenge.Expires)
	return nil
}

func addPasskey(tx *shard.Tx, c *domain.ChangePasskey) (r domain.PasskeyChanged, err error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return r, err
	}
	if err := domain.CheckPasskeyName(c.Passkey.Name); err != nil {
		return r, err
	}

	all := passkeysOf(&tx.View, c.User)
	same := func(p domain.Passkey) bool { return bytes.Equal(p.CredentialID, c.Passkey.CredentialID) }
	if slices.ContainsFunc(all, same) {
		return r, domain.Errorf(domain.Conflict, "This passkey is already registered.")
	}
	if len(all) >= domain.MaxPasskeys {
		return r, domain.ErrTooManyPasskeys
	}
	if err := spendChallenge(tx, c); err != nil {
		return r, err
	}

	r.Passkey = c.Passkey
	r.Passkey.CreatedAt = tx.At()
	tx.Put(passkeysKey(c.User), append(all, r.Passkey))
	if r.NewRecoveryCodes = len(factorsOf(&tx.View, c.User).Recovery) == 0; r.NewRecoveryCodes {
		setRecoveryCodes(tx, c.User, c.RecoveryCodes)
	}
	addMethod(tx, &a, &o, domain.AuthPasskey)
	r.User = a.User
	return r, nil
}

func usePasskey(tx *shard.Tx, c *domain.ChangePasskey) (r domain.PasskeyChanged, err error) {
	a, err := find(&tx.View, c.User)
	if err != nil {
		return r, err
	}

	all, i, err := findPasskey(tx, c)
	if err != nil {
		return r, err
	}
	if err := spendChallenge(tx, c); err != nil {
		return r, err
	}

	p := &all[i]
	if p.SignCount > 0 && c.Passkey.SignCount <= p.SignCount { // synced passkeys always report 0
		return r, domain.Errorf(domain.Conflict,
			"This passkey was refused because it may have been copied. Sign in another way, and replace it.")
	}
	if p.NeedsFirstFactor && c.Alone {
		return r, domain.Errorf(domain.Conflict,
			"Your password was reset. Sign in with the new password once, and then use this passkey.")
	}

	p.Flags = c.Passkey.Flags
	p.SignCount = c.Passkey.SignCount
	p.UsedAt = tx.At()
	p.NeedsFirstFactor = false
	tx.Put(passkeysKey(c.User), all)
	return domain.PasskeyChanged{User: a.User, Passkey: *p}, nil
}

// distrustPasskeys sets [domain.Passkey.NeedsFirstFactor] on all passkeys of an account.
func distrustPasskeys(tx *shard.Tx, user domain.ID) {
	all := passkeysOf(&tx.View, user)
	for i := range all {
		all[i].NeedsFirstFactor = true
	}
	if len(all) > 0 {
		tx.Put(passkeysKey(user), all)
	}
}

func renamePasskey(tx *shard.Tx, c *domain.ChangePasskey) (r domain.PasskeyChanged, err error) {
	_, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return r, err
	}
	all, i, err := findPasskey(tx, c)
	if err != nil {
		return r, err
	}
	if err := domain.CheckPasskeyName(c.Passkey.Name); err != nil {
		return r, err
	}
	all[i].Name = c.Passkey.Name
	tx.Put(passkeysKey(c.User), all)
	return domain.PasskeyChanged{User: a.User, Passkey: all[i]}, nil
}

func (s *service) removePasskey(tx *shard.Tx, c *domain.ChangePasskey) (r domain.PasskeyChanged, err error) {
	_, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return r, err
	}

	all, i, err := findPasskey(tx, c)
	if err != nil {
		return r, err
	}

	r = domain.PasskeyChanged{User: a.User, Passkey: all[i]}
	if len(all) > 1 {
		tx.Put(passkeysKey(c.User), slices.Delete(all, i, i+1))
		return r, nil
	}

	unusable := domain.AuthPasskey
	if c.PasswordOff {
		unusable |= domain.AuthPassword
	}
	if err := a.keepsWayIn(unusable); err != nil {
		return domain.PasskeyChanged{}, err
	}

	tx.Delete(passkeysKey(c.User))
	s.removeMethod(tx, &a, domain.AuthPasskey)
	r.User = a.User
	return r, nil
}

func removePassword(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	if a.Hash == "" {
		return domain.UserSession{}, domain.Errorf(domain.Conflict, "This account has no password.")
	}
	// An SSO app does not count: its sessions cannot change the sign-in methods again.
	if err := a.keepsWayIn(domain.AuthPassword | domain.AuthApp); err != nil {
		return domain.UserSession{}, err
	}

	a.Hash = ""
	tx.Put(accountKey(c.User), a)
	forgetAccessProofs(tx, c.User)
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

// unchanged reports whether the password hash is still the one that the gateway saw when it confirmed the owner. An
// account without a password must have another sign-in method, which excludes API keys and imported authors.
func (a *account) unchanged(hash string) bool {
	return a.Hash == hash && (hash != "" || a.User.Methods != 0)
}

var _ domain.PasskeyService = Client{}

// Passkeys implements domain.PasskeyService.
func (c Client) Passkeys(ctx context.Context, user domain.ID) ([]domain.Passkey, error) {
	return system.Query[[]domain.Passkey](ctx, c.sys, Name, user.Slot(), opPasskeys, &byID{user})
}

func (c Client) changePasskey(ctx context.Context, op uint16, cmd domain.ChangePasskey) (domain.PasskeyChanged, error) {
	r, _, err := system.Command[domain.PasskeyChanged](ctx, c.sys, Name, cmd.User.Slot(), op, &cmd)
	return r, err
}

// AddPasskey implements domain.PasskeyService.
func (c Client) AddPasskey(ctx context.Context, cmd domain.ChangePasskey) (domain.PasskeyChanged, error) {
	return c.changePasskey(ctx, opAddPasskey, cmd)
}

// UsePasskey implements domain.PasskeyService.
func (c Client) UsePasskey(ctx context.Context, cmd domain.ChangePasskey) (domain.PasskeyChanged, error) {
	return c.changePasskey(ctx, opUsePasskey, cmd)
}

// RenamePasskey implements domain.PasskeyService.
func (c Client) RenamePasskey(ctx context.Context, cmd domain.ChangePasskey) (domain.PasskeyChanged, error) {
	return c.changePasskey(ctx, opRenamePasskey, cmd)
}

// RemovePasskey implements domain.PasskeyService.
func (c Client) RemovePasskey(ctx context.Context, cmd domain.ChangePasskey) (domain.PasskeyChanged, error) {
	return c.changePasskey(ctx, opRemovePasskey, cmd)
}

// RemovePassword implements domain.PasskeyService.
func (c Client) RemovePassword(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opRemovePassword, cmd)
}
