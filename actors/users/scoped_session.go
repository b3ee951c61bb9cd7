package users

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

var (
	errCodeUsed  = domain.Errorf(domain.Unauthorized, "This sign-in code is no longer valid. Sign in again.")
	errSignedOut = domain.CodeAssertionInvalid.Errorf("This JWT was issued before the user signed out.")
)

// authorizeScoped checks that a widget's or a device's session may start, and uses up its one-time code.
func authorizeScoped(tx *shard.Tx, c *domain.StartSession, a *account) error {
	if c.Scope.IsZero() && c.Code == nil {
		return nil
	}

	var f foreign
	if !c.IssuedAt.IsZero() && tx.Get(foreignKey(c.User, a.Foreign), &f) && c.IssuedAt.Before(f.SignedOut) {
		return errSignedOut
	}
	if c.Code == nil {
		return nil
	}

	spent := spentKey(c.User, c.Code.Hash)
	if _, _, err := activeSession(tx, c.User, c.Code.Session); err != nil || isSpent(tx, spent) {
		return errCodeUsed
	}

	tx.Put(spent, c.Code.Until)
	return nil
}

// signOutOfApp ends the widget sessions that an app has started for a user. It records the time, because the JWTs in
// cached pages could otherwise start new ones.
func (s *service) signOutOfApp(tx *shard.Tx, c *domain.EndSession) error {
	a, err := find(&tx.View, c.User)
	var f foreign
	if err != nil || !tx.Get(foreignKey(c.User, a.Foreign), &f) || c.IssuedAt.Before(f.SignedOut) {
		return err
	}

	f.SignedOut = c.IssuedAt
	tx.Put(foreignKey(c.User, a.Foreign), f)
	for _, o := range s.sessions(tx, c.User) {
		if o.App == c.App && o.Scope.Origin != "" {
			s.deleteSession(tx, o.Session)
		}
	}
	return nil
}
