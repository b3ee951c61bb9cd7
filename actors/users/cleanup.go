package users

import (
	"bytes"
	"cmp"
	"time"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// cleanupRows is the number of rows that one cleanup call scans, which takes the shard a few milliseconds.
const cleanupRows = 2000

// cleanup deletes expired personal data, such as sessions, emailed links and former addresses that can no longer be
// restored. It resumes where the previous call stopped, and reports whether rows remain.
func (s *service) cleanup(tx *shard.Tx) (more bool) {
	from := s.cleanupCursor
	left := cleanupRows
	s.cleanupCursor = nil

	rows := tx.Scanner(nil)
	defer rows.Close()
	rows.Scan(nil, from, func(k shard.Key, value []byte) bool {
		if left == 0 {
			s.cleanupCursor = bytes.Clone(k)
			return false
		}
		left--
		if mayExpire(k, value, tx.At()) {
			cleanupRow(tx, bytes.Clone(k), func(into any) { rows.Decode(k, value, into) })
		}
		return true
	})
	return s.cleanupCursor != nil
}

// mayExpire skips most of the rows that [cleanupRow] would leave alone, without allocating. They add up over the years.
func mayExpire(k shard.Key, value []byte, now time.Time) bool {
	switch k.Table() {
	case tableAccount:
		return hasDeadlines(value)
	case tableSession:
		return !isLiveGuestSession(value, now)
	case tableProof, tableDeletedSSO, tableMail, tableNotificationMail, tableDeviceGrant, tableGuestEmail,
		tableEmailHistory, tableSpent, tableInherited, tableCopies, tableNotified, tableQuota, tableInvitation,
		tableHandle, tableIdentity, tableHeld:
		return true
	}
	return false
}

// isLiveGuestSession reports whether an encoded session is a guest's, is alive, and needs no other dates. Each guest
// leaves one for a year.
func isLiveGuestSession(value []byte, now time.Time) bool {
	const seenAt, idle, provisional = 4, 9, 800

	var s domain.Session
	r := wire.NewReader(value)
	for range r.Map() {
		switch r.Uint() {
		case seenAt:
			s.SeenAt = r.Time()
		case idle:
			s.Idle = time.Duration(r.Int())
		case provisional:
			return false
		default:
			r.Skip()
		}
	}
	return r.Err() == nil && s.Idle == domain.GuestIdle && s.Alive(now) && !domain.FutureDated(s.SeenAt, now)
}

// hasDeadlines reports whether an encoded account has a field whose entries expire.
func hasDeadlines(account []byte) bool {
	const formers, formerHandles, identities = 3, 5, 120

	r := wire.NewReader(account)
	for range r.Map() {
		if field := r.Uint(); field == formers || field == formerHandles || field == identities {
			return true
		}
		r.Skip()
	}
	return r.Err() != nil
}

func cleanupRow(tx *shard.Tx, k shard.Key, decode func(any)) {
	if importlog.IsEntry(k) { // it has the prefix of tableInvitation
		return
	}

	over := false
	switch k.Table() {
	case tableSession:
		var o session
		decode(&o)
		o.applyGuestIdle(&tx.View)
		o.redate(tx)
		over = !o.effective().Alive(tx.At())
	case tableProof:
		var p proof
		decode(&p)
		p.redate(tx, k)
		over = !tx.At().Before(p.Expires)
	case tableDeletedSSO:
		a := deletedSSOAccount(tx, k)
		over = !a.User.Suspension.Active(tx.At()) && !tx.At().Before(a.LateBanUntil)
	case tableMail:
		redateMail(tx, decode)
	case tableNotificationMail:
		redateMail(tx, decode)
		expireMail(tx, decode)
	case tableDeviceGrant:
		var g domain.DeviceGrant
		decode(&g)
		over = tx.At().Sub(g.Expires) > time.Minute // long enough for the program to learn that its code has expired
		over = over || domain.FutureDated(g.Expires.Add(-domain.DeviceGrantLife), tx.At())
	case tableGuestEmail:
		var e domain.GuestEmail
		decode(&e)
		over = e.Expired(tx.At()) || domain.FutureDated(e.Expires.Add(-domain.GuestEmailLife), tx.At())
	case tableEmailHistory:
		over = emailHistoryExpired(tx, k)
	case tableSpent:
		archiveSpent(tx, k, decode)
	case tableInherited, tableCopies, tableNotified:
		var until time.Time
		decode(&until)
		over = !tx.At().Before(until)
	case tableQuota, tableInvitation:
		var q quota
		decode(&q)
		q.redate(tx, k)
		over = !tx.At().Before(cmp.Or(q.ProvisionalUntil, q.Until))
	case tableHandle:
		var c handleClaim
		decode(&c)
		over = c.expired(tx.At())
	case tableIdentity:
		var c identityClaim
		decode(&c)
		over = !c.Suspended.IsZero() && !tx.At().Before(c.Suspended)
	case tableHeld:
		var c claim
		decode(&c)
		over = !tx.At().Before(c.Until)
	case tableAccount:
		var a account
		decode(&a)
		a.expireMappedRoles(tx)
		redated := a.redate(tx)
		if fresh := a.restorableEmails(tx.At()); redated || len(fresh) < len(a.Formers) {
			a.Formers = fresh
			tx.Put(k, a)
		}
	}

	if over {
		tx.Delete(k)
	}
}
