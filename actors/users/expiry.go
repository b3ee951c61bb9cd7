package users

import (
	"context"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	// firstVisit is the time after a sign-up in which the use of an account does not show that its owner has returned.
	firstVisit = 24 * time.Hour
	// recentUse is how long the use of a session postpones the expiry of its account.
	recentUse = 14 * 24 * time.Hour
)

// recordVisit makes an unconfirmed account permanent once its owner returns, because many members only read.
func recordVisit(tx *shard.Tx, user domain.ID) {
	if tx.At().Sub(user.Time()).Abs() < firstVisit {
		return
	}

	a, err := find(&tx.View, user)
	if err == nil && !a.Permanent && !a.User.Verified && !a.User.Guest {
		a.Permanent = true
		tx.Put(accountKey(user), &a)
	}
}

// unconfirmed reports whether an account is a guest's, or an ordinary sign-up that was never confirmed. Imported
// authors, API keys and users of single sign-on are neither.
func (a *account) unconfirmed() bool {
	u := &a.User
	if a.Permanent || u.Verified || u.Roles != domain.RoleUser || a.Foreign != "" || u.Methods != 0 {
		return false
	}
	if u.Guest {
		// A later import would attribute an imported guest's content to the deleted account, and nobody could review it.
		return !strings.HasSuffix(u.Email, "@import.invalid")
	}
	return a.Hash != "" && !strings.HasSuffix(u.Email, ".invalid")
}

// untouched reports whether neither the account's owner nor staff have added anything to it.
func untouched(tx *shard.Tx, u *domain.User) bool {
	moderated := u.Disabled || !u.Suspension.Until.IsZero() || !u.SignUpReview.Ticket.IsZero() || tx.Has(logKey(u.ID))
	personalized := u.Bio != "" || !u.Picture.IsZero() || tx.Has(bookmarksKey(u.ID)) || tx.Has(mutesKey(u.ID))
	reads := !u.Guest && (tx.Has(readMarkerKey(u.ID, domain.ID{})) || len(threadMarkers(tx, u.ID)) > 0)
	return !moderated && !personalized && !reads
}

func recentlyUsed(tx *shard.Tx, user domain.ID) (used bool) {
	tx.Scan(shard.KeyOf(tableSession, user), func(_ shard.Key, decode func(any)) bool {
		var o session
		decode(&o)
		used = tx.At().Sub(o.SeenAt) < recentUse
		return !used
	})
	return used
}

// removeExpired does not record the account as a previous owner of its address, which it has never proven to own.
func (s *service) removeExpired(tx *shard.Tx, c *removeCommand) (domain.User, error) {
	a, err := find(&tx.View, c.User)
	if err != nil || !a.unconfirmed() || !untouched(tx, &a.User) {
		return a.User, err
	}
	if recentlyUsed(tx, c.User) {
		return a.User, &domain.Error{Kind: domain.Conflict, Op: "users.removeExpired"}
	}

	s.eraseAndRelease(tx, &a)
	return a.User, nil
}

// Expire deletes a guest or an unconfirmed account that has nothing else in this service, and leaves other accounts
// alone. It is Conflict if only a recent visit prevents the deletion.
func (c Client) Expire(ctx context.Context, user domain.ID) (deleted bool, err error) {
	cmd := domain.RemoveUser{Meta: domain.Meta{At: c.commandTime()}, User: user}
	u, err := c.remove(ctx, removeCommand{RemoveUser: cmd, Expired: true})
	return u.Removed, err
}
