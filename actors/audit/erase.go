package audit

import (
	"bytes"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/auditlog"
	"ticketing/runtime/shard"
)

const (
	// eraseBatch is how many entries one Raft entry examines.
	eraseBatch = 128
	// deletionGrace covers requests that were under way when an account or a space was deleted. A deleted space's
	// slug stays reserved for longer, so no action in a new space falls into it.
	deletionGrace = 10 * time.Second
	// erasureMemory is how long records that arrive after an erasure, but happened before it, are erased too.
	erasureMemory = 7 * 24 * time.Hour
)

// An owner is a kind, a name and a zero byte. Entries are indexed by their owners, for searches and for erasure.
type owner []byte

const (
	ownerActor  = 'a' // owns the actor's name
	ownerTarget = 't' // the target or the person; owns the subject
	ownerSpace  = 's' // owns the subject
)

func ownerOf(kind byte, name string) owner { return append(append(owner{kind}, name...), 0) }

func (e *storedEntry) owners() (all []owner) {
	if !e.Actor.IsZero() {
		all = append(all, ownerOf(ownerActor, e.Actor.String()))
	}
	if e.Target != "" {
		all = append(all, ownerOf(ownerTarget, e.Target))
	}
	if !e.Person.IsZero() && e.Person.String() != e.Target {
		all = append(all, ownerOf(ownerTarget, e.Person.String()))
	}
	if e.Space != "" && !e.SpaceDeleted {
		all = append(all, ownerOf(ownerSpace, e.Space))
	}
	return all
}

func userChanged(tx *shard.Tx, ev *domain.Event, e *domain.UserChanged) error {
	if e.User.Removed {
		startErasure(tx, ownerOf(ownerActor, e.User.ID.String()), ev.At.Add(deletionGrace))
		startErasure(tx, ownerOf(ownerTarget, e.User.ID.String()), ev.At.Add(deletionGrace))
	}
	return nil
}

// startErasure erases an owner's data from the entries up to a time.
func startErasure(tx *shard.Tx, o owner, until time.Time) {
	var earlier marker
	tx.Get(key(tableMarker, o), &earlier)
	if until.After(earlier.At) {
		tx.Put(key(tableMarker, o), &marker{At: until, Expires: tx.Now().Add(erasureMemory)})
	}
	eraseSome(tx, &domain.AuditErasing{Owner: o, Before: readHead(&tx.View).Tree.Size, Until: until})
}

func continueErasure(tx *shard.Tx, _ *domain.Event, job *domain.AuditErasing) error {
	eraseSome(tx, job)
	return nil
}

// eraseSome does one batch of a job, and emits the rest as an event.
func eraseSome(tx *shard.Tx, job *domain.AuditErasing) {
	var indexes []int64
	scanIndexes(&tx.View, key(tableOwner, job.Owner), job.Before, func(index int64) bool {
		indexes = append(indexes, index)
		return len(indexes) < eraseBatch
	})
	erase(tx, job.Owner, job.Until, indexes...)
	if len(indexes) == eraseBatch {
		tx.Emit(&domain.AuditErasing{Owner: job.Owner, Before: indexes[eraseBatch-1], Until: job.Until})
	}
}

// eraseIfLate erases a new entry that an erasure has overtaken, because the two came from different event logs.
func eraseIfLate(tx *shard.Tx, e *storedEntry) {
	for _, o := range e.owners() {
		var erased marker
		if tx.Get(key(tableMarker, o), &erased) {
			erase(tx, o, erased.At, e.Index)
		}
	}
}

// erase removes an owner's data from those entries that are not after until, and appends an entry that lists them.
func erase(tx *shard.Tx, o owner, until time.Time, indexes ...int64) {
	log := auditlog.NewEntry(domain.AuditRecord{At: tx.Now(), Action: domain.AuditErase, Via: domain.AuditViaServer})
	for _, index := range indexes {
		e := readEntry(&tx.View, index)
		if e.At.After(until) {
			continue
		}
		before := e.owners()
		if o[0] == ownerActor && !e.NameSeal.Erased() {
			auditlog.EraseName(&e.AuditEntry)
			log.ErasedNames = append(log.ErasedNames, index)
		} else if o[0] != ownerActor && !e.SubjectSeal.Erased() {
			auditlog.EraseSubject(&e.AuditEntry)
			log.ErasedSubjects = append(log.ErasedSubjects, index)
		}
		e.SpaceDeleted = e.SpaceDeleted || o[0] == ownerSpace
		replace(tx, e, before)
	}

	if len(log.ErasedNames)+len(log.ErasedSubjects) > 0 {
		appendEntry(tx, log)
	}
}

// replace stores a changed entry, and removes it from the index of the owners that it has lost.
func replace(tx *shard.Tx, e *storedEntry, before []owner) {
	tx.Put(key(tableEntry, inverted(e.Index)), e)
	after := e.owners()
	for _, o := range before {
		if !slices.ContainsFunc(after, func(kept owner) bool { return bytes.Equal(kept, o) }) {
			tx.Delete(key(tableOwner, o, inverted(e.Index)))
		}
	}
}
