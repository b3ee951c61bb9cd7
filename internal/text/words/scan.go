package words

import "unicode/utf8"

// A Hit is what was found: the word's number in its set <<32 | offset in the text.
type Hit int64

// NoHit stands for nothing that was found.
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
		if state < slender {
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

// FirstPlain does the same for a text that may turn out not to be ASCII: plain is false then, and nothing is found.
// While the automaton waits for its next state it costs nothing to look at the byte.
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
		if state < slender {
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

// collect notes the words that end before end, the longest first, and returns how many sets had their first hit.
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

// An EachHit is called for every hit of one set: the word's number, and where it begins and ends.
type EachHit func(number, start, end int32) (more bool)

// All finds all hits of one set, in the order of their ends and then the longest first, until each has enough.
// The text is ASCII; for other texts, see [Folded.All].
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

// hitsAt reports whether a word, which is spelled before end, may end and begin where it does, and where it begins.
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

// tailFits reports whether a word may end before end.
func tailFits[T string | []byte](f *Finder, w *word, text T, end int) bool {
	if !w.domain && !w.tail {
		return true
	}
	last := lastRune(text, end)
	behind := firstRune(text, end)
	if w.domain {
		return !f.goesOn(last, behind, behind) && behind != '-' &&
			(behind != '.' || !f.goesOn(last, firstRune(text, end+1), firstRune(text, end+1)))
	}
	return !f.goesOn(last, behind, behind) ||
		(f.version != Oldest && writingOf(behind) == hangul && afterKorean(text, end))
}

// headFits reports whether a word may begin at start.
func headFits[T string | []byte](f *Finder, w *word, text T, start int) bool {
	if !w.domain && !w.head {
		return true
	}
	before := lastRune(text, start)
	return !f.goesOn(before, firstRune(text, start), before) && (!w.domain || before != '-')
}

// goesOn reports whether of two characters in a row, of which a listed word has one, the other goes on with the word.
func (f *Finder) goesOn(a, b, other rune) bool {
	if f.version == Oldest {
		return IsLetter(other)
	}
	return together(a, b)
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
