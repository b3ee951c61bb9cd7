package moderation

import (
	"context"
	"encoding/binary"
	"math"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// storedEvidence is the input from which the rules made a decision. Once the item is deleted, Gone is set and only its
// identifiers remain. The author's name is stored once for all items, in storedNames, so that one write erases it.
type storedEvidence struct {
	Item  domain.Item `cbor:"1,keyasint"`
	Reads [][]byte    `cbor:"2,keyasint,omitempty"`
	Gone  bool        `cbor:"3,keyasint,omitempty"`
	// Name is a 1-based position in the author's storedNames. If it is 0, the name is in Item or is not stored.
	Name uint32 `cbor:"4,keyasint,omitempty"`
	// Outside identifies external content. Its type, title and text are in Item.
	Outside *domain.OutsideText `cbor:"5,keyasint,omitempty"`
	// Content is the contentDigest of external content. It outlasts the text. Release 916abab did not store it.
	Content domain.Digest `cbor:"10,keyasint,omitzero"`
	// Deleted means that the caller deleted this external content, as opposed to its retention period ending.
	Deleted bool `cbor:"170,keyasint,omitempty"`
	// Unscoped replaces Outside when the text is gone. See unscopedID.
	Unscoped domain.ID `cbor:"280,keyasint,omitzero"`
}

// unscopedID returns the [domain.OutsideText.ItemID] of external content, by which replies quote it. It is zero for a
// post or comment, and for content that was removed before format 7.
func (e *storedEvidence) unscopedID() domain.ID {
	if e.Outside != nil {
		return e.Outside.ItemIDOf(e.Item.Author.ID)
	}
	return e.Unscoped
}

// evidenceKey returns the key of a decision's evidence. Like IDs, these keys sort by slot and then by time.
func evidenceKey(decision domain.ID) shard.Key { return shard.KeyOf(tableEvidence, decision) }

// storeEvidence stores the input of a decision, so that it can be replayed. reads holds what each rule read from its
// state. outside identifies external content, and is nil for a post or a comment.
func storeEvidence(tx *shard.Tx, decision domain.ID, item *domain.Item, reads [][]byte, outside *domain.OutsideText) {
	e := storedEvidence{Item: *item, Reads: reads, Outside: outside}
	if outside == nil { // an external author has no account, and their name is erased with the text
		e.Name = internAuthorName(tx, &e.Item)
		e.Item.Author.Name = ""
	} else {
		e.Content = contentDigest(item)
		e.Item.ExternalAuthor = "" // outside has the author's ID
	}

	tx.PutIndexed(tableWritten, writtenRows(decision, item), func() { tx.Put(evidenceKey(decision), &e) })
	if decision.Time().Before(tx.Latest().Add(-lateEvidence)) { // the search index may already be past this time
		evidenceChanged(tx, decision)
	}
}

// storeExternalEvidence is [storeEvidence] for the first decision about a revision of external content. It also marks
// the item's images as used, and indexes the item for retention and for lookups by the caller's ID. Re-evaluations call
// storeEvidence directly.
func storeExternalEvidence(tx *shard.Tx, d *domain.Decision, item *domain.Item, reads [][]byte,
	text *domain.OutsideText) {
	storeEvidence(tx, d.ID, item, reads, text.WithoutContent())

	useImages(tx, item, domain.KindText, item.Images())
	tx.Put(keptKey(d.Space, d.ID), true)
	tx.Put(itemIndexKey(item, text), true)
}

// withdraw removes the evidence and the reasons from all decisions about a deleted post or comment, and announces the
// deletion. The decisions stay, so that an author cannot get rid of a strike by deleting the content. It also discards
// the item's images, report count and tags, and takes it out of raids. It fills in the rest of gone before it emits that
// event.
func (s *service) withdraw(tx *shard.Tx, gone *domain.Withdrawn) error {
	var ds []domain.Decision
	scanDecisions(tx, gone.Author, gone.Subject, func(k shard.Key, d *domain.Decision) {
		if d.RemoveReasons() {
			tx.Put(k, d)
			gone.HadReasons = true
		}
		ds = append(ds, *d)
	})
	for i := range ds {
		left := eraseEvidence(tx, ds[i].ID)
		gone.Rev = ds[i].Rev
		gone.Space = ds[i].Space
		if left != nil {
			gone.Post = left.Post
		}
	}

	s.stats.removeReasons(gone.Subject)
	discardImages(tx, itemPrefix(gone.Author, gone.Subject))
	tx.Delete(reportsKey(gone.Author, gone.Subject))
	if gone.Kind == domain.KindPost {
		tx.Delete(staffTagsKey(gone.Author, gone.Subject))
	}
	leaveRaids(tx, ds, math.MaxUint32)
	tx.Emit(gone)
	return nil
}

// eraseEvidence reduces a decision's evidence to the item's identifiers, and deletes the revision's quality sample and
// index row. It returns the reduced item, or nil if there was nothing to erase.
func eraseEvidence(tx *shard.Tx, decision domain.ID) *domain.Item {
	var e storedEvidence
	if !tx.Get(evidenceKey(decision), &e) || e.Gone {
		return nil
	}

	it := &e.Item
	deleteSample(tx, it.Space, sampleID(it.Author.ID, it.ID, it.Rev))
	unindexItem(tx, &e)
	left := domain.Item{
		Kind:   it.Kind,
		ID:     it.ID,
		Rev:    it.Rev,
		Author: domain.Author{ID: it.Author.ID},
		At:     it.At,
		Post:   it.Post,
	}
	gone := storedEvidence{Item: left, Gone: true, Content: e.digest()}
	gone.Unscoped = e.unscopedID()
	tx.Put(evidenceKey(decision), &gone)
	evidenceChanged(tx, decision)
	return &left
}

// eraseRevisionEvidence erases the evidence of every decision about a revision.
func eraseRevisionEvidence(tx *shard.Tx, item *domain.Item) {
	scanDecisions(tx, item.Author.ID, item.ID, func(_ shard.Key, d *domain.Decision) {
		if d.Rev == item.Rev {
			eraseEvidence(tx, d.ID)
		}
	})
}

// externalSummary returns the IDs and an excerpt of external content, as tickets show them. It returns nil for a post
// or a comment.
func (e *storedEvidence) externalSummary() *domain.OutsideText {
	if e.Outside == nil {
		return nil
	}
	return e.Outside.WithContent(&e.Item).Brief()
}

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

// Record is a decision with its evidence, if that is still stored.
type Record struct {
	Decision domain.Decision  `cbor:"1,keyasint"`
	Evidence *domain.Evidence `cbor:"2,keyasint,omitempty"` // nil if none is stored
	Gone     bool             `cbor:"3,keyasint,omitempty"` // the evidence was erased with the item
	// Nameless means that the author's account was deleted, and with it the name that the rules saw.
	Nameless bool `cbor:"4,keyasint,omitempty"`
}

// decision finds a decision and its evidence by the decision's ID.
func (s *service) decision(v *shard.View, q *byID) (Record, error) {
	var r Record
	var e storedEvidence
	key := shard.Key(nil)
	if v.Get(evidenceKey(q.ID), &e) {
		key = decisionKey(e.Item.Author.ID, e.Item.ID, e.Item.Rev, evidenceNumber(q.ID, &e.Item))
		r.Gone = e.Gone || (e.Outside != nil && beingErased(v, e.Item.Author.ID, e.unscopedID()))
		if !r.Gone {
			r.Nameless = !restoreAuthorName(v, &e)
			r.Evidence = &domain.Evidence{Item: e.Item, Reads: e.Reads}
		}
	} else if !v.Get(humanDecisionKey(q.ID), &key) {
		key = findDecisionKey(v, q.ID)
	}
	if key == nil || !v.Get(key, &r.Decision) || r.Decision.ID != q.ID {
		return Record{}, domain.Errorf(domain.NotFound, "Decision not found.")
	}
	return r, nil
}

// findDecisionKey finds the key of a decision from before evidence and tablePerson existed. It scans the keys in the
// ID's slot for the one from which the ID was derived, and decodes no values. It returns nil if there is none.
func findDecisionKey(v *shard.View, id domain.ID) (found shard.Key) {
	const idLen = len(domain.ID{})
	v.Scan(shard.KeyAt(tableDecision, id.Slot()), func(k shard.Key, _ func(any)) bool {
		rest := k[3:]
		subject := domain.ID(rest[idLen : 2*idLen])
		rev := binary.BigEndian.Uint32(rest[2*idLen:])
		number := binary.BigEndian.Uint16(rest[2*idLen+4:])
		if decisionID(id.Slot(), subject, rev, number, id.Time()) == id {
			found = k
		}
		return found == nil
	})
	return found
}

// Range selects decisions by slot and time.
type Range struct {
	First domain.Slot `cbor:"1,keyasint"`
	End   domain.Slot `cbor:"2,keyasint"` // exclusive
	From  time.Time   `cbor:"3,keyasint,omitzero"`
	To    time.Time   `cbor:"4,keyasint,omitzero"`
}

// countEvidence counts the evidence rows in a range, including those of deleted items. It reads only keys.
func (s *service) countEvidence(v *shard.View, q *Range) (n uint64, err error) {
	for slot := q.First; slot < q.End; slot++ {
		v.ScanFrom(shard.KeyAt(tableEvidence, slot), evidenceKey(domain.NewID(slot, q.From, 0)),
			func(k shard.Key, _ func(any)) bool {
				if !q.To.IsZero() && !domain.ID(k[3:]).Time().Before(q.To) {
					return false
				}
				n++
				return true
			})
	}
	return n, nil
}

// Evidence returns a page of evidence. It always reads from the shard's leader, because a lagging replica would omit
// decisions. A local leader is read concurrently with its commands.
func (c Client) Evidence(ctx context.Context, q Query) (Page, error) {
	return queryConcurrently[Page](ctx, c, q.Slot, opEvidence, &q)
}

// CountEvidence counts the evidence rows of all shards in a time range.
func (c Client) CountEvidence(ctx context.Context, from, to time.Time) (n uint64, err error) {
	shards := len(c.sys.Shards(Name))
	for i := range shards {
		q := Range{slotOf(i, shards), slotOf(i+1, shards), from, to}
		some, err := queryConcurrently[uint64](ctx, c, q.First, opCount, &q)
		if err != nil {
			return n, err
		}
		n += some
	}
	return n, nil
}

// queryConcurrently runs a query on a shard's leader. If the leader is on this node, the query bypasses its mailbox,
// and so does not delay its commands. The handler must therefore read only the stored state, and not the service's
// mutable fields.
func queryConcurrently[R any](ctx context.Context, c Client, slot domain.Slot, code uint16, q any) (r R, err error) {
	shards := len(c.sys.Shards(Name))
	a := c.sys.Shard(Name, slot.Shard(shards)).Local()
	if a == nil || !a.Leading() {
		return system.Query[R](ctx, c.sys, Name, slot, code, q)
	}
	v, err := a.Stale(code, q)
	if err != nil {
		return r, err
	}
	return v.(R), nil
}
