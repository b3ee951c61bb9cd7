package users

import (
	"bytes"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tidyRows is how many rows one call of tidy looks at: some milliseconds of the shard's time.
const tidyRows = 2000

// tidy drops what has ended by itself and says where somebody was, or who: sessions, links, and addresses that can no
// longer be taken back to. It goes on where it was, and reports whether there is more to look at.
func (s *service) tidy(tx *shard.Tx) (more bool) {
	from := s.tidied
	left := tidyRows
	s.tidied = nil
	tx.ScanFrom(nil, from, func(k shard.Key, decode func(any)) bool {
		if left == 0 {
			s.tidied = bytes.Clone(k)
			return false
		}
		left--
		tidyRow(tx, k, decode)
		return true
	})
	return s.tidied != nil
}

func tidyRow(tx *shard.Tx, k shard.Key, decode func(any)) {
	over := false
	switch k.Table() {
	case tableSession:
		var o session
		decode(&o)
		over = !o.Alive(tx.At())
	case tableProof:
		var p proof
		decode(&p)
		over = !tx.At().Before(p.Expires)
	case tableDeletedSSO:
		over = !deletedSSOSuspension(tx, k).Active(tx.At())
	case tableNotificationMail:
		expireMail(tx, decode)
	case tableDeviceGrant:
		var g domain.DeviceGrant
		decode(&g)
		over = tx.At().Sub(g.Expires) > time.Minute // long enough for the program to learn that its code has expired
	case tableEmailHistory:
		over = emailHistoryExpired(tx, k)
	case tableSpent, tableInherited, tableNotified:
		var until time.Time
		decode(&until)
		over = !tx.At().Before(until)
	case tableQuota, tableInvitation:
		var q quota
		decode(&q)
		over = !tx.At().Before(q.Until)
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
		if fresh := a.fresh(tx.At()); len(fresh) < len(a.Formers) {
			a.Formers = fresh
			tx.Put(k, a)
		}
	}

	if over {
		tx.Delete(k)
	}
}
