// Package audit is the service that stores the audit log of staff actions.
//
// The service has one shard, which gives the log a total order. It subscribes to [domain.AuditRecorded] in all other
// services, which emit that event in the same Raft entry as the action. The event bus delivers each event exactly once.
// An action with several commands can emit its record more than once, so the service also remembers record IDs for as
// long as an idempotency key is valid. Package auditlog defines the hashes.
package audit

import (
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/internal/auditlog"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = domain.ServiceAudit

// Shards is the service's number of shards.
const Shards = 1

// Tables of the state, all in slot 0. Indexes are stored inverted, so that a scan finds the newest entry first.
const (
	tableHead   = 'h' // → head
	tableEntry  = 'e' // index(8) → storedEntry
	tableOwner  = 'o' // owner, index(8) → nothing
	tableMarker = 'm' // 'r' and a record's ID, or an erased owner → marker
)

type head struct {
	Tree   auditlog.Tree `cbor:"1,keyasint"`
	Latest time.Time     `cbor:"2,keyasint,omitzero"`
}

type storedEntry struct {
	domain.AuditEntry `cbor:"1,keyasint"`
	// Latest is the latest time of any entry up to this one. Entries are only roughly ordered by time.
	Latest time.Time `cbor:"2,keyasint"`
	// SpaceDeleted hides the entry from a later space with the same slug.
	SpaceDeleted bool `cbor:"3,keyasint,omitempty"`
}

// A marker remembers a time for a while: that of a record, or the one until which an owner's entries are erased.
type marker struct {
	At      time.Time `cbor:"1,keyasint"`
	Expires time.Time `cbor:"2,keyasint"`
}

// New returns the service's handlers and subscriptions. producers are the other services' numbers of shards.
func New(producers []domain.ServiceShards) shard.Spec {
	subscribe := func(producer string, shards int) shard.Subscription {
		return shard.Subscription{
			Producer: producer,
			Shards:   shards,
			Route:    func(*domain.Event) domain.Slot { return 0 },
			On: map[domain.EventType]shard.EventHandler{
				domain.EvAuditRecorded: shard.On(recorded),
				domain.EvAuditErasing:  shard.On(continueErasure),
				domain.EvUserChanged:   shard.On(userChanged),
			},
		}
	}
	spec := shard.Spec{
		Service:       Name,
		Tidy:          dropExpiredMarkers,
		Subscriptions: []shard.Subscription{subscribe(Name, Shards)},
		Handlers: []shard.Handler{
			shard.Essential(shard.Command(opAppend, appendDirectly)), // a full disk must not prevent a backup
			shard.Query(opSearch, search),
			shard.Query(opRead, read),
		},
	}
	for _, p := range producers {
		spec.Subscriptions = append(spec.Subscriptions, subscribe(p.Service, p.Shards))
	}
	return spec
}

func key(table byte, rest ...[]byte) shard.Key { return shard.KeyAt(table, 0, rest...) }

func inverted(index int64) []byte { return binary.BigEndian.AppendUint64(nil, ^uint64(index)) }

func indexOf(k shard.Key) int64 { return int64(^binary.BigEndian.Uint64(k[len(k)-8:])) }

func readHead(v *shard.View) (h head) {
	v.Get(key(tableHead), &h)
	return h
}

func readEntry(v *shard.View, index int64) *storedEntry {
	var e storedEntry
	v.Get(key(tableEntry, inverted(index)), &e)
	return &e
}

// appendCommand holds its record outside of Meta, so that the shard does not emit it as an event as well.
type appendCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Record      domain.AuditRecord `cbor:"2,keyasint"`
}

func appendDirectly(tx *shard.Tx, c *appendCommand) (struct{}, error) {
	addRecord(tx, &c.Record)
	return struct{}{}, nil
}

func recorded(tx *shard.Tx, _ *domain.Event, e *domain.AuditRecorded) error {
	addRecord(tx, &e.Record)
	return nil
}

// addRecord appends a record unless it is a duplicate, and starts the erasures that it calls for.
func addRecord(tx *shard.Tx, r *domain.AuditRecord) {
	var seen marker
	seenKey := key(tableMarker, []byte{'r'}, r.ID[:])
	if tx.Get(seenKey, &seen) && r.At.Sub(seen.At) < domain.KeyTTL {
		return
	}
	tx.Put(seenKey, &marker{At: r.At, Expires: tx.Now().Add(2 * domain.KeyTTL)})
	e := appendEntry(tx, auditlog.NewEntry(*r))
	eraseIfLate(tx, e)
	switch {
	case r.Action == domain.AuditEraseAuthor && !r.Person.IsZero():
		startErasure(tx, ownerOf(ownerTarget, r.Person.String()), r.At)
	case r.Action == domain.AuditDeleteSpace && r.Space != "":
		startErasure(tx, ownerOf(ownerSpace, r.Space), r.At.Add(deletionGrace))
	}
}

// appendEntry stores an entry under the next index.
func appendEntry(tx *shard.Tx, entry domain.AuditEntry) *storedEntry {
	h := readHead(&tx.View)
	if entry.At.After(h.Latest) {
		h.Latest = entry.At
	}
	entry.Index = h.Tree.Size
	h.Tree.Append(&entry)
	e := &storedEntry{AuditEntry: entry, Latest: h.Latest}
	tx.Put(key(tableHead), &h)
	tx.Put(key(tableEntry, inverted(e.Index)), e)
	for _, o := range e.owners() {
		tx.Put(key(tableOwner, o, inverted(e.Index)), struct{}{})
	}
	return e
}

func dropExpiredMarkers(tx *shard.Tx) (more bool) {
	const most = 4096
	dropped := 0
	tx.Scan(key(tableMarker), func(k shard.Key, decode func(any)) bool {
		var m marker
		decode(&m)
		if m.Expires.Before(tx.Now()) {
			tx.Delete(k)
			dropped++
		}
		return dropped < most
	})
	return dropped == most
}
