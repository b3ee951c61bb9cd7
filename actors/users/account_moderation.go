package users

import (
	"slices"
	"strings"

	"ticketing"
	"ticketing/runtime/shard"
)

// tableLog holds what moderators and operators did to an account: user id → its entries, oldest first.
const tableLog = 'l'

func logKey(user ticketing.ID) shard.Key { return shard.KeyOf(tableLog, user) }

var errSelf = ticketing.Errorf(ticketing.Forbidden, "You cannot do this to your own account. Ask somebody else.")

// note adds to the log of an account. A cluster of an older format has none.
func note(tx *shard.Tx, user ticketing.ID, by ticketing.Principal, e ticketing.AccountEntry) {
	if tx.Format() < ticketing.PeopleFormat {
		return
	}
	var log []ticketing.AccountEntry
	tx.Get(logKey(user), &log)
	e.At, e.By = tx.At(), ticketing.Author{ID: by.ID, Name: by.Name}
	log = append(log, e)
	tx.Put(logKey(user), log[max(0, len(log)-ticketing.MaxAccountEntries):])
}

func (s *service) accountLog(v *shard.View, q *byID) ([]ticketing.AccountEntry, error) {
	if _, err := find(v, q.ID); err != nil {
		return nil, err
	}
	log := []ticketing.AccountEntry{}
	v.Get(logKey(q.ID), &log)
	slices.Reverse(log)
	return log, nil
}

// managed finds an account that a moderator or an operator changes.
func managed(tx *shard.Tx, by ticketing.Principal, user ticketing.ID) (account, error) {
	if err := ticketing.NeedsFormat(tx.Format(), ticketing.PeopleFormat); err != nil {
		return account{}, err
	}
	if !by.Roles.Moderates() {
		return account{}, ticketing.Errorf(ticketing.Forbidden, "Only a moderator may do this.")
	}
	a, err := find(&tx.View, user)
	switch {
	case err != nil:
		return a, err
	case a.User.Removed:
		return a, errRemoved
	case a.User.Roles.Moderates() && !by.Roles.Has(ticketing.RoleOperator):
		return a, ticketing.Errorf(ticketing.Forbidden, "Only an operator may do this to a moderator.")
	}
	return a, nil
}

// suspend keeps somebody from writing for a while, or lets them write again.
func (s *service) suspend(tx *shard.Tx, c *ticketing.Suspend) (ticketing.User, error) {
	a, err := managed(tx, c.By, c.User)
	if liftsRetained := a.User.Removed && c.Until.IsZero(); err != nil && !liftsRetained {
		return ticketing.User{}, err
	}
	if c.By.ID == c.User {
		return ticketing.User{}, errSelf
	}
	if c.Until.IsZero() {
		if !a.User.Suspension.Active(tx.At()) {
			return a.User, nil
		}
		a.User.Suspension = ticketing.Suspension{}
		note(tx, c.User, c.By, ticketing.AccountEntry{Act: ticketing.ActRestored})
	} else {
		if err := ticketing.CheckSuspension(c.Until, tx.At(), c.Reason); err != nil {
			return ticketing.User{}, err
		}
		a.User.Suspension = ticketing.Suspension{Until: c.Until, Reason: strings.TrimSpace(c.Reason),
			By: ticketing.Author{ID: c.By.ID, Name: c.By.Name}}
		note(tx, c.User, c.By, ticketing.AccountEntry{Act: ticketing.ActSuspended, Text: c.Reason, Until: c.Until})
	}
	save(tx, &a)
	return a.User, nil
}

// save writes an account that has changed, and tells everybody.
func save(tx *shard.Tx, a *account) {
	tx.Put(accountKey(a.User.ID), a)
	tx.Emit(&ticketing.UserChanged{User: a.User})
}

// giveName names somebody on a moderator's behalf.
func (s *service) giveName(tx *shard.Tx, c *ticketing.GiveName) (ticketing.User, error) {
	if err := ticketing.CheckName(c.Name); err != nil {
		return ticketing.User{}, err
	}
	a, err := managed(tx, c.By, c.User)
	if err != nil || a.User.Name == c.Name && a.User.Wish.Name == "" {
		return a.User, err
	}
	if a.User.Name != c.Name {
		note(tx, c.User, c.By, ticketing.AccountEntry{Act: ticketing.ActNamed, Text: a.User.Name})
		a.User.Renamed = c.Name != a.User.Wish.Name
	}
	a.User.Name, a.User.Wish = c.Name, ticketing.NameWish{}
	save(tx, &a)
	return a.User, nil
}

// wishName remembers a name that a moderator has to approve.
func (s *service) wishName(tx *shard.Tx, c *ticketing.WishName) (ticketing.User, error) {
	if err := ticketing.NeedsFormat(tx.Format(), ticketing.PeopleFormat); err != nil {
		return ticketing.User{}, err
	}
	if err := ticketing.CheckName(c.Wish.Name); err != nil {
		return ticketing.User{}, err
	}
	a, err := member(&tx.View, c.User)
	if err != nil || a.User.Wish == c.Wish {
		return a.User, err
	}
	a.User.Wish = c.Wish
	save(tx, &a)
	return a.User, nil
}

// startHandover remembers the token of a link that an operator is about to hand over.
func (s *service) startHandover(tx *shard.Tx, c *ticketing.StartHandover) (ticketing.User, error) {
	if !c.By.Roles.Has(ticketing.RoleOperator) {
		return ticketing.User{}, ticketing.Errorf(ticketing.Forbidden, "Only an operator may make such a link.")
	}
	a, err := managed(tx, c.By, c.User)
	if err != nil {
		return ticketing.User{}, err
	}
	if a.User.Disabled {
		return ticketing.User{}, ticketing.Errorf(ticketing.Conflict, "This account is disabled. Enable it first.")
	}
	tx.Put(proofKey(c.User, ticketing.ProveHandover),
		proof{Hash: c.Token, Expires: tx.At().Add(ticketing.HandoverLife), Email: a.User.Email})
	note(tx, c.User, c.By, ticketing.AccountEntry{Act: ticketing.ActHandover})
	return a.User, nil
}
