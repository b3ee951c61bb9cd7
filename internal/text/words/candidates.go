package words

import (
	"cmp"
	"slices"
)

// A candidate is a word whose text occurs in the searched text. Its boundaries and traits have not been checked.
type candidate struct {
	word *word
	part *part
}

func (c candidate) set() int32    { return c.part.firstSet + int32(c.word.set) }
func (c candidate) number() int32 { return c.part.firstNumber + c.word.number }

// eachCandidate calls yield with each candidate and the offset of its end, until yield returns false. Candidates are
// ordered by their ends, then longest first, and then by set and number. The search ignores the case of ASCII letters,
// and takes any run of ASCII white space for one space.
func eachCandidate[T string | []byte](f *Finder, text T, t *Trail, yield func(c candidate, end int) bool) {
	a := f.automaton
	if a == nil {
		searchIndexes(f, text, t, yield)
		return
	}

	only := &f.parts[0]
	var states blockStates
	last := uint32(0)
	for start := 0; start < len(text); start += len(states) {
		block := text[start:min(start+len(states), len(text))]
		last = advance(a, last, block, &states)
		for i, state := range states[:len(block)] {
			if state < endsWord {
				continue
			}

			for n := a.longest[(state&^endsWord)/a.classes]; n != noWord; n = only.words[n].shorter {
				if !yield(candidate{&only.words[n], only}, start+i+1) {
					return
				}
			}
		}
	}
}

// searchIndexes is eachCandidate for a finder without an automaton.
func searchIndexes[T string | []byte](f *Finder, text T, t *Trail, yield func(c candidate, end int) bool) {
	t.reversed = slices.Grow(t.reversed[:0], len(text))[:len(text)]
	defer func() { clear(t.candidates[:cap(t.candidates)]) }() // the trail must not keep a replaced index alive

	start := len(text) // of the text so far in t.reversed, which is filled from its end
	key := uint64(0)
	for i := range len(text) {
		c := lowerASCII(text[i])
		if isSpace(c) {
			if i > 0 && isSpace(text[i-1]) {
				continue
			}
			c = ' '
		}

		start--
		t.reversed[start] = c
		key = shiftIn(key, c)
		t.candidates = f.appendEndings(t.candidates[:0], key, t.reversed[start:])
		for _, found := range t.candidates {
			if !yield(found, i+1) {
				return
			}
		}
	}
}

// appendEndings appends the words with which a text ends, in the order of eachCandidate. It gets the text backward.
func (f *Finder) appendEndings(all []candidate, key uint64, reversed []byte) []candidate {
	for i := range f.parts {
		p := &f.parts[i]
		for n := p.longestAtEnd(key, reversed); n != noWord; n = p.words[n].shorter {
			all = append(all, candidate{&p.words[n], p})
		}
	}

	if len(all) > 1 && all[0].part != all[len(all)-1].part {
		slices.SortStableFunc(all, func(a, b candidate) int {
			return cmp.Or(cmp.Compare(b.word.size, a.word.size), cmp.Compare(a.set(), b.set()),
				cmp.Compare(a.number(), b.number()))
		})
	}
	return all
}
