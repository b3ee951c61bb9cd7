package hashlist

import (
	"encoding/binary"
	"math/bits"

	"ticketing/domain"
)

const (
	words      = 16      // of 16 bits in a hash
	wordValues = 1 << 16 // that a word can have
	// minIndexed is the size below which a scan is about as fast as the index, whose tables take 4 MiB.
	minIndexed = 20_000
	// noMatch is a distance that is too large for a match.
	noMatch = domain.PDQMatchDistance + 1
)

// A multiIndex implements multi-index hashing (Norouzi, Punjani and Fleet, 2012). If two hashes differ in at most 31
// bits, one of their 16 words differs in at most one bit. Probing each word and its 16 neighbors therefore finds every
// match.
type multiIndex [words]struct {
	starts    [wordValues + 1]uint32 // by the word's value, into positions
	positions []uint32               // of the hashes, ordered by this word
}

func word(v *value, w int) int { return int(binary.LittleEndian.Uint16(v[2*w:])) }

// newMultiIndex builds each table with a counting sort.
func newMultiIndex(hashes []value) *multiIndex {
	x := new(multiIndex)
	for w := range x {
		t := &x[w]
		for i := range hashes {
			t.starts[word(&hashes[i], w)]++
		}
		for i := range wordValues {
			t.starts[i+1] += t.starts[i]
		}
		t.positions = make([]uint32, len(hashes))
		for i := len(hashes) - 1; i >= 0; i-- {
			start := &t.starts[word(&hashes[i], w)]
			*start--
			t.positions[*start] = uint32(i)
		}
	}
	return x
}

// appendCandidates appends the positions of the hashes in which word w is within one bit of the query's.
func (x *multiIndex) appendCandidates(to []uint32, query *value, w int) []uint32 {
	t, own := &x[w], word(query, w)
	for bit := range 17 {
		probe := (own ^ 1<<bit) % wordValues // bit 16 leaves the word as it is
		to = append(to, t.positions[t.starts[probe]:t.starts[probe+1]]...)
	}
	return to
}

// A query is a hash in the form that makes comparisons fast.
type query [4]uint64

func queryOf(v *value) (q query) {
	for i := range q {
		q[i] = binary.LittleEndian.Uint64(v[8*i:])
	}
	return q
}

// distance returns the Hamming distance, or any value of at least noMatch. Half of an unrelated hash is enough for that.
func (q *query) distance(v *value) int {
	d := bits.OnesCount64(q[0]^binary.LittleEndian.Uint64(v[:])) + bits.OnesCount64(q[1]^binary.LittleEndian.Uint64(v[8:]))
	if d >= noMatch {
		return d
	}
	return d + bits.OnesCount64(q[2]^binary.LittleEndian.Uint64(v[16:])) +
		bits.OnesCount64(q[3]^binary.LittleEndian.Uint64(v[24:]))
}

// buildIndex prepares a set for nearest.
func (s *set) buildIndex() {
	if s.index == nil && len(s.base) >= minIndexed {
		s.index = newMultiIndex(s.base)
	}
}

// nearest returns the distance from a hash to the closest value of the set, or noMatch.
func (s *set) nearest(hash *value) int {
	q := queryOf(hash)
	best := noMatch
	for i := range s.added {
		best = min(best, q.distance(&s.added[i]))
	}
	if s.index == nil {
		for i := range s.base {
			if d := q.distance(&s.base[i]); d < best && !contains(s.removed, s.base[i]) {
				best = d
			}
		}
		return best
	}
	var buffer [1024]uint32
	for w := range words {
		// Collecting the positions first lets the CPU overlap the cache misses of the comparisons.
		for _, i := range s.index.appendCandidates(buffer[:0], hash, w) {
			if d := q.distance(&s.base[i]); d < best && !contains(s.removed, s.base[i]) {
				best = d
			}
		}
	}
	return best
}
