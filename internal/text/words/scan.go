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
	state := uint32(0)
	open := len(hits)
	next := f.next
	for i := range len(text) {
		c := f.class[text[i]]
		if state < thinState {
			state = next[state+uint32(c)]
		} else {
			state = f.step(state, c)
		}
		if state < found {
			continue
		}
		state &^= found
		open -= collect(f, text, i+1, state, hits, t)
		if open == 0 {
			break
		}
	}
	return len(hits) - open
}

// FirstPlain is like First for a text that may not be ASCII. If it is not, plain is false and the hits are not valid.
// The ASCII check costs nothing, because it overlaps with loading the next state.
func FirstPlain(f *Finder, text string, hits []Hit, t *Trail) (sets int, plain bool) {
	t.reset(nil)
	for i := range hits {
		hits[i] = NoHit
	}
	state := uint32(0)
	open := len(hits)
	next := f.next
	for i := range len(text) {
		c := text[i]
		if c >= utf8.RuneSelf {
			return 0, false
		}
		if state < thinState {
			state = next[state+uint32(f.class[c])]
		} else {
			state = f.step(state, f.class[c])
		}
		if state < found {
			continue
		}
		state &^= found
		open -= collect(f, text, i+1, state, hits, t)
		if open == 0 {
			return len(hits), IsASCII(text[i:])
		}
	}
	return len(hits) - open, true
}

// collect records the words that end at offset end, longest first, and returns how many sets got their first hit.
func collect[T string | []byte](f *Finder, text T, end int, state uint32, hits []Hit, t *Trail) (sets int) {
	for state != 0 {
		e := f.endOf(state)
		for n := e.word; n >= 0; n = f.words[n].same {
			w := &f.words[n]
			if hits[w.set] != NoHit {
				continue
			}
			if start, ok := hitsAt(f, w, text, end, t); ok {
				hits[w.set] = Hit(w.number)<<32 | Hit(start)
				sets++
			}
		}
		state = e.shorter
	}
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
	state := uint32(0)
	for i := range len(text) {
		if state = f.step(state&^found, f.class[text[i]]); state < found {
			continue
		}
		for at := state &^ found; at != 0; {
			e := f.endOf(at)
			for n := e.word; n >= 0; n = f.words[n].same {
				w := &f.words[n]
				if w.set != set {
					continue
				}
				if start, ok := hitsAt(f, w, text, i+1, t); ok && !each(w.number, int32(start), int32(i+1)) {
					return
				}
			}
			at = e.shorter
		}
	}
}

// hitsAt checks the boundaries and traits of a candidate match that ends at offset end, and returns its start.
func hitsAt[T string | []byte](f *Finder, w *word, text T, end int, t *Trail) (start int, ok bool) {
	if !tailFits(f, w, text, end) && !t.traits.styleChanges(end) {
		return 0, false
	}
	start = end - int(w.size)
	if w.spaced {
		follow(t, text, end)
		start = t.begin(int(w.size))
	}
	return start, (headFits(f, w, text, start) || t.traits.styleChanges(start)) &&
		(f.version.before(V3) || agrees(w.traits, text, t.traits, start, end))
}

// tailFits reports whether offset end is a valid end boundary for a word.
func tailFits[T string | []byte](f *Finder, w *word, text T, end int) bool {
	if !w.domain && !w.tail {
		return true
	}
	last := lastRune(text, end)
	behind := firstRune(text, end)
	if w.domain {
		return !f.continuesWord(last, behind, behind) && behind != '-' &&
			(behind != '.' || !f.continuesWord(last, firstRune(text, end+1), firstRune(text, end+1)))
	}
	return !f.continuesWord(last, behind, behind) ||
		(f.version != Oldest && writingOf(behind) == hangul && afterKorean(text, end))
}

// headFits reports whether offset start is a valid start boundary for a word.
func headFits[T string | []byte](f *Finder, w *word, text T, start int) bool {
	if !w.domain && !w.head {
		return true
	}
	before := lastRune(text, start)
	return !f.continuesWord(before, firstRune(text, start), before) && (!w.domain || before != '-')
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
