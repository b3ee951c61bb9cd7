package words

import "unicode/utf8"

// signatureBits is the size of a signature per distinct trigram. An absent trigram then appears to be present in about
// 7% of the signatures, and a word of five letters in 0.03%.
const signatureBits = 6

// A Signature is a Bloom filter of the byte trigrams within the words of a folded text [WithoutAccents]. All bits of a
// trigram are in the same element, so a lookup reads memory once.
type Signature []uint64

// A trigram is the hash of three bytes.
type trigram uint64

func (t trigram) element(elements int) int { return int(uint64(t>>32) * uint64(elements) >> 32) }

func (t trigram) mask() uint64 { return 1<<(t&63) | 1<<(t>>6&63) | 1<<(t>>12&63) | 1<<(t>>18&63) }

func appendTrigrams[T string | []byte](all []trigram, folded T) []trigram {
	var window uint64
	for i, run := 0, 0; i < len(folded); i++ {
		if b := folded[i]; b < utf8.RuneSelf && !IsLetter(rune(b)) {
			run = 0
		} else {
			window = (window<<8 | uint64(b)) & 0xffffff
			run++
			if run >= 3 {
				h := window * 0x9e3779b97f4a7c15
				h = (h ^ h>>29) * 0xbf58476d1ce4e5b9
				all = append(all, trigram(h^h>>32))
			}
		}
	}
	return all
}

// A Signer computes signatures. The zero value is ready, and is for one goroutine.
type Signer struct {
	trigrams []trigram
	seen     []uint64
}

// Append appends the signature of a folded text, which it overwrites. The signature is empty without a trigram.
func (s *Signer) Append(dst []uint64, folded []byte) []uint64 {
	s.trigrams = appendTrigrams(s.trigrams[:0], WithoutAccents(folded))
	start := len(dst)
	dst = append(dst, make([]uint64, (s.distinct()*signatureBits+63)/64)...)
	for _, t := range s.trigrams {
		dst[start+t.element(len(dst)-start)] |= t.mask()
	}
	return dst
}

// distinct estimates the number of distinct trigrams with a sparse Bloom filter, which is much faster than sorting them.
func (s *Signer) distinct() (n int) {
	s.seen = append(s.seen[:0], make([]uint64, len(s.trigrams)/4+1)...)
	for _, t := range s.trigrams {
		if element, mask := &s.seen[t.element(len(s.seen))], t.mask(); *element&mask != mask {
			*element |= mask
			n++
		}
	}
	return n
}

// A SignatureFilter is a [Prefilter] for signatures: its clauses, their needles, and the trigrams of each needle.
type SignatureFilter [][][]trigram

// ForSignatures returns a filter that passes the signature of every text that p passes.
func (p Prefilter) ForSignatures() SignatureFilter {
	f := make(SignatureFilter, len(p))
	for i, clause := range p {
		f[i] = make([][]trigram, len(clause))
		for k, needle := range clause {
			for _, word := range needle {
				f[i][k] = appendTrigrams(f[i][k], WithoutAccents([]byte(word)))
			}
		}
	}
	return f
}

// Passes reports whether the text of a signature may match.
func (f SignatureFilter) Passes(s Signature) bool {
clauses:
	for _, clause := range f {
		for _, needle := range clause {
			if s.hasAll(needle) {
				continue clauses
			}
		}
		return false
	}
	return true
}

func (s Signature) hasAll(trigrams []trigram) bool {
	for _, t := range trigrams {
		if mask := t.mask(); len(s) == 0 || s[t.element(len(s))]&mask != mask {
			return false
		}
	}
	return true
}
