package export

import (
	"ticketing/api"
	"ticketing/domain"
)

// user finds or creates the account of an exported user. A new account has no password and no role on the server.
func (r *restorer) user(rec *api.Record) (api.RecordResult, error) {
	if rec.ID.IsZero() {
		return api.RecordResult{}, domain.InvalidField("id", "A user needs an id.")
	}
	// The export comes from this server.
	if _, err := r.users.get(r.ctx, rec.ID); domain.KindOf(err) != domain.NotFound {
		return api.RecordResult{ID: rec.ID}, err
	}
	placeholder := rec.ID.String() + "@import.invalid"
	if rec.Email == "" || rec.Guest {
		return r.signUp(rec, placeholder)
	}
	email, err := domain.NormalizeEmail(rec.Email)
	if err != nil {
		return api.RecordResult{}, err
	}
	have, err := r.g.Services.Users.Credentials(r.ctx, email)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return r.signUp(rec, email)
	case err != nil:
		return api.RecordResult{}, err
	case sameOwner(rec, &have):
		return api.RecordResult{ID: have.User.ID}, nil
	}
	return r.signUp(rec, placeholder)
}

// sameOwner reports whether an account with an exported user's address is theirs. Anyone can sign up with somebody
// else's address, so an unverified address alone is not enough on either side. An account without a password can only
// be claimed through its mailbox, and operators are trusted anyway.
func sameOwner(rec *api.Record, have *domain.Credentials) bool {
	proven := have.User.Verified || have.PasswordHash == "" || have.User.Roles.Has(domain.RoleOperator)
	return proven && (rec.Verified || have.User.Name == rec.Name)
}

// signUp creates the account of an address, or returns the one that has or had it. If the handle is taken, the server
// derives another.
func (r *restorer) signUp(rec *api.Record, email string) (api.RecordResult, error) {
	cmd := domain.SignUp{Meta: r.meta(rec.CreatedAt), Email: email, Name: rec.Name, Handle: rec.Handle,
		Roles: domain.RoleUser, Existing: true, Verified: rec.Verified && email == rec.Email, Guest: rec.Guest,
		ImportID: r.importID}
	var err error
	if cmd.ID, err = r.g.Services.Users.UserID(r.ctx, email, cmd.At); err != nil {
		return api.RecordResult{}, err
	}
	u, err := r.g.Services.Users.SignUp(r.ctx, cmd)
	if kind := domain.KindOf(err); cmd.Handle != "" && (kind == domain.Conflict || kind == domain.Invalid) {
		cmd.Meta, cmd.Handle = r.meta(rec.CreatedAt), ""
		u, err = r.g.Services.Users.SignUp(r.ctx, cmd)
	}
	return api.RecordResult{ID: u.ID, Created: u.ID == cmd.ID}, err
}
