package words

import "unicode/utf8"

// A Hit is a match, encoded as the word's number in its set <<32 | the offset in the text.
type Hit int64

// NoHit means that there is no match.
const NoHit Hit = -1

// First finds the first hit of every set, and returns how many sets have one. hits has one element for each set and is
// overwritten; t is scratch. The text is ASCII; for other texts, see [Folded.First].
func First(f *Finder, text string, hits []Hit, t *Trail) (sets int) {
	t.reset(nil)
	return first(f, text, hits, t)
}

func first[T string | []byte](f *Finder, text T, hits []Hit, t *Trail) (sets int) {
	for i := range hits {
		hits[i] = NoHit
	}

	eachCandidate(f, text, t, func(c candidate, end int) bool {
		if hits[c.set()] != NoHit {
			return true
		}
		if start, ok := hitsAt(f, c, text, end, t); ok {
			hits[c.set()] = Hit(c.number())<<32 | Hit(start)
			sets++
		}
		return sets < len(hits)
	})
	return sets
}

// An EachHit receives the word's number and the range of each match. It returns false to stop the search.
type EachHit func(number, start, end int32) (more bool)

// All calls each for every match of one set, ordered by end position and then longest first, until each returns false.
// The text must be ASCII; for other texts, see [Folded.All].
func All(f *Finder, text string, set int32, t *Trail, each EachHit) {
	t.reset(nil)
	all(f, text, set, t, each)
}

func all[T string | []byte](f *Finder, text T, set int32, t *Trail, each EachHit) {
	eachCandidate(f, text, t, func(c candidate, end int) bool {
		if c.set() != set {
			return true
		}
		start, ok := hitsAt(f, c, text, end, t)
		return !ok || each(c.number(), int32(start), int32(end))
	})
}

// hitsAt checks the boundaries and traits of a candidate match that ends at offset end, and returns its start.
func hitsAt[T string | []byte](f *Finder, c candidate, text T, end int, t *Trail) (start int, ok bool) {
	w := c.word
	if !tailFits(f, w, text, end) && !t.traits.styleChanges(end) {
		return 0, false
	}
	start = end - int(w.size)
	if w.has(hasSpace) {
		follow(t, text, end)
		start = t.begin(int(w.size))
	}
	return start, (headFits(f, w, text, start) || t.traits.styleChanges(start)) &&
		(f.version.before(V3) || agrees(c.part.traits[w.traits], text, t.traits, start, end))
}

// tailFits reports whether offset end is a valid end boundary for a word.
func tailFits[T string | []byte](f *Finder, w *word, text T, end int) bool {
	if !w.has(isDomain | boundedEnd) {
		return true
	}
	last := lastRune(text, end)
	behind := firstRune(text, end)
	if w.has(isDomain) {
		return !f.continuesWord(last, behind, behind) && behind != '-' &&
			(behind != '.' || !f.continuesWord(last, firstRune(text, end+1), firstRune(text, end+1)))
	}
	return !f.continuesWord(last, behind, behind) ||
		(f.version != Oldest && writingOf(behind) == hangul && afterKorean(text, end))
}

// headFits reports whether offset start is a valid start boundary for a word.
func headFits[T string | []byte](f *Finder, w *word, text T, start int) bool {
	if !w.has(isDomain | boundedStart) {
		return true
	}
	before := lastRune(text, start)
	return !f.continuesWord(before, firstRune(text, start), before) && (!w.has(isDomain) || before != '-')
}

// continuesWord reports whether the adjacent characters a and b belong to one word. other is the one of them that lies
// outside the match.
func (f *Finder) continuesWord(a, b, other rune) bool {
	if f.version == Oldest {
		return IsLetter(other)
	}
	return sameWord(a, b)
}

// lastRune returns the character before an offset, 0 at the beginning.
func lastRune[T string | []byte](text T, at int) rune {
	if at <= 0 {
		return 0
	}
	if c := text[at-1]; c < utf8.RuneSelf {
		return rune(c)
	}
	r, _ := utf8.DecodeLastRuneInString(string(text[max(0, at-utf8.UTFMax):at]))
	return r
}

// firstRune returns the character at an offset, 0 at the end.
func firstRune[T string | []byte](text T, at int) rune {
	if at >= len(text) {
		return 0
	}
	if c := text[at]; c < utf8.RuneSelf {
		return rune(c)
	}
	r, _ := utf8.DecodeRuneInString(string(text[at:min(len(text), at+utf8.UTFMax)]))
	return r
}
