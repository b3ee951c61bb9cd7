package words

import (
	"bytes"
	"fmt"
)

// The maximum number of words that may end at one text position, for one list and for joined lists. Each such word is
// checked there, so these limits bound the time per byte. Real lists have few words that are suffixes of each other.
const (
	MaxEnding       = 128
	MaxEndingJoined = 4 * MaxEnding
)

// A Finder searches a text for all sets of a list in one pass. It is immutable.
type Finder struct {
	version Version
	sets    int
	ending  int // the maximum number of words that end at one position
	parts   []part
	// automaton searches the only part, about ten times as fast as its index. It is nil if it would be too large.
	automaton *automaton
}

// A part is an index, with the amounts by which a finder increases the sets and the numbers of its words.
type part struct {
	*Index
	firstSet, firstNumber int32
}

// Sets returns how many sets the finder has.
func (f *Finder) Sets() int { return f.sets }

// Len returns the number of words. A word counts once for each set that contains it.
func (f *Finder) Len() (n int) {
	for _, p := range f.parts {
		n += len(p.words)
	}
	return n
}

// Ending returns the maximum number of words that end at one position of a text.
func (f *Finder) Ending() int { return f.ending }

// Large reports whether the list is too long to be joined with others.
func (f *Finder) Large() bool { return f.automaton == nil }

// Build compiles the list into a finder with the given number of sets. It fails if more than ending words can end at
// one position.
func (l *List) Build(sets, ending int) (*Finder, error) {
	own := l.Index()
	f := &Finder{version: l.version, sets: sets, parts: append(l.shared, part{Index: own})}
	f.ending = deepestEnding(f.parts)
	if f.ending > ending {
		return nil, fmt.Errorf("more than %d words are endings of the same one", ending)
	}

	if len(l.shared) == 0 && !l.compact {
		f.automaton = newAutomaton(own)
	}
	return f, nil
}

// deepestEnding returns the maximum number of words that end at one position. It visits the words of all parts in
// their common order, in which a word follows the words that it ends with.
func deepestEnding(parts []part) (deepest int) {
	next := make([]int, len(parts))
	var endings [][]byte
	for {
		var first *word
		var text []byte
		from := 0
		for i, p := range parts {
			if next[i] < len(p.words) && (first == nil || p.compare(&p.words[next[i]], first.key, text) < 0) {
				first = &p.words[next[i]]
				text = p.reversed(first)
				from = i
			}
		}
		if first == nil {
			return deepest
		}

		next[from]++
		for len(endings) > 0 && !bytes.HasPrefix(text, endings[len(endings)-1]) {
			endings = endings[:len(endings)-1]
		}
		endings = append(endings, text)
		deepest = max(deepest, len(endings))
	}
}

// Join merges finders of the same version, none of which is large, and numbers their sets consecutively. It returns nil
// if the result would be too large.
func Join(finders []*Finder) *Finder {
	all := NewList(finders[0].version)
	sets := 0
	for _, f := range finders {
		x := f.parts[0].Index
		for _, w := range x.words {
			w.set += uint16(sets)
			w.start += int32(len(all.own.text))
			w.traits = all.internTraits(x.traits[w.traits])
			all.own.words = append(all.own.words, w)
		}
		all.own.text = append(all.own.text, x.text...)
		sets += f.sets
	}

	f, err := all.Build(sets, MaxEndingJoined)
	if err != nil || f.Large() {
		return nil
	}
	return f
}
