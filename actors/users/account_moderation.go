package users

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tableLog records the actions of moderators and operators on an account: user ID → entries, oldest first.
const tableLog = 'l'

func logKey(user domain.ID) shard.Key { return shard.KeyOf(tableLog, user) }

var errSelf = domain.Errorf(domain.Forbidden,
	"You cannot do this to your own account. Ask another moderator or operator.")

// logAccountAction appends an entry to an account's log.
func logAccountAction(tx *shard.Tx, user domain.ID, by domain.Principal, e domain.AccountEntry) {
	var log []domain.AccountEntry
	tx.Get(logKey(user), &log)
	e.At = tx.At()
	e.By = domain.Author{ID: by.ID, Name: by.Name}
	log = append(log, e)
	tx.Put(logKey(user), log[max(0, len(log)-domain.MaxAccountEntries):])
}

// noteRemoval records a removal in an account's [domain.ProfileRemovals], which notifies its owner.
func noteRemoval(tx *shard.Tx, u *domain.User, part domain.OutcomeDetail, grounds domain.RemovalGrounds) {
	ticket := domain.NewID(u.ID.Slot(), tx.At(), domain.Hash64([]byte(part), u.ID[:]))
	record := &domain.ProfileRemoval{Ticket: ticket, Part: part, At: tx.At(), Grounds: grounds}

	switch r := &u.Removals; part {
	case domain.DetailName:
		r.Name = tx.At()
		r.NameRecord = record
	case domain.DetailBio:
		r.Bio = tx.At()
		r.BioRecord = record
	case domain.DetailPicture:
		r.Picture = tx.At()
		r.PictureRecord = record
	}
}

func notePromotion(tx *shard.Tx, c *domain.NotePromotion) (domain.User, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil || (c.Revoked && a.User.Promotion.Space != c.Space) {
		return a.User, err
	}
	a.User.Promotion = (domain.Promotion{})
	if !c.Revoked {
		a.User.Promotion = domain.Promotion{At: tx.At(), Space: c.Space}
	}
	save(tx, &a)
	return a.User, nil
}

func (s *service) accountLog(v *shard.View, q *byID) ([]domain.AccountEntry, error) {
	if _, err := find(v, q.ID); err != nil {
		return nil, err
	}
	log := []domain.AccountEntry{}
	v.Get(logKey(q.ID), &log)
	slices.Reverse(log)
	return log, nil
}

// accountToModerate returns an account after checking that the caller may moderate it.
func accountToModerate(tx *shard.Tx, by domain.Principal, user domain.ID) (account, error) {
	if !by.Roles.Moderates() {
		return account{}, domain.Errorf(domain.Forbidden, "Only a moderator can do this.")
	}

	a, err := find(&tx.View, user)
	switch {
	case err != nil:
		return a, err
	case a.User.Removed:
		return a, errRemoved
	case a.User.Roles.Moderates() && !by.Roles.Has(domain.RoleOperator):
		return a, domain.Errorf(domain.Forbidden, "Only an operator can do this to a moderator's account.")
	}
	return a, nil
}

// suspend suspends a user until c.Until, or lifts the suspension if c.Until is zero.
func (s *service) suspend(tx *shard.Tx, c *domain.Suspend) (domain.User, error) {
	a, err := accountToModerate(tx, c.By, c.User)
	if a.User.Removed && !c.Until.IsZero() {
		return suspendDeleted(tx, &a, c)
	}
	if liftsRetained := a.User.Removed && c.Until.IsZero(); err != nil && !liftsRetained {
		return domain.User{}, err
	}
	if c.By.ID == c.User {
		return domain.User{}, errSelf
	}
	if c.Until.IsZero() {
		if !a.User.Suspension.Active(tx.At()) {
			return a.User, nil
		}
		a.User.Suspension = domain.Suspension{}
		logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActRestored})
	} else {
		if err := domain.CheckSuspension(c.Until, tx.At(), c.Reason); err != nil {
			return domain.User{}, err
		}
		a.User.Suspension = domain.Suspension{
			Until:  c.Until,
			Policy: c.Policy,
			Reason: strings.TrimSpace(c.Reason),
			By:     domain.Author{ID: c.By.ID, Name: c.By.Name},
		}
		logAccountAction(tx, c.User, c.By, domain.AccountEntry{
			Act:   domain.ActSuspended,
			Text:  c.Reason,
			Until: c.Until,
		})
	}

	tx.Put(accountKey(c.User), &a)
	tx.Emit(&domain.UserChanged{User: a.User, Imported: c.Imported})
	return a.User, nil
}

// save stores an account and emits UserChanged.
func save(tx *shard.Tx, a *account) {
	tx.Put(accountKey(a.User.ID), a)
	tx.Emit(&domain.UserChanged{User: a.User})
}

// giveName sets a user's display name on behalf of a moderator.
func (s *service) giveName(tx *shard.Tx, c *domain.GiveName) (domain.User, error) {
	if err := domain.CheckName(c.Name); err != nil {
		return domain.User{}, err
	}

	a, err := accountToModerate(tx, c.By, c.User)
	if err != nil || (a.User.Name == c.Name && a.User.Wish.Name == "") {
		return a.User, err
	}
	if a.User.Name != c.Name {
		logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActNamed, Text: a.User.Name})
		if a.User.Renamed = c.Name != a.User.Wish.Name; a.User.Renamed && c.By.ID != c.User {
			noteRemoval(tx, &a.User, domain.DetailName, domain.RemovalGrounds{})
		}
	}

	a.User.Name = c.Name
	a.User.Wish = domain.NameWish{}
	save(tx, &a)
	return a.User, nil
}

// requestName stores a requested display name that needs a moderator's approval.
func (s *service) requestName(tx *shard.Tx, c *domain.WishName) (domain.User, error) {
	if err := domain.CheckName(c.Wish.Name); err != nil {
		return domain.User{}, err
	}
	a, err := activeAccount(&tx.View, c.User)
	if err != nil || a.User.Wish == c.Wish {
		return a.User, err
	}
	a.User.Wish = c.Wish
	save(tx, &a)
	return a.User, nil
}

// startHandover stores the token hash of a password reset link that an operator will give to the user.
func (s *service) startHandover(tx *shard.Tx, c *domain.StartHandover) (domain.User, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Only an operator can create a password reset link.")
	}
	a, err := accountToModerate(tx, c.By, c.User)
	if err != nil {
		return domain.User{}, err
	}
	if a.User.Disabled {
		return domain.User{}, domain.Errorf(domain.Conflict, "This account is disabled. Enable it first.")
	}
	tx.Put(proofKey(c.User, domain.ProveHandover),
		proof{Hash: c.Token, Expires: tx.At().Add(domain.HandoverLife), Email: a.User.Email})
	logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActHandover})
	return a.User, nil
}
