package raid

import (
	"bytes"
	"math/bits"
	"slices"

	"ticketing/domain"
)

// A relation is a set of flags that say what two texts have in common.
type relation uint8

const (
	isSame      relation = 1 << iota // the authors added the same text, or nearly the same text of many words
	isCopy                           // they added nearly the same long text, which may be a template with one slot
	isVariant                        // the same for a short text, which unrelated people often write
	isAlike                          // they share a quote, a conventional sentence, a passage or an address
	isNear                           // they share enough for one to join the other's raid
	sameAddress                      // they link to the same page
)

// Weights of the distinctive terms that two texts must share.
const (
	minNear           = 2 * wordWeight
	minCopy           = 3 * wordWeight
	minFrame          = 4 * wordWeight // in a conventional sentence
	minPassage        = 4 * wordWeight // among other text
	minUnconventional = 6 * wordWeight // for copies that also have thanks, a wish or an opinion
	minSame           = 9 * wordWeight // for copies that may differ in the same place
)

// minEdited is the weight that two texts must share, with common words counted in full, to be edits of one text.
const minEdited = 8 * wordWeight

// An overlap sums the weights of some terms: of those in either text, and of those in both.
type overlap struct{ a, b, shared int }

func (o overlap) plus(other overlap) overlap {
	return overlap{o.a + other.a, o.b + other.b, o.shared + other.shared}
}

func (o overlap) times(n int) overlap { return overlap{n * o.a, n * o.b, n * o.shared} }

// similar reports whether the Jaccard similarity is at least 3/7. That is what two copies of a five-word text have in
// common when each has a different word changed.
func (o overlap) similar() bool { return o.atLeast(3, 7) }

func (o overlap) atLeast(numerator, denominator int) bool {
	return denominator*o.shared >= numerator*(o.a+o.b-o.shared)
}

type overlapByRole [roleIgnored + 1]overlap

// overlaps sums the weights of two sketches by role. A term that is in the frame of either text is shared as frame.
func overlaps(a, b *domain.RaidCandidate) (by overlapByRole) {
	n := len(b.Sketch) / 2
	k := 0
	for i := range len(a.Sketch) / 2 {
		hash, r, weight := termAt(a, i)
		by[r].a += weight
		for ; k < n; k++ {
			otherHash, otherRole, otherWeight := termAt(b, k)
			if otherHash > hash {
				break
			}
			by[otherRole].b += otherWeight
			if otherHash == hash && (r == otherRole || (min(r, otherRole) == roleOwn && max(r, otherRole) == roleFrame)) {
				by[max(r, otherRole)].shared += min(weight, otherWeight)
			}
		}
	}
	for ; k < n; k++ {
		_, r, weight := termAt(b, k)
		by[r].b += weight
	}
	return by
}

// unshared returns the weight that each text has and the other lacks.
func (o overlap) unshared() int { return min(o.a, o.b) - o.shared }

// compare returns what two candidates' texts have in common.
func compare(a, b *domain.RaidCandidate) (r relation) {
	by := overlaps(a, b)
	own := by[roleOwn]
	long := !isShort(a) && !isShort(b)
	same := a.Wording != 0 && a.Wording == b.Wording
	if len(a.Roles) == 0 || len(b.Roles) == 0 { // events from before format 7 have none
		by[roleCommon], same = overlap{}, long && own.shared >= minCopy && own.shared == max(own.a, own.b)
	}
	// Texts on one topic share distinctive words too. Copies also share the common words between those.
	weighted := own.plus(by[roleCommon])
	unweighted := own.plus(by[roleCommon].times(wordWeight))
	if by[roleAddress].shared >= 2*wordWeight {
		r |= sameAddress | isAlike
	}
	if by.sharePart(long) {
		r |= isAlike
	}
	if long && !by.conventional() && unweighted.shared >= minEdited && unweighted.atLeast(2, 3) {
		r |= isCopy | isNear // a word or two were changed, which may be the distinctive ones
	}
	switch nearDuplicate := own.shared >= minCopy && weighted.similar() && unweighted.similar(); {
	case same, nearDuplicate && own.shared >= minSame && !by.mayBeTemplate():
		return r | isSame | isCopy | isAlike | isNear
	case nearDuplicate && long && !by.mayBeTemplate():
		return r | isCopy | isAlike | isNear
	case nearDuplicate && !by.mayBeTemplate():
		return r | isVariant | isAlike | isNear
	case nearDuplicate,
		long && unweighted.shared >= minPlainTerms*wordWeight && unweighted.similar() && own.unshared() <= wordWeight:
		return r | isAlike | isNear
	case own.shared >= minNear && weighted.similar() && unweighted.atLeast(1, 3):
		return r | isNear
	}
	return r
}

// conventional reports whether either text has a conventional part.
func (by *overlapByRole) conventional() bool {
	parts := by[roleFrame].plus(by[rolePolite])
	return parts.a+parts.b > 0
}

// mayBeTemplate reports whether two similar texts may be one template that each author has filled in: they share little
// besides their conventional parts, or each has several words of its own.
func (by *overlapByRole) mayBeTemplate() bool {
	own := by[roleOwn]
	if by.conventional() && own.shared < minUnconventional {
		return true
	}
	return own.unshared() > wordWeight && own.shared < 3*own.unshared()
}

// sharePart reports whether two texts share a quote, a conventional or polite sentence, or a passage among other text.
func (by *overlapByRole) sharePart(long bool) bool {
	own, quoted, unquoted := by[roleOwn], by[roleQuoted], by[roleOwn].plus(by[roleFrame])
	whole := unquoted.plus(by[roleCommon].plus(by[rolePolite]).times(wordWeight))
	polite := long && unquoted.shared >= minNear && whole.shared >= minPlainTerms*wordWeight && whole.similar() &&
		unquoted.unshared() <= wordWeight
	return (quoted.shared >= minNear && quoted.similar()) ||
		((polite || unquoted.shared >= minFrame) && unquoted.similar()) ||
		(own.shared >= minPassage && 3*own.shared >= min(own.a, own.b))
}

// textRaid decides whether an entry and the entries that are related to it form a raid. copies are those that would
// belong to it. authors counts the others who posted a near-duplicate.
func textRaid(e *entry, similar []*entry) (copies []*entry, authors int, isRaid bool) {
	if len(similar) == 0 {
		return nil, 0, false
	}
	if otherAuthors(e, related(similar, isAlike))+1 >= domain.RaidCrowdAuthors {
		return similar, otherAuthors(e, similar), true
	}
	copies = related(similar, isNear)
	if near := otherAuthors(e, copies); near+1 >= domain.RaidCrowdAuthors && scattered(e, copies) {
		return copies, near, true
	}
	if variants := related(similar, isCopy|isVariant); varied(e, variants) && scattered(e, copies) {
		return copies, otherAuthors(e, variants), true
	}
	duplicates := related(similar, isCopy)
	authors = otherAuthors(e, duplicates)
	return copies, authors, slices.ContainsFunc(copies, func(o *entry) bool { return o.group != nil }) ||
		otherAuthors(e, related(similar, isSame))+1 >= domain.RaidTextAuthors ||
		(authors+1 >= domain.RaidTextAuthors && scattered(e, duplicates))
}

// scattered reports whether near-duplicates of an entry were changed in different places. People who fill in a template
// all change the same places, in any language. Raiders who evade a duplicate filter each change another word, so there
// are terms that most copies have and a few lack.
func scattered(e *entry, others []*entry) bool {
	var changed []*entry
	for i := range len(e.Sketch) / 2 {
		hash, _, _ := termAt(e.RaidCandidate, i)
		lacking := filter(others, func(o *entry) bool { return !hasTerm(o.RaidCandidate, hash) })
		if len(lacking) > 0 && 3*len(lacking) <= len(others) && !slices.Contains(changed, lacking[0]) {
			changed = append(changed, lacking[0])
		}
	}
	return len(changed)+1 >= domain.RaidTextAuthors
}

func related(entries []*entry, anyOf relation) []*entry {
	return filter(entries, func(o *entry) bool { return o.relation&anyOf != 0 })
}

func filter(entries []*entry, keep func(*entry) bool) (kept []*entry) {
	for _, e := range entries {
		if keep(e) {
			kept = append(kept, e)
		}
	}
	return kept
}

// varied reports whether an entry and some others have [domain.RaidShortAuthors] wordings by different authors.
// Raiders vary their texts to evade duplicate filters.
func varied(e *entry, others []*entry) bool {
	variants := append(make([]*entry, 0, domain.RaidShortAuthors), e)
	for _, o := range others {
		repeats := func(v *entry) bool { return v.Copy.Author == o.Copy.Author || bytes.Equal(v.Sketch, o.Sketch) }
		if slices.ContainsFunc(variants, repeats) {
			continue
		}
		if variants = append(variants, o); len(variants) == domain.RaidShortAuthors {
			return true
		}
	}
	return false
}

// keysByRole is how many of a sketch's smallest hashes are keys in the index.
var keysByRole = [roleIgnored + 1]int{roleOwn: 10, roleFrame: 5, roleQuoted: 4, roleAddress: 4}

// appendKeys appends the keys under which related texts are likely to be found.
func appendKeys(keys []uint64, c *domain.RaidCandidate) []uint64 {
	if c.Wording != 0 {
		keys = append(keys, uint64(c.Wording)<<32)
	}
	left := keysByRole
	n := len(c.Sketch) / 2
	for i := range n {
		if hash, r, _ := termAt(c, i); left[r] > 0 {
			keys, left[r] = append(keys, uint64(hash)), left[r]-1
		}
	}
	// A text with few distinctive words is also found by pairs of common words.
	const enoughKeys, maxPairs = 4, 6
	if len(keys) > enoughKeys {
		return keys
	}
	var previous uint64
	for i, limit := 0, len(keys)+maxPairs; i < n && len(keys) < limit; i++ {
		if hash, r, _ := termAt(c, i); r == roleCommon {
			if previous != 0 {
				keys = append(keys, previous<<16|uint64(hash))
			}
			previous = uint64(hash)
		}
	}
	return keys
}

// A summary has one of 256 bits set for each distinctive word of a sketch. It rules out most unrelated sketches faster
// than [compare].
type summary struct {
	bits  [4]uint64
	size  uint8 // number of words
	roles uint8 // one bit for a quote, and one for an address
}

func summarize(c *domain.RaidCandidate) (s summary) {
	for i := range len(c.Sketch) / 2 {
		switch hash, r, _ := termAt(c, i); r {
		case roleOwn, roleFrame:
			s.bits[hash>>6&3] |= 1 << (hash & 63)
			s.size++
		case roleQuoted, roleAddress:
			s.roles |= 1 << r
		}
	}
	return s
}

func (s *summary) mayBeRelated(o *summary) bool {
	shared := 0
	size := int(min(s.size, o.size))
	for i := range s.bits {
		shared += bits.OnesCount64(s.bits[i] & o.bits[i])
	}
	return s.roles&o.roles != 0 || (4*shared >= size && (shared >= 3 || 2*shared >= size-1))
}
