package shard

import (
	"context"
	"time"

	"ticketing/domain"
)

const (
	// minJump is the smallest forward step of the clock that suspends the deletion of expired records.
	minJump = time.Hour
	// correctionTime is how long a step of the clock deletes nothing, so that time synchronization can undo it.
	correctionTime = 45 * time.Minute
	// doubtPeriod is how long a clock that was set back must keep running before it is believed over the stored time.
	doubtPeriod = 24 * time.Hour
	// cleanupLag is how long an expired record can remain before a cleanup pass deletes it.
	cleanupLag = 2 * tidyEvery
)

// clockUnset reports whether a time is that of a hardware clock that has lost its setting, such as 1970 or 2000.
func clockUnset(now time.Time) bool { return now.Year() < 2020 }

// wentBack reports whether the clock was set back since an earlier reading, in Unix milliseconds.
func wentBack(earlier int64, now time.Time) bool {
	return domain.FutureDated(time.UnixMilli(earlier), now)
}

// entryTime returns the time of the last entry, in Unix milliseconds.
func (m Meta) entryTime() int64 { return m.Time - m.Behind }

// withEntryTime returns the metadata after an entry with the given time.
func (m Meta) withEntryTime(at int64) Meta {
	switch {
	case at >= m.Time:
		m.Time = at
		m.SetBackAt = 0
	case at < m.entryTime():
		m.SetBackAt = at
	}
	m.Behind = m.Time - at
	return m
}

// setBackWithin reports whether the clock is behind the stored time, and has been for less than a period.
func (m Meta) setBackWithin(period time.Duration, now time.Time) bool {
	recent := now.Sub(time.UnixMilli(m.SetBackAt)) < period
	return wentBack(m.entryTime(), now) || (recent && wentBack(m.Time, now))
}

// ClockInDoubt returns the shard's latest time, and whether this node's clock is behind it and not yet believed.
func (a *Actor) ClockInDoubt() (latest time.Time, doubted bool) {
	m := a.cfg.Machine.Meta()
	return time.UnixMilli(m.Time).UTC(), m.setBackWithin(doubtPeriod, a.cfg.Now())
}

// ClockInDoubt reports whether the clock was set back within the last day. It may be wrong now, so future-dated
// records that are hard to replace should stay as they are.
func (tx *Tx) ClockInDoubt() bool { return tx.batch.base.setBackWithin(doubtPeriod, tx.batch.began) }

// ClockJumped reports whether the leader's clock has just jumped ahead. Nothing should be deleted for its age
// meanwhile. It is false outside of a batch.
func (v *View) ClockJumped() bool { return v.batch != nil && v.batch.jumped }

// A clockWatch notices steps of the wall clock between two readings.
type clockWatch struct {
	last     time.Time
	jumpedAt time.Time
	// setBackFrom is the reading before a step back, in Unix milliseconds, until a batch has handled that step.
	setBackFrom int64
}

// newClockWatch treats a long time since the last entry as a jump, because it cannot be told from downtime.
func newClockWatch(m Meta, now time.Time) clockWatch {
	w := clockWatch{last: now}
	if m.Time != 0 && now.Sub(time.UnixMilli(m.entryTime())) > minJump {
		w.jumpedAt = now
	}
	return w
}

// observe takes a reading, and the monotonic time since the previous one.
func (w *clockWatch) observe(now time.Time, elapsed time.Duration) {
	last := w.last.UnixMilli()
	w.last = now
	if wentBack(last, now) {
		w.setBackFrom = max(w.setBackFrom, last)
	} else if now.Sub(time.UnixMilli(last))-elapsed > minJump {
		w.jumpedAt = now
	}
}

// jumped reports whether the last reading is within correctionTime of a jump.
func (w *clockWatch) jumped() bool {
	return !w.jumpedAt.IsZero() && w.last.Sub(w.jumpedAt).Abs() < correctionTime
}

func (a *Actor) readClock() time.Time {
	now := a.cfg.Now()
	a.clock.observe(now, now.Sub(a.clock.last))
	return now
}

// recordTime is the internal request for an entry with the current time.
type recordTime struct{}

// RecordTime stores the current time in an idle shard before it stops, so that [Spec.KeepExpired] also runs if it
// starts with an earlier clock. It does nothing on a follower.
func (a *Actor) RecordTime(ctx context.Context) error {
	idle := a.cfg.Now().Sub(time.UnixMilli(a.cfg.Machine.Meta().entryTime()))
	if !a.Leading() || idle <= domain.ClockLeeway {
		return nil
	}
	return domain.Wrap("shard.RecordTime", a.sendInternal(ctx, &recordTime{}))
}

// clockSetBack is the internal request for a batch, so that an idle shard follows its clock too.
type clockSetBack struct{}

// checkClock requests a batch if the clock was set back.
func (a *Actor) checkClock() {
	now := a.readClock()
	if !a.leading {
		a.clock.setBackFrom = 0
	} else if a.clock.setBackFrom != 0 || wentBack(a.cfg.Machine.Meta().entryTime(), now) {
		a.enqueue(&Request{Cmd: &clockSetBack{}})
	}
}

// followClock moves a batch's time to that of the clock. It ignores small steps back, and a clock that is not set.
func (a *Actor) followClock(b *batch, now time.Time) {
	from := max(b.now, a.clock.setBackFrom)
	a.clock.setBackFrom = 0
	b.jumped = a.clock.jumped()
	if !wentBack(from, now) || clockUnset(now) {
		b.now = max(now.UnixMilli(), b.now)
		return
	}

	b.now = now.UnixMilli()
	b.recordsTime = b.now < b.base.entryTime()
	b.closed = true
	a.redactFrom = nil
	if a.spec.KeepExpired != nil {
		a.keepExpired(b, time.UnixMilli(from))
	}
}

// keepExpired runs [Spec.KeepExpired] for the deadlines that passed shortly before the clock was set back. A record
// with an earlier deadline exists only if the clock jumped over that deadline, so it has not really expired.
func (a *Actor) keepExpired(b *batch, from time.Time) {
	passed := func(deadline time.Time) bool { return !deadline.After(from) && from.Sub(deadline) < cleanupLag }
	a.runCleanup(b, func(tx *Tx) { a.spec.KeepExpired(tx, passed) })
}
