package users

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// accountBaseline is what the last import brought for an account. Only accounts that an import created have one.
type accountBaseline struct {
	Source       domain.ID                  `cbor:"1,keyasint"`
	ExportedAt   time.Time                  `cbor:"2,keyasint,omitzero"`
	Name         string                     `cbor:"3,keyasint,omitempty"`
	Email        string                     `cbor:"4,keyasint,omitempty"`
	Restrictions domain.AccountRestrictions `cbor:"5,keyasint,omitzero"`
	Bio          string                     `cbor:"6,keyasint,omitempty"`
}

// claimed reports whether somebody can sign in to the account.
func (a *account) claimed() bool { return a.Hash != "" || a.Foreign != "" || a.User.Methods != 0 }

// baselineOf returns the baseline of an account. ok is false unless an import has created it for the exported user.
func baselineOf(v *shard.View, a domain.ExportedAccount) (base accountBaseline, ok bool) {
	ok = v.Get(baselineKey(a.User, rowAccount), &base)
	return base, ok && base.Source == a.Source
}

func accountOrigin(v *shard.View, q *byID) (domain.AccountOrigin, error) {
	var base accountBaseline
	v.Get(baselineKey(q.ID, rowAccount), &base)
	a, err := find(v, q.ID)
	return domain.AccountOrigin{User: a.User, Source: base.Source, Email: base.Email, Claimed: a.claimed()}, err
}

type restoredAccount struct {
	User    domain.User           `cbor:"1,keyasint"`
	Outcome domain.RestoreOutcome `cbor:"2,keyasint,omitempty"`
	// NewAddress asks the client to claim the exported address, and then to send opRestoreAddress.
	NewAddress bool `cbor:"3,keyasint,omitempty"`
}

func (s *service) restoreAccount(tx *shard.Tx, c *domain.RestoreAccount) (r restoredAccount, err error) {
	a, err := accountToModerate(tx, c.By, c.Account.User)
	if a.User.Removed {
		return r, nil
	}
	if err != nil {
		return r, err
	}

	base, imported := baselineOf(&tx.View, c.Account)
	if base.Source.IsZero() && !a.claimed() && a.User.CreatedAt.Equal(c.CreatedAt) {
		base = accountBaseline{Source: c.Account.Source, Name: a.User.Name}
		imported = true
	}
	if !imported && c.Restrictions != nil && c.Restrictions.Disabled && !a.User.Disabled {
		r.Outcome = domain.RestoreKept
	}
	if !imported || c.Account.ExportedAt.Before(base.ExportedAt) {
		return r, nil
	}

	file := accountBaseline{
		Source:       base.Source,
		ExportedAt:   c.Account.ExportedAt,
		Name:         cmp.Or(c.Name, base.Name),
		Email:        cmp.Or(c.Email, base.Email),
		Restrictions: *cmp.Or(c.Restrictions, &base.Restrictions),
		Bio:          *cmp.Or(c.Bio, &base.Bio),
	}
	r.Outcome = s.mergeAccount(tx, c.By, &a, &base, &file)
	tx.Put(baselineKey(a.User.ID, rowAccount), &file)
	if a.claimed() {
		return restoredAccount{User: a.User, Outcome: r.Outcome}, nil
	}

	r.User = a.User
	r.NewAddress = c.Email != "" && (c.Email != a.User.Email || (c.Verified && !a.User.Verified))
	// The old server has notified the owner of everything in the export.
	_, err = s.readNotices(tx, &domain.ReadNotices{User: a.User.ID, UpTo: file.ExportedAt})
	return r, err
}

// mergeValue applies [domain.MergeImported] to a field.
func mergeValue[T comparable](baseline T, here *T, file T) domain.RestoreOutcome {
	outcome := domain.MergeImported(baseline, *here, file)
	if outcome == domain.RestoreUpdated {
		*here = file
	}
	return outcome
}

func (s *service) mergeAccount(tx *shard.Tx, by domain.Principal, a *account,
	base, file *accountBaseline) domain.RestoreOutcome {
	u := &a.User
	before := a.User
	outcome := max(mergeValue(base.Name, &u.Name, file.Name), mergeValue(base.Bio, &u.Bio, file.Bio),
		mergeValue(base.Restrictions.Renamed, &u.Renamed, file.Restrictions.Renamed),
		mergeValue(base.Restrictions.Disabled, &u.Disabled, file.Restrictions.Disabled))
	if u.Disabled && !before.Disabled && u.Roles.Moderates() { // a file never locks this server's staff out
		u.Disabled = false
		outcome = domain.RestoreKept
	}
	if u.Disabled != before.Disabled {
		s.saveDisabled(tx, by, a)
	} else if u.Name != before.Name || u.Renamed != before.Renamed || u.Bio != before.Bio {
		save(tx, a)
	}
	return outcome
}

// restoreAddress gives an unclaimed account the address that its client has claimed for it. The reply's Before is the
// address to release.
func restoreAddress(tx *shard.Tx, c *domain.RestoreAccount) (domain.EmailChanged, error) {
	a, err := find(&tx.View, c.Account.User)
	if err != nil || a.claimed() || a.User.Removed {
		return domain.EmailChanged{User: a.User, Before: c.Email}, err
	}
	before := a.User.Email
	a.User.Email = c.Email
	a.User.Verified = c.Verified
	save(tx, &a)
	deleteProofs(tx, a.User.ID)
	return domain.EmailChanged{User: a.User, Before: before}, nil
}

// deletableByImport reports whether an import may delete an account: it has created the account, and neither the owner
// nor an operator has done anything with it here.
func deletableByImport(v *shard.View, a *account, source domain.ID) bool {
	base, imported := baselineOf(v, domain.ExportedAccount{User: a.User.ID, Source: source})
	disabledHere := a.User.Disabled && !base.Restrictions.Disabled
	return imported && !a.claimed() && a.User.Roles == domain.RoleUser && !disabledHere
}

// removeImported is removeUser for an account that was deleted on the server that exported it. It returns the account
// unchanged if it stays.
func (s *service) removeImported(tx *shard.Tx, c *removeCommand) (domain.User, error) {
	a, err := find(&tx.View, c.User)
	if err == nil && !a.User.Removed && deletableByImport(&tx.View, &a, c.Source) {
		recordOwner(tx, c.User.Slot(), c.Address, c.User)
		s.eraseAndRelease(tx, &a)
	}
	return a.User, err
}

// AccountOrigin implements domain.AccountRestorer.
func (c Client) AccountOrigin(ctx context.Context, user domain.ID) (domain.AccountOrigin, error) {
	return system.Query[domain.AccountOrigin](ctx, c.sys, Name, user.Slot(), opAccountOrigin, &byID{user})
}

// HandleTaken implements domain.AccountRestorer. It counts an abandoned claim as taken.
func (c Client) HandleTaken(ctx context.Context, handle string) (bool, error) {
	q := &claimCommand{Hash: c.handleHash(handle)}
	have, err := system.Query[handleClaim](ctx, c.sys, Name, q.Hash.slot(), opHandleClaim, q)
	return !have.User.IsZero() && !have.expired(c.now()), err
}

// RestoreAccount implements domain.AccountRestorer.
func (c Client) RestoreAccount(ctx context.Context, cmd domain.RestoreAccount) (domain.RestoreOutcome, error) {
	r, _, err := system.Command[restoredAccount](ctx, c.sys, Name, cmd.Account.User.Slot(), opRestoreAccount, &cmd)
	if err == nil && r.Outcome != domain.RestoreUnchanged {
		_, err = c.replaceModeratedHandle(ctx, r.User)
	}
	if err != nil || !r.NewAddress {
		return r.Outcome, err
	}
	if err = c.changeImportedAddress(ctx, cmd, r.User.Email); domain.KindOf(err) == domain.Conflict {
		return domain.RestoreKept, nil // another account has the address
	}
	return max(r.Outcome, domain.RestoreUpdated), err
}

func (c Client) changeImportedAddress(ctx context.Context, cmd domain.RestoreAccount, current string) error {
	user := cmd.Account.User
	if cmd.Email != current {
		if err := c.claim(ctx, cmd.Meta, user, cmd.Email); err != nil {
			return err
		}
	}
	cmd.Meta = nextStep(cmd.Meta, "address")
	r, _, err := system.Command[domain.EmailChanged](ctx, c.sys, Name, user.Slot(), opRestoreAddress, &cmd)
	if err != nil || r.Before == r.User.Email {
		return err
	}
	return c.release(ctx, cmd.Meta, user, r.Before, time.Time{})
}

// RestoreDeletion implements domain.AccountRestorer.
func (c Client) RestoreDeletion(ctx context.Context, m domain.Meta,
	a domain.ExportedAccount) (domain.RestoreOutcome, error) {
	u, err := c.User(ctx, a.User)
	if err != nil || u.Removed {
		return domain.RestoreUnchanged, err
	}
	u, err = c.remove(ctx, removeCommand{RemoveUser: domain.RemoveUser{Meta: m, User: a.User}, Source: a.Source})
	if !u.Removed {
		return domain.RestoreKept, err
	}
	return domain.RestoreUpdated, err
}
