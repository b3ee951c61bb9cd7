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

// numberOf is the number in a decision's key.
func numberOf(k shard.Key) uint16 { return binary.BigEndian.Uint16(k[len(k)-2:]) }

// isFirstDecision reports whether a decision's key is that of the rules' decision.
func isFirstDecision(k shard.Key) bool { return numberOf(k) == 0 }

func decisionID(slot domain.Slot, subject domain.ID, rev uint32, number uint16, at time.Time) domain.ID {
	n := binary.BigEndian.AppendUint32(nil, rev)
	return domain.NewID(slot, at, domain.Hash64(subject[:], binary.BigEndian.AppendUint16(n, number)))
}

// evidenceNumber returns the number in the key of a decision about an item. The ID contains a hash of that number,
// which is almost always 0.
func evidenceNumber(decision domain.ID, item *domain.Item) uint16 {
	for number := range uint16(math.MaxUint16) {
		if decisionID(decision.Slot(), item.ID, item.Rev, number, decision.Time()) == decision {
			return number
		}
	}
	return 0
}

// lastDecision returns the decision that counts for a revision, or the zero value if there is none.
func lastDecision(v *shard.View, author, subject domain.ID, rev uint32) (d domain.Decision) {
	v.Scan(revisionPrefix(author, subject, rev), func(_ shard.Key, decode func(any)) bool {
		d = domain.Decision{}
		decode(&d)
		return true
	})
	return d
}

// standingDecisions returns the last decision about each revision of an item.
func standingDecisions(tx *shard.Tx, author, subject domain.ID) (last []domain.Decision) {
	scanDecisions(tx, author, subject, func(_ shard.Key, one *domain.Decision) {
		if n := len(last); n > 0 && last[n-1].Rev == one.Rev {
			last = last[:n-1]
		}
		last = append(last, *one)
	})
	return last
}

// scanDecisions goes through the decisions about an item, by revision and the oldest first.
func scanDecisions(tx *shard.Tx, author, subject domain.ID, fn func(k shard.Key, one *domain.Decision)) {
	tx.Scan(shard.KeyOf(tableDecision, author, subject[:]), func(k shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		fn(k, &d)
		return true
	})
}

// hasLaterDecision reports whether there is a decision behind the one under key: a person's about the same revision,
// or any about a newer one.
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
