package users

import (
	"slices"
	"time"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tableClockResets has [domain.UserSession.ClockResets] for each slot that had a session when the clock was set back.
const tableClockResets = 'R'

// maxQuotaPeriod is the longest period of a quota that is not lasting.
const maxQuotaPeriod = 24 * time.Hour

// keepExpired implements [shard.Spec.KeepExpired] for the records that grant access.
func keepExpired(tx *shard.Tx, passed func(time.Time) bool) {
	var sessionSlots [domain.Slots]bool
	tx.Scan(nil, func(k shard.Key, decode func(any)) bool {
		if importlog.IsEntry(k) {
			return true
		}

		expired := false
		switch k.Table() {
		case tableSession:
			var o session
			decode(&o)
			o.applyGuestIdle(&tx.View)
			expired = passed(o.ExpiresAt())
			sessionSlots[k.Slot()] = true
		case tableProof:
			var p proof
			decode(&p)
			expired = passed(p.Expires)
		case tableDeviceGrant:
			var g domain.DeviceGrant
			decode(&g)
			expired = passed(g.Expires)
		case tableGuestEmail:
			var e domain.GuestEmail
			decode(&e)
			expired = !e.Confirmed && passed(e.Deadline())
		case tableInvitation:
			var q quota
			decode(&q)
			expired = passed(q.Until)
		case tableAccount:
			var a account
			decode(&a)
			lapsed := func(f former) bool { return passed(f.Until) }
			if slices.ContainsFunc(a.Formers, lapsed) {
				a.Formers = slices.DeleteFunc(a.Formers, lapsed)
				tx.Put(k, a)
			}
		}

		if expired {
			tx.Delete(k)
		}
		return true
	})

	for slot, hasSession := range sessionSlots {
		if hasSession {
			countClockReset(tx, domain.Slot(slot))
		}
	}
}

func countClockReset(tx *shard.Tx, slot domain.Slot) {
	key := shard.KeyAt(tableClockResets, slot)
	var resets uint32
	tx.Get(key, &resets)
	tx.Put(key, resets+1)
}

// A record is future-dated if the clock was ahead when it was written, or is behind now. Sessions and invitations keep
// their dates, which are right in the second case. While those are in the future, their lifetime also runs from the
// cleanup that first found them.

// provisionalDates stand in for a session's dates while those are in the future.
type provisionalDates struct {
	StartedAt time.Time `cbor:"1,keyasint"`
	SeenAt    time.Time `cbor:"2,keyasint"`
}

// needsProvisionalDate reports whether a date is in the future.
func needsProvisionalDate(tx *shard.Tx, date time.Time) bool {
	return domain.FutureDated(date, tx.At())
}

// redate sets or clears the provisional dates.
func (o *session) redate(tx *shard.Tx) {
	switch needed := needsProvisionalDate(tx, o.SeenAt); {
	case needed && o.Provisional == nil:
		o.Provisional = &provisionalDates{StartedAt: o.StartedAt, SeenAt: tx.At()}
		domain.CapTime(&o.Provisional.StartedAt, tx.At())
		if domain.FutureDated(o.Proven(), tx.At()) {
			o.ProvenAt = tx.At().Add(-domain.SessionIdle) // must not count as a recent authentication again
		}
	case !needed && o.Provisional != nil:
		o.Provisional = nil
	default:
		return
	}
	tx.Put(sessionKey(o.User, o.ID), *o)
}

// effective returns the session with its provisional dates, if it has them.
func (o *session) effective() domain.Session {
	dated := o.Session
	if o.Provisional != nil {
		dated.StartedAt = o.Provisional.StartedAt
		dated.SeenAt = o.Provisional.SeenAt
	}
	return dated
}

// redateInvitation sets or clears the provisional deadline.
func (q *quota) redateInvitation(tx *shard.Tx, k shard.Key) {
	created := q.Invitation.ID.Time()
	switch needed := needsProvisionalDate(tx, created); {
	case needed && q.ProvisionalUntil.IsZero():
		q.ProvisionalUntil = tx.At().Add(q.Until.Sub(created))
	case !needed && !q.ProvisionalUntil.IsZero():
		q.ProvisionalUntil = time.Time{}
	default:
		return
	}
	tx.Put(k, q)
}

// The other records are redated for good. Long-lived ones wait until the clock is no longer in doubt.

func (p *proof) redate(tx *shard.Tx, k shard.Key) {
	if domain.CapTime(&p.Expires, tx.At().Add(max(domain.VerifyLife, domain.HandoverLife))) {
		tx.Put(k, *p)
	}
}

func (q *quota) redate(tx *shard.Tx, k shard.Key) {
	period := maxQuotaPeriod
	if q.Lasting {
		period = domain.DeclineLife
	}

	if q.Invitation != nil {
		q.redateInvitation(tx, k)
	} else if !tx.ClockInDoubt() && domain.CapTime(&q.Until, tx.At().Add(period)) {
		tx.Put(k, q)
	}
}

// redate reports whether it has changed the account.
func (a *account) redate(tx *shard.Tx) (changed bool) {
	if tx.ClockInDoubt() {
		return false
	}

	for i := range a.Formers {
		changed = domain.CapTime(&a.Formers[i].Until, tx.At().Add(domain.UndoLife)) || changed
	}
	for i := range a.FormerHandles {
		changed = domain.CapTime(&a.FormerHandles[i].Until, tx.At().Add(domain.HandleHold)) || changed
	}
	return changed
}

// redateMail makes an email due if it would wait longer than any email is meant to.
func redateMail(tx *shard.Tx, decode func(any)) {
	var m domain.Mail
	decode(&m)
	if !domain.FutureDated(m.Next.Add(-digestDelay), tx.At()) {
		return
	}

	deleteMail(tx, &m)
	m.Until = tx.At().Add(m.Until.Sub(m.Next))
	m.Next = tx.At()
	m.Change++
	putMail(tx, &m)
}
