package content

import (
	"crypto/sha256"
	"encoding/hex"

	"ticketing/api"
	"ticketing/domain"
)

// importAccount is what an import needs to know about an account.
type importAccount struct {
	name    string
	removed bool
}

func (im *importer) remember(u domain.User) importAccount {
	a := importAccount{u.Name, u.Removed}
	im.accounts.Store(u.ID, a)
	return a
}

func (im *importer) account(id domain.ID) (importAccount, error) {
	if a, ok := im.accounts.Load(id); ok {
		return a.(importAccount), nil
	}
	u, err := im.g.Services.Users.User(im.ctx, id)
	if im.target.DryRun && domain.KindOf(err) == domain.NotFound { // an earlier request would have created it
		return importAccount{}, nil
	}
	if err != nil {
		return importAccount{}, err
	}
	return im.remember(u), nil
}

// author resolves a row's author, with the name that the account has. Rows without an author share an account.
func (im *importer) author(r *api.Row) (domain.Author, error) {
	if s := im.stored[r]; s != nil { // an import never changes it
		return s.author, nil
	}
	if r.Author == "" && r.AuthorID.IsZero() {
		return im.anonymousAuthor()
	}
	id, err := im.ref("user", "author", r.Author, r.AuthorID)
	if err != nil {
		return domain.Author{}, err
	}
	a, err := im.account(id)
	return domain.Author{ID: id, Name: a.name}, err
}

// anonymousAuthor returns the shared account for rows without an author, which it creates on first use.
func (im *importer) anonymousAuthor() (domain.Author, error) {
	im.anonymous.Lock()
	defer im.anonymous.Unlock()
	if im.anonymous.Author.ID.IsZero() {
		name := domain.ImportedName("")
		id, _, err := im.user(&api.Row{Name: name})
		if err != nil {
			return domain.Author{}, err
		}
		im.anonymous.Author = domain.Author{ID: id, Name: name}
	}
	return im.anonymous.Author, nil
}

// owner returns the account with an email address, and reports whether the address is free. It returns no user for an
// unverified account that is in use: anyone could have registered it to claim another person's content.
func (im *importer) owner(email string) (u domain.User, free bool, err error) {
	found, err := im.g.Services.Users.Credentials(im.ctx, email)
	if domain.KindOf(err) == domain.NotFound {
		return u, true, nil
	}
	if u = found.User; err == nil && u.Email == "" { // registered with another address, so its record is in another slot
		u, err = im.g.Services.Users.User(im.ctx, u.ID)
	}
	if err != nil || (!u.Verified && (found.PasswordHash != "" || u.Methods != 0)) {
		return domain.User{}, false, err
	}
	return u, false, nil
}

// previousAccount finds the account that holds a user's stored items. That still works after the account has changed
// its address or was deleted, so a repeated import does not store the name and address again.
func (im *importer) previousAccount(r *api.Row) (domain.ID, error) {
	for _, i := range im.referrers["user\x00"+r.Key] {
		s := im.stored[&im.rows[i]]
		if s == nil || im.results[i].Error != "" {
			continue
		}
		// A deleted item has lost its author's name. That of a guest may be stored under another guest's account.
		same := s.author.Name == r.Name || (s.author.Name == "" && !r.Guest)
		if a, err := im.account(s.author.ID); err != nil || a.removed || same {
			return s.author.ID, err
		}
	}
	return domain.ID{}, nil
}

// user finds or creates the account for a user row. A new account has no password. If it has the person's real email
// address, they can claim it by verifying the address; otherwise nobody can sign in to it. The ID is zero for a guest
// who needs no account.
func (im *importer) user(r *api.Row) (domain.ID, bool, error) {
	if id, err := im.previousAccount(r); err != nil || !id.IsZero() || (r.Guest && !im.userNeeded(r)) {
		return id, false, err
	}
	if r.Email != "" && im.g.CanMail() {
		u, free, err := im.owner(r.Email)
		created := false
		if free {
			u, created, err = im.signUp(r.Email, r.Name)
		}
		if err != nil {
			return domain.ID{}, false, err
		}
		// A guest may have typed somebody else's address.
		if !u.ID.IsZero() && (!r.Guest || u.Removed || u.Name == r.Name) {
			im.remember(u)
			return u.ID, created, nil
		}
	}
	sum := sha256.Sum256([]byte("import\x00" + im.target.scoped(r.Key)))
	u, created, err := im.signUp(hex.EncodeToString(sum[:16])+"@import.invalid", r.Name)
	if err == nil {
		im.remember(u)
	}
	return u.ID, created, err
}

// signUp creates the account of an address, or returns the one that has or had the address.
func (im *importer) signUp(email, name string) (u domain.User, created bool, err error) {
	id, err := im.g.Services.Users.UserID(im.ctx, email, im.at)
	if err != nil {
		return u, false, err
	}
	if im.target.DryRun {
		found, err := im.g.Services.Users.Credentials(im.ctx, email)
		if domain.KindOf(err) == domain.NotFound {
			return domain.User{ID: id, Name: name}, true, nil
		}
		return found.User, false, err
	}
	u, err = im.g.Services.Users.SignUp(im.ctx, domain.SignUp{
		Meta:     im.meta(),
		ID:       id,
		Email:    email,
		Name:     name,
		Roles:    domain.RoleUser,
		Existing: true,
		ImportID: im.target.Import,
	})
	if created = u.ID == id && !u.Removed; created {
		im.signedUp.Add(1)
	}
	return u, created, err
}
