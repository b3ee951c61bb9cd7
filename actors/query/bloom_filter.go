package query

import "ticketing/domain"

// A bloomFilter holds the terms of a segment, so that a search for a rare word can skip most segments. Its false
// positive rate is about 1%.
type bloomFilter []byte

const (
	filterBits   = 10 // per word
	filterProbes = 7
)

func newBloomFilter(words []string) bloomFilter {
	f := make(bloomFilter, len(words)*filterBits/8+1)
	for _, w := range words {
		f.probe(w, func(i uint64, bit byte) bool {
			f[i] |= bit
			return true
		})
	}
	return f
}

// has reports whether the word may be in the set.
func (f bloomFilter) has(word string) bool {
	return f.probe(word, func(i uint64, bit byte) bool { return f[i]&bit != 0 })
}

// probe calls do for the word's bits until it returns false.
func (f bloomFilter) probe(word string, do func(i uint64, bit byte) bool) bool {
	if len(f) == 0 {
		return true
	}
	h := domain.Hash64([]byte(word))
	step := h>>32 | 1
	for range filterProbes {
		n := h % (uint64(len(f)) * 8)
		if !do(n/8, 1<<(n%8)) {
			return false
		}
		h += step
	}
	return true
}
