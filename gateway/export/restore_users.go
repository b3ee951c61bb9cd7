package export

import (
	"cmp"
	"fmt"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/notifications"
)

// accountBaseline names the baseline that maps an exported user's ID to an account here. It finds the account again
// after its address has changed on either server, or was erased.
const accountBaseline = "account"

func placeholderAddress(exported domain.ID) string { return exported.String() + "@import.invalid" }

// A match is the account that an exported user has here.
type match struct {
	user domain.User // zero if the account must be created
	// address is that of a new account: the exported one, or a placeholder if that is missing or somebody else's.
	address string
	mapped  domain.ID // the account that an earlier import has used
}

// user finds or creates the account of an exported user. A new account has no password and no role on the server.
func (r *restorer) user(rec *api.Record) (result api.RecordResult, err error) {
	if err := checkUser(rec); err != nil {
		return result, err
	}
	if _, err := r.users.get(r.ctx, rec.ID); domain.KindOf(err) != domain.NotFound { // exported from this server
		return api.RecordResult{ID: rec.ID}, err
	}
	m, err := r.findAccount(rec)
	if err != nil {
		return result, err
	}
	if r.dryRun {
		return r.previewUser(rec, &m.user)
	}
	created := false
	if m.user.ID.IsZero() {
		if m.user, created, err = r.signUp(rec, m.address); err != nil {
			return result, err
		}
	}
	result = matchResult(rec, &m.user)
	result.Created = created

	if err := r.guestEmail(rec, &result); err != nil {
		return result, err
	}
	if err := r.mergeAccount(rec, &m, &result); err != nil {
		return result, err
	}
	if err := r.mergeSignUpReview(rec, &m.user, &result); err != nil {
		return result, err
	}

	err = r.picture(rec, &m.user, &result)
	return result, err
}

func matchResult(rec *api.Record, u *domain.User) api.RecordResult {
	if rec.Handle == "" || u.Handle == "" || strings.EqualFold(rec.Handle, u.Handle) {
		return api.RecordResult{ID: u.ID}
	}
	return api.RecordResult{ID: u.ID, HandleChanged: true, Handle: u.Handle}
}

// checkUser checks a user's record, and normalizes its address.
func checkUser(rec *api.Record) (err error) {
	if rec.ID.IsZero() {
		return domain.InvalidField("id", "A user needs an id.")
	}
	// Version 1 has no field for a deleted account, but gives every other member a handle.
	rec.Deleted = rec.Deleted || (rec.Name == domain.RemovedName && rec.Handle == "" && rec.Email == "" && !rec.Guest)
	if rec.Deleted {
		rec.Name = domain.RemovedName
		rec.Handle = ""
		rec.Restrictions = nil
	}
	if rec.Guest || rec.Deleted || !hasMailbox(strings.ToLower(strings.TrimSpace(rec.Email))) {
		rec.Email = ""
	} else {
		rec.Email, err = domain.NormalizeEmail(rec.Email)
	}
	if err == nil && rec.ReplyEmail != "" {
		rec.ReplyEmail, err = domain.NormalizeEmail(rec.ReplyEmail)
	}
	return cmp.Or(err, domain.CheckName(rec.Name), checkSignUpReview(rec))
}

// mappedAccount returns the account that an earlier import has used for an exported user. It is zero if there was none,
// or if an undo has erased it.
func (r *restorer) mappedAccount(exported domain.ID) (none domain.AccountOrigin, err error) {
	base, err := r.g.Services.AccountRestorer.ImportBaseline(r.ctx, exported, accountBaseline)
	id, invalid := domain.ParseID(base.Value)
	if err != nil || invalid != nil {
		return none, err
	}
	origin, err := r.origins.get(r.ctx, id)
	if domain.KindOf(err) == domain.NotFound || (origin.User.Removed && origin.Source.IsZero()) {
		return none, nil
	}
	return origin, err
}

func (r *restorer) findAccount(rec *api.Record) (match, error) {
	earlier, err := r.mappedAccount(rec.ID)
	m := match{user: earlier.User, address: cmp.Or(rec.Email, placeholderAddress(rec.ID)), mapped: earlier.User.ID}
	sameAddress := rec.Email == "" || rec.Email == m.user.Email ||
		(rec.Email == earlier.Email && hasMailbox(m.user.Email))
	if err != nil || (!m.mapped.IsZero() && (sameAddress || m.user.Removed)) {
		return m, err
	}
	// The address has changed on the old server. The owner of an unclaimed account has no other way to it, so the
	// account follows. A claimed account may be a stranger's, if the earlier file was forged.
	follows := earlier.Source == rec.ID && !earlier.Claimed
	if !follows {
		m.user = domain.User{}
	}
	have, err := r.g.Services.Users.Credentials(r.ctx, m.address)
	switch {
	case err != nil:
		return m, ignoreNotFound(err)
	case follows && hasMailbox(m.user.Email):
	case rec.Email == "" || sameOwner(rec, &have):
		m.user = have.User
	case !follows:
		m.address = placeholderAddress(rec.ID)
		have, err = r.g.Services.Users.Credentials(r.ctx, m.address)
		m.user = have.User
	}
	return m, ignoreNotFound(err)
}

func ignoreNotFound(err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return nil
	}
	return err
}

// sameOwner reports whether an account with an exported user's address is theirs. Anyone can sign up with somebody
// else's address, so an unverified address alone is not enough on either side. An unclaimed account can only
// be claimed through its mailbox, and operators are trusted anyway.
func sameOwner(rec *api.Record, have *domain.Credentials) bool {
	unclaimed := have.PasswordHash == "" && have.User.Methods == 0
	proven := have.User.Verified || unclaimed || have.User.Roles.Has(domain.RoleOperator)
	return proven && (rec.Verified || have.User.Name == rec.Name)
}

// signUp creates the account of an address, or returns the one that has or had it. If the handle is taken, the server
// derives another. A deleted account begins as a guest's, which has no handle and no profile.
func (r *restorer) signUp(rec *api.Record, email string) (u domain.User, created bool, err error) {
	cmd := domain.SignUp{
		Meta:     r.meta(rec.CreatedAt),
		Email:    email,
		Name:     rec.Name,
		Handle:   rec.Handle,
		Roles:    domain.RoleUser,
		Existing: true,
		Verified: rec.Verified && email == rec.Email,
		Guest:    rec.Guest || rec.Deleted,
		ImportID: r.importID,
	}
	if limits := rec.Restrictions; limits != nil && limits.Unapproved {
		cmd.Application.NeedsApproval = true
		cmd.Application.Message = rec.Text
	}
	if cmd.ID, err = r.g.Services.Users.UserID(r.ctx, email, cmd.At); err != nil {
		return u, false, err
	}
	u, err = r.g.Services.Users.SignUp(r.ctx, cmd)
	if kind := domain.KindOf(err); cmd.Handle != "" && (kind == domain.Conflict || kind == domain.Invalid) {
		cmd.Meta = r.meta(rec.CreatedAt)
		cmd.Handle = ""
		u, err = r.g.Services.Users.SignUp(r.ctx, cmd)
	}
	return u, u.ID == cmd.ID, err
}

// mergeAccount applies what the export says about an account, and remembers the account for the next import.
func (r *restorer) mergeAccount(rec *api.Record, m *match, result *api.RecordResult) error {
	service := r.g.Services.AccountRestorer
	cmd := domain.RestoreAccount{
		Meta:         r.meta(r.at),
		By:           r.by,
		CreatedAt:    rec.CreatedAt,
		Restrictions: rec.Restrictions,
		Account:      domain.ExportedAccount{User: m.user.ID, Source: rec.ID, ExportedAt: r.exportedAt(rec)},
	}
	if result.Created {
		cmd.CreatedAt = m.user.CreatedAt
	}
	if !rec.Deleted {
		cmd.Name = rec.Name
	}
	saysBio := rec.Bio != "" || (rec.Origin != nil && rec.Origin.Version >= api.ExportVersion)
	if saysBio && !rec.Deleted {
		if err := domain.CheckBio(rec.Bio); err != nil {
			return err
		}
		cmd.Bio = &rec.Bio
	}
	if m.address == rec.Email {
		cmd.Email = rec.Email
		cmd.Verified = rec.Verified
	}
	outcome, err := service.RestoreAccount(r.ctx, cmd)
	if err == nil && m.mapped != m.user.ID {
		err = service.SaveImportBaseline(r.ctx, r.meta(r.at),
			domain.ImportBaseline{Owner: rec.ID, Name: accountBaseline, Value: m.user.ID.String()})
	}
	if err != nil {
		return err
	}
	report(result, outcome, "The account of %s keeps the status, name and address that it has on this server.",
		rec.Name)
	if !m.mapped.IsZero() && m.mapped != m.user.ID {
		result.Warning = fmt.Sprintf("%s has another address than in the last import, and two accounts on this server.",
			rec.Name)
	}
	// In version 2, an existing account is deleted by a later record, after its bans: they pass on to its address.
	if rec.Deleted && (result.Created || rec.Origin == nil || rec.Origin.Version < api.ExportVersion) {
		return r.deleteAccount(cmd.Account, result)
	}
	return nil
}

// deletedUser deletes the account that an earlier import has created for an exported user.
func (r *restorer) deletedUser(rec *api.Record) (result api.RecordResult, err error) {
	earlier, err := r.mappedAccount(rec.ID)
	if err == nil && !earlier.User.ID.IsZero() {
		err = r.deleteAccount(domain.ExportedAccount{User: earlier.User.ID, Source: rec.ID}, &result)
	}
	return result, err
}

func (r *restorer) deleteAccount(a domain.ExportedAccount, result *api.RecordResult) error {
	outcome, err := r.g.Services.AccountRestorer.RestoreDeletion(r.ctx, r.meta(r.at), a)
	report(result, outcome, "Account %s is deleted in the export, but stays because it is in use here.", a.User)
	return err
}

// deleteEarlierAuthor deletes the account to which an import in format 6 has given the content of a user who is deleted
// by now. Such an import left no baseline, and the user's record has no address to find the account by.
func (r *restorer) deleteEarlierAuthor(rec *api.Record, earlier domain.ID, result *api.RecordResult) error {
	author, err := r.users.get(r.ctx, rec.Author)
	deleted := author.Removed || (author.Guest && author.Name == domain.RemovedName) // until its own record deletes it
	if err != nil || !deleted || earlier == author.ID || !r.hasBaselines(rec) {
		return err
	}
	account := domain.ExportedAccount{User: earlier, Source: rec.Origin.User, ExportedAt: rec.Origin.ExportedAt}
	_, err = r.g.Services.AccountRestorer.RestoreAccount(r.ctx,
		domain.RestoreAccount{Meta: r.meta(r.at), By: r.by, Account: account, CreatedAt: author.CreatedAt})
	if err != nil {
		return err
	}
	return r.deleteAccount(account, result)
}

// preferences merges a user's email settings, follows, mutes and bookmarks.
func (r *restorer) preferences(rec *api.Record) (result api.RecordResult, err error) {
	p := rec.Preferences
	if p == nil || len(p.Follows) > domain.MaxFollows || len(p.Mutes) > domain.MaxMutes ||
		len(p.Bookmarks) > domain.MaxBookmarks {
		return result, domain.InvalidField("preferences", "The preferences are required, with at most %d follows, "+
			"%d mutes and %d bookmarks.", domain.MaxFollows, domain.MaxMutes, domain.MaxBookmarks)
	}
	origin := cmp.Or(rec.Origin, &api.RecordOrigin{})
	cmd := domain.RestorePreferences{
		Meta:    r.meta(r.at),
		By:      r.by,
		Mutes:   p.Mutes,
		Scope:   rec.Space,
		Account: domain.ExportedAccount{User: rec.User, Source: origin.User, ExportedAt: r.exportedAt(rec)},
	}
	if origin.AllSpaces {
		cmd.Scope = domain.AllSpaces
	}
	var faults domain.Fields
	if cmd.Emails, _, faults = notifications.ParseSettings(&p.Emails); faults.Err() != nil {
		return result, faults.Err()
	}
	if r.g.Language(cmd.Emails.Language).Code() != cmd.Emails.Language {
		cmd.Emails.Language = ""
	}
	for _, f := range p.Follows {
		if f.Category != "" {
			slug, err := r.categorySlug(rec.Space, f.Category)
			if err != nil {
				return result, err
			}
			if slug != "" {
				key := domain.CategoryKey(slug)
				cmd.Follows = append(cmd.Follows,
					domain.Follow{Post: domain.SpaceFollowID(key), Space: key, Since: r.meta(f.Since).At})
			}
		} else if f.Space != "" {
			slug := edge.SlugOf(f.Space)
			cmd.Follows = append(cmd.Follows,
				domain.Follow{Post: domain.SpaceFollowID(slug), Space: slug, Since: r.meta(f.Since).At})
		} else if post, err := r.posts.get(r.ctx, f.Post); ignoreNotFound(err) != nil {
			return result, err
		} else if err == nil && !post.Deleted {
			cmd.Follows = append(cmd.Follows, domain.Follow{Post: f.Post, Since: r.meta(f.Since).At})
		}
	}
	for _, b := range p.Bookmarks {
		b.At = r.meta(b.At).At
		if !b.Post.IsZero() && !b.Item.IsZero() {
			cmd.Bookmarks = append(cmd.Bookmarks, b)
		}
	}
	outcome, err := r.g.Services.AccountRestorer.RestorePreferences(r.ctx, cmd)
	result.Changed = outcome == domain.RestoreUpdated
	return result, err
}
