package moderation

import (
	"bytes"
	"encoding/binary"
	"math"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The decisions about a revision are numbered. Number 0 is its first decision, which normally comes from the rules.
// Moderators and re-evaluations append further ones. The last is the standing decision: the one that is in force.

// decisionKey returns the key of a decision. An item's keys sort by revision, and then by number.
func decisionKey(author, subject domain.ID, rev uint32, number uint16) shard.Key {
	k := shard.KeyOf(tableDecision, author, subject[:])
	return binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint32(k, rev), number)
}

// firstDecisionKey returns the key of decision number 0 about an item's revision.
func firstDecisionKey(item *domain.Item) shard.Key {
	return decisionKey(item.Author.ID, item.ID, item.Rev, 0)
}

// revisionPrefix returns the common prefix of the keys of all decisions about a revision.
func revisionPrefix(author, subject domain.ID, rev uint32) shard.Key {
	key := decisionKey(author, subject, rev, 0)
	return key[:len(key)-2]
}

// keyOf returns the key of a stored decision.
func keyOf(d *domain.Decision) shard.Key {
	return decisionKey(d.Author, d.Subject, d.Rev, evidenceNumber(d.ID, &domain.Item{ID: d.Subject, Rev: d.Rev}))
}

// numberOf returns the decision number, with which a decision's key ends.
func numberOf(k shard.Key) uint16 { return binary.BigEndian.Uint16(k[len(k)-2:]) }

// isFirstDecision reports whether a key is that of decision number 0.
func isFirstDecision(k shard.Key) bool { return numberOf(k) == 0 }

// decisionID derives a decision's ID from its place in the item's history and its time, without randomness.
func decisionID(slot domain.Slot, subject domain.ID, rev uint32, number uint16, at time.Time) domain.ID {
	n := binary.BigEndian.AppendUint32(nil, rev)
	return domain.NewID(slot, at, domain.Hash64(subject[:], binary.BigEndian.AppendUint16(n, number)))
}

// evidenceNumber recovers the number of a decision about an item from its ID. The ID contains only a hash of the
// number, so each number is tried in turn; it is almost always 0. The result is also 0 if no number matches.
func evidenceNumber(decision domain.ID, item *domain.Item) uint16 {
	for number := range uint16(math.MaxUint16) {
		if decisionID(decision.Slot(), item.ID, item.Rev, number, decision.Time()) == decision {
			return number
		}
	}
	return 0
}

// lastDecision returns the standing decision about a revision, or the zero value if there is none.
func lastDecision(v *shard.View, author, subject domain.ID, rev uint32) (d domain.Decision) {
	v.Scan(revisionPrefix(author, subject, rev), func(_ shard.Key, decode func(any)) bool {
		d = domain.Decision{}
		decode(&d)
		return true
	})
	return d
}

// standingDecisions returns the last decision about each revision of an item, in the order of the revisions.
func standingDecisions(tx *shard.Tx, author, subject domain.ID) (last []domain.Decision) {
	scanDecisions(tx, author, subject, func(_ shard.Key, one *domain.Decision) {
		if n := len(last); n > 0 && last[n-1].Rev == one.Rev {
			last = last[:n-1]
		}
		last = append(last, *one)
	})
	return last
}

// scanDecisions calls fn with each decision about an item, ordered by revision and then by number.
func scanDecisions(tx *shard.Tx, author, subject domain.ID, fn func(k shard.Key, one *domain.Decision)) {
	tx.Scan(shard.KeyOf(tableDecision, author, subject[:]), func(k shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		fn(k, &d)
		return true
	})
}

// historyOfSubject returns an item's decisions, ordered by revision and then by number.
func historyOfSubject(v *shard.View, author, subject domain.ID) (h itemHistory) {
	v.Scan(shard.KeyOf(tableDecision, author, subject[:]), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		h = append(h, d)
		return true
	})
	return h
}

// hasLaterDecision reports whether an item has a decision that sorts after key: a later one about the same revision, or
// any about a newer revision.
func hasLaterDecision(v *shard.View, author, subject domain.ID, key shard.Key) (found bool) {
	v.ScanFrom(shard.KeyOf(tableDecision, author, subject[:]), key, func(k shard.Key, _ func(any)) bool {
		found = !bytes.Equal(k, key)
		return !found
	})
	return found
}

type bySubject struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
}

// decisions returns all decisions about an item, ordered by revision and then by number.
func (s *service) decisions(v *shard.View, q *bySubject) ([]domain.Decision, error) {
	ds := []domain.Decision{}
	v.Scan(shard.KeyOf(tableDecision, q.Author, q.Subject[:]), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		ds = append(ds, d)
		return true
	})
	return ds, nil
}

// explainedDecisions is decisions with the rationales of external models.
func (s *service) explainedDecisions(v *shard.View, q *bySubject) ([]domain.Decision, error) {
	ds, err := s.decisions(v, q)
	for i := range ds {
		addRationale(v, &ds[i])
	}
	return ds, err
}
