package raid

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sort"

	"ticketing/domain"
)

// A candidate's Sketch holds 16-bit hashes of its terms, sorted and big-endian, and a zero byte at the end if the text
// is short. Roles has one byte for each hash: the role in its high four bits, and the weight in the others. Before
// format 7 there are no Roles, and every hash is a distinctive word of the author's.

// maxHashes is how many hashes of each role a sketch keeps. They are the smallest, so that copies keep the same ones.
var maxHashes = [roleIgnored]int{
	roleOwn:     48,
	roleCommon:  16,
	roleFrame:   24,
	roleQuoted:  24,
	roleAddress: 8,
	rolePolite:  16,
}

const (
	quoteSeed = 0x51 // so that a quote does not match the text that it quotes
	// minPlainTerms is how many different terms a text without distinctive words needs to be compared by its wording.
	minPlainTerms = 6
)

// A sketcher computes sketches. Its state is scratch memory.
type sketcher struct {
	parser
	packed []uint32 // a term's hash, role and weight
}

// sketch sets the candidate's Sketch, Roles and Wording. It leaves them empty if the text says too little.
func (s *sketcher) sketch(c *domain.RaidCandidate, text string, sources []*source) {
	s.parse(text)
	conventional := s.assignRoles(sources)
	s.pack()
	var kept, weights [roleIgnored]int
	sketch := make([]byte, 0, 2*len(s.packed)+1)
	roles := make([]byte, 0, len(s.packed))
	for _, t := range s.packed {
		if r := roleOf(byte(t)); kept[r] < maxHashes[r] {
			kept[r], weights[r] = kept[r]+1, weights[r]+int(t&weightMask)
			sketch, roles = binary.BigEndian.AppendUint16(sketch, uint16(t>>8)), append(roles, byte(t))
		}
	}
	distinctive := weights[roleOwn] + weights[roleFrame] + weights[roleQuoted] + weights[roleAddress]
	if distinctive < minNear && kept[roleOwn]+kept[roleCommon] < minPlainTerms {
		return
	}
	long := s.length() >= domain.RaidMinLength
	if !long {
		sketch = append(sketch, 0)
	}
	c.Sketch = sketch
	c.Roles = roles
	telling := s.addedWeight() >= minUnconventional || (!conventional && len(roles) >= minPlainTerms)
	if (long && telling) || (kept[roleAddress] > 0 && !conventional) {
		c.Wording = s.wording()
	}
}

const weightMask = 0xf

func roleOf(packed byte) role { return role(packed >> 4) }

// pack sorts the terms that are compared by their hashes. A term that occurs twice keeps its strongest role.
func (s *sketcher) pack() {
	s.packed = s.packed[:0]
	for _, t := range s.terms {
		tail := uint32(t.role)<<4 | uint32(t.weight)
		switch t.role {
		case roleIgnored:
			continue
		case roleQuoted:
			t.hash = mix(t.hash ^ quoteSeed)
		case roleAddress: // one hash would match by chance
			s.packed = append(s.packed, uint32(uint16(t.hash>>16))<<8|tail)
		}
		s.packed = append(s.packed, uint32(uint16(t.hash))<<8|tail)
	}
	slices.Sort(s.packed)
	s.packed = slices.CompactFunc(s.packed, func(a, b uint32) bool { return a>>8 == b>>8 })
}

// isUnquoted reports whether a term is compared, and is not part of a quote.
func isUnquoted(t term) bool { return t.role != roleIgnored && t.role != roleQuoted }

// length counts the characters of the unquoted clauses that are compared.
func (s *sketcher) length() (n int) {
	for _, c := range s.clauses {
		if slices.ContainsFunc(s.terms[c.from:c.to], isUnquoted) {
			n += c.length
		}
	}
	return n
}

// wording hashes the unquoted terms in their order. If one clause has three quarters of them, the others are left out,
// such as a signature. Links are never left out.
func (s *sketcher) wording() uint32 {
	whole, n := hashUnquoted(s.terms)
	if slices.ContainsFunc(s.clauses, func(c clause) bool { return c.hasLink }) {
		return whole
	}
	for i := range s.clauses {
		c := &s.clauses[i]
		if hash, part := hashUnquoted(s.terms[c.from:c.to]); 4*part >= 3*n && c.length >= domain.RaidMinLength {
			return hash
		}
	}
	return whole
}

func hashUnquoted(terms []term) (_ uint32, n int) {
	var hash uint64
	for _, t := range terms {
		if isUnquoted(t) {
			hash = mix(hash ^ t.hash)
			n++
		}
	}
	return uint32(hash), n
}

func isShort(c *domain.RaidCandidate) bool { return len(c.Sketch)%2 == 1 }

// termAt returns the hash, role and weight of a candidate's i-th term.
func termAt(c *domain.RaidCandidate, i int) (hash uint16, r role, weight int) {
	hash = binary.BigEndian.Uint16(c.Sketch[2*i:])
	if i >= len(c.Roles) {
		return hash, roleOwn, wordWeight
	}
	return hash, min(roleOf(c.Roles[i]), roleIgnored), int(c.Roles[i] & weightMask)
}

func hasTerm(c *domain.RaidCandidate, hash uint16) bool {
	_, found := sort.Find(len(c.Sketch)/2, func(i int) int {
		return cmp.Compare(hash, binary.BigEndian.Uint16(c.Sketch[2*i:]))
	})
	return found
}
