package moderation

import (
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Reasons of a verdict with Conflict.
const (
	otherContent  = "This id and revision were sent before with other content. Send changed content as a new revision."
	purgedContent = "This id and revision were sent before, and that content has expired, so it cannot be compared. " +
		"Send it as a new revision."
)

// scopeToAuthor gives external content an ID of its own for each author. Several authors may use the same key, and
// decision IDs, tickets and raids tell items apart by ID alone. Content stored before format 6 keeps its ID.
func scopeToAuthor(tx *shard.Tx, item *domain.Item) {
	markBucket(tx, item.Author.ID)
	item.ID = storedSubject(&tx.View, item.Author.ID, item.ID)
}

// storedSubject returns the ID under which an author's external item is stored, or would be.
func storedSubject(v *shard.View, author, item domain.ID) domain.ID {
	if !allScoped(v, author) && hasRows(v, shard.KeyOf(tableDecision, author, item[:])) {
		return item
	}
	return domain.ScopedItemID(item, author)
}

// revisions summarizes the stored revisions of an external item.
type revisions struct {
	hasZero bool   // revision 0 is stored
	next    uint32 // the first stored revision after the one that was sent; at most that one if there is none
	has     bool   // the revision that was sent is stored
}

// storedRevisions summarizes the stored revisions of an external item. It reads only keys, and stops at the first one
// after the revision that was sent.
func storedRevisions(tx *shard.Tx, item *domain.Item) (r revisions) {
	prefix := shard.KeyOf(tableDecision, item.Author.ID, item.ID[:])
	from := decisionKey(item.Author.ID, item.ID, 0, 0)
	if item.Rev > 1 { // skip the revisions in between
		r.hasZero = tx.Has(from)
		from = firstDecisionKey(item)
	}
	tx.ScanFrom(prefix, from, func(k shard.Key, _ func(any)) bool {
		r.next = binary.BigEndian.Uint32(k[len(prefix):])
		r.has = r.has || r.next == item.Rev
		r.hasZero = r.hasZero || r.next == 0
		return r.next <= item.Rev
	})
	return r
}

// verdictIfStored returns the response to a revision that is already stored: its current decision if the content is the
// same, and otherwise a conflict.
func (r revisions) verdictIfStored(tx *shard.Tx, item *domain.Item) (v domain.Verdict, ok bool) {
	rev := item.Rev
	legacyZero := !r.has && rev == 0 && r.next == 1 // release 916abab stored revision 0 as revision 1
	if legacyZero {
		rev = 1
	} else if !r.has {
		return v, false
	}

	current, e := currentDecision(tx, item, rev)
	switch digest := e.digest(); {
	case legacyZero && !e.Content.IsZero(): // a later release stored it, so it really is revision 1
		return v, false
	case digest.IsZero():
		return conflict(purgedContent), true
	case digest != contentDigest(item):
		return conflict(otherContent), true
	}

	v = current.Verdict()
	addEarlierMessages(tx, &v, &current)
	v.Superseded = r.next > rev
	return v, true
}

// storedType returns the type of an external item's newest revision, or "" if it has none or its content is gone.
func storedType(tx *shard.Tx, item *domain.Item) string {
	var newest domain.ID
	scanDecisions(tx, item.Author.ID, item.ID, func(k shard.Key, d *domain.Decision) {
		if numberOf(k) == 0 {
			newest = d.ID
		}
	})

	var e storedEvidence
	if !newest.IsZero() {
		tx.Get(evidenceKey(newest), &e)
	}
	return e.Item.Type
}

// changesType reports whether an item is stored with another type, which usually means that two items share an ID. An
// item without a type can get one, so that a caller can start to send types.
func changesType(tx *shard.Tx, item *domain.Item) bool {
	stored := storedType(tx, item)
	return stored != "" && stored != item.Type
}

// conflict returns the verdict for a revision that was sent before and cannot be confirmed to have the same content.
func conflict(reason string) domain.Verdict {
	return domain.Verdict{Action: domain.ActionHold, Reason: reason, Conflict: true}
}

// currentDecision returns the last decision about a stored revision, and the evidence of the automatic one.
func currentDecision(tx *shard.Tx, item *domain.Item, rev uint32) (d domain.Decision, e storedEvidence) {
	var automatic domain.ID
	tx.Scan(revisionPrefix(item.Author.ID, item.ID, rev), func(k shard.Key, decode func(any)) bool {
		d = domain.Decision{}
		decode(&d)
		if numberOf(k) == 0 {
			automatic = d.ID
		}
		return true
	})
	tx.Get(evidenceKey(automatic), &e)
	return d, e
}

// digest returns the contentDigest of external content. It is zero for a post or comment, and for content that release
// 916abab purged.
func (e *storedEvidence) digest() domain.Digest {
	if e.Content.IsZero() && e.Outside != nil {
		return contentDigest(&e.Item)
	}
	return e.Content
}

// contentDigest covers everything that rules read about the content itself. Facts about the author, such as the name
// and roles, may change between retries and are left out.
func contentDigest(item *domain.Item) domain.Digest {
	b := slices.Concat(item.ID[:], item.Parent[:], []byte{byte(item.Kind)})
	b = appendFields(b, item.Locale, item.Title, item.Text)
	for _, image := range item.Images() { // Text ends with their alt texts
		b = append(b, image.SHA256[:]...)
		if image.SHA256.IsZero() {
			b = append(append(b, image.PDQ[:]...), image.Quality)
		}
	}
	return withTypeAndAttributes(sha256.Sum256(b), item)
}

// withTypeAndAttributes extends a digest. An item that has neither keeps the digest that earlier releases stored.
func withTypeAndAttributes(digest domain.Digest, item *domain.Item) domain.Digest {
	var attributes map[string]string
	if item.Signals != nil {
		attributes = item.Signals.ItemAttributes
	}
	if item.Type == "" && len(attributes) == 0 {
		return digest
	}

	b := appendFields(slices.Clone(digest[:]), item.Type)
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		b = appendFields(b, name, attributes[name])
	}
	return sha256.Sum256(b)
}

// appendFields appends each field after its length.
func appendFields(b []byte, fields ...string) []byte {
	for _, field := range fields {
		b = append(binary.AppendUvarint(b, uint64(len(field))), field...)
	}
	return b
}
