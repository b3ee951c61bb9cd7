package raid

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

const (
	maxTerms   = 512 // read from the start of a text
	sketchSize = 64  // smallest term hashes that are kept
	bands      = 21  // MinHash keys of a sketch
	bandRows   = 3   // MinHash values in a key
)

// A sketcher computes sketches. Its state is scratch memory.
//
// A sketch holds the smallest 16-bit hashes of a text's terms, sorted and big-endian. Terms are folded words, and
// pairs of characters in scripts without spaces. Sketches are exchanged between nodes, so the hash must not change.
type sketcher struct {
	terms  words.Terms
	hashes []uint16
}

// sketch returns the sketch of a text, or nil if the text is too short to compare.
func (s *sketcher) sketch(text string) []byte {
	whole, n := text, length(text)
	if n < minShortLength {
		return nil
	}
	s.hashes = s.hashes[:0]
	for text != "" && len(s.hashes) < maxTerms {
		before, link, after := cutLink(text)
		s.terms.Reset(before)
		for term := s.terms.Term(); term != nil && len(s.hashes) < maxTerms; term = s.terms.Term() {
			s.hashes = append(s.hashes, uint16(domain.Hash64(term)))
		}
		// A link weighs two words. Split into its parts, it would make all links to one site look alike.
		if text = after; link.text != "" {
			h := domain.Hash64([]byte(link.text))
			s.hashes = append(s.hashes, uint16(h), uint16(h>>16))
		}
	}
	slices.Sort(s.hashes)
	s.hashes = slices.Compact(s.hashes)
	if n < domain.RaidMinLength && !s.worthComparing(whole) {
		return nil
	}
	smallest := s.hashes[:min(len(s.hashes), sketchSize)]
	sketch := make([]byte, 0, 2*len(smallest)+1)
	for _, h := range smallest {
		sketch = binary.BigEndian.AppendUint16(sketch, h)
	}
	if n < domain.RaidMinLength {
		sketch = append(sketch, shortMark)
	}
	return sketch
}

// length counts the characters of a text, up to [domain.RaidMinLength]. A run of spaces and punctuation counts as one.
// Chinese, Japanese and Korean characters count more, because they say more.
func length(text string) int {
	halves, gap := 0, true
	for _, r := range text {
		wasGap := gap
		switch gap = !words.IsLetter(r) && !unicode.Is(unicode.So, r); {
		case gap && wasGap:
		case gap || r < 0x1100:
			halves += 2
		case unicode.Is(unicode.Han, r):
			halves += 5
		case unicode.In(r, unicode.Hiragana, unicode.Katakana, unicode.Hangul):
			halves += 4
		default:
			halves += 2
		}
		if halves >= 2*domain.RaidMinLength {
			return domain.RaidMinLength
		}
	}
	return halves / 2
}

// similar reports whether two sketches have a Jaccard similarity of at least 3/7. That is what two copies of a
// five-word text have in common when each has a different word changed. The result is exact for short texts, and
// estimated from the smallest hashes for long ones.
func similar(a, b []byte) bool {
	shared, union := 0, 0
	for ; len(a) > 1 && len(b) > 1 && union < sketchSize; union++ {
		switch x, y := binary.BigEndian.Uint16(a), binary.BigEndian.Uint16(b); {
		case x < y:
			a = a[2:]
		case x > y:
			b = b[2:]
		default:
			a, b, shared = a[2:], b[2:], shared+1
		}
	}
	union = min(union+len(a)/2+len(b)/2, sketchSize)
	return shared > 0 && 7*shared >= 3*union
}

// A summary has one of 128 bits set for each hash in a sketch. It rules out most sketches faster than [similar].
type summary struct {
	bits [2]uint64
	size int // number of hashes
}

func summarize(sketch []byte) (s summary) {
	for ; len(sketch) > 1; sketch = sketch[2:] {
		s.bits[sketch[1]>>6&1] |= 1 << (sketch[1] & 63)
		s.size++
	}
	return s
}

// mayBeSimilar reports whether two sketches differ in few enough hashes for a similarity of 3/7.
func (s *summary) mayBeSimilar(o *summary) bool {
	differing := bits.OnesCount64(s.bits[0]^o.bits[0]) + bits.OnesCount64(s.bits[1]^o.bits[1]) // at least
	return 5*differing <= 2*(s.size+o.size)
}

// bandKeys returns the locality-sensitive keys of a sketch. Similar sketches are likely to share a key.
func bandKeys(seed uint64, sketch []byte) (keys [bands]uint64) {
	values := make([]uint64, 0, sketchSize)
	for ; len(sketch) > 1 && len(values) < sketchSize; sketch = sketch[2:] {
		values = append(values, mix(uint64(binary.BigEndian.Uint16(sketch))))
	}
	for band := range bands {
		key := seed
		for row := range bandRows {
			multiplier, least := mix(uint64(band*bandRows+row))|1, ^uint64(0)
			for _, v := range values {
				least = min(least, v*multiplier)
			}
			key = mix(key ^ least)
		}
		keys[band] = key
	}
	return keys
}

// mix is one step of the SplitMix64 generator, used as a hash function.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
