package words

import (
	"cmp"
	"fmt"
	"slices"
)

// Bounds of a finder: of its rows in all, 4 bytes each, and up to where all of its states have one.
const (
	maxRows = 8 << 20
	allRows = 1 << 20
)

// How many words may end at one place of a text, each looked at there: of one list, and of several that were joined.
// Words that are endings of each other are few in any list of people, and what bounds the time that a byte takes.
const (
	MaxEnding       = 128
	MaxEndingJoined = 4 * MaxEnding
)

// Flags of a transition: words end in the state that it leads to; that state has no row of its own.
const (
	found   = 1 << 31
	slender = 1 << 30
)

// A word is one pattern of a word set, folded.
type word struct {
	set, number int32  // the set, and the word's number in it
	size        int32  // in bytes
	head, tail  bool   // must not go on with a word before, behind
	domain      bool   // the rules for domains hold
	spaced      bool   // there is a space in it
	same        int32  // the next word that is spelled so, -1 for none
	traits      traits // see entryTraits
}

// A Finder finds the words of a list in texts: an Aho-Corasick automaton over all its sets, so that one pass over a
// text answers for every set. It is immutable. States with one way on, which are most of those of a large list, have no
// row of transitions, but name the state that knows the others.
type Finder struct {
	version Version
	sets    int
	ending  int // at most so many words end at one place
	words   []word
	text    []string   // of the words, folded
	class   [256]uint8 // of a byte; upper case shares the class of lower case, white space that of the space
	classes uint32
	next    []uint32 // by the offset of a state's row + class
	ends    []end    // by the number of the row
	thin    []thin   // the states without a row
}

// An end says which words end in a state.
type end struct {
	word    int32  // the first, -1 for none
	shorter uint32 // the state of the longest proper suffix in which words end, 0 for none
}

// A thin state has one transition of its own.
type thin struct {
	end
	next, others uint32
	class        uint8
	space        bool // a run of white space is one space: another one leads back here
}

// Sets returns how many sets the finder has.
func (f *Finder) Sets() int { return f.sets }

// Len returns how many words there are, each once for its set.
func (f *Finder) Len() int { return len(f.words) }

// Ending returns how many words at most end at one place of a text.
func (f *Finder) Ending() int { return f.ending }

// Large reports whether the list is too long to be joined with others.
func (f *Finder) Large() bool { return len(f.thin) > 0 }

// Build makes a finder of the list for so many sets, of whose words at most so many end at one place.
func (l *List) Build(sets, ending int) (*Finder, error) {
	f := &Finder{version: l.version, sets: sets, words: l.words, text: l.text}
	f.classify()
	t := f.grow()
	rows := t.rows(!l.slim && len(t.nodes)*int(f.classes) <= allRows)
	if rows*int(f.classes) > maxRows {
		return nil, fmt.Errorf("there are too many words for one list: %d", len(l.words))
	}
	f.next = make([]uint32, rows*int(f.classes))
	f.ends = make([]end, rows)
	f.thin = make([]thin, len(t.nodes)-rows)
	if f.ending = f.link(t, ending); f.ending > ending {
		return nil, fmt.Errorf("more than %d words are endings of the same one", ending)
	}
	return f, nil
}

// Join makes one finder of several, whose sets follow each other in it; nil if they are too many for one. They must
// have the same version.
func Join(finders []*Finder) *Finder {
	all := &List{version: finders[0].version}
	sets := 0
	for _, f := range finders {
		for _, w := range f.words {
			w.set = w.set + int32(sets)
			w.same = -1
			all.words = append(all.words, w)
		}
		all.text = append(all.text, f.text...)
		sets += f.sets
	}
	f, err := all.Build(sets, MaxEndingJoined)
	if err != nil || f.Large() {
		return nil
	}
	return f
}

// classify gives every byte that occurs in a word a class of its own; class 0 is for all others.
func (f *Finder) classify() {
	f.classes = 1
	for _, s := range f.text {
		for i := range len(s) {
			if c := s[i]; f.class[c] == 0 {
				f.class[c] = uint8(f.classes)
				f.classes++
			}
		}
	}
	for c := 'A'; c <= 'Z'; c++ {
		f.class[c] = f.class[c+'a'-'A']
	}
	for _, c := range "\t\n\v\f\r" {
		f.class[c] = f.class[' ']
	}
}

// A trie has the beginnings of all words, in the order of their bytes.
type trie struct{ nodes []node }

type node struct {
	child, sibling int32 // the first one, and the next one of the same parent; 0 for none
	word           int32 // the first that ends here, -1 for none
	state          uint32
	class          uint8
}

// grow makes the trie. Words in order share their beginnings with the one before.
func (f *Finder) grow() *trie {
	order := make([]int32, len(f.words))
	for i := range order {
		order[i] = int32(i)
	}
	slices.SortFunc(order, func(a, b int32) int { return cmp.Or(cmp.Compare(f.text[a], f.text[b]), int(b-a)) })
	t := &trie{nodes: []node{{word: -1}}}
	path, before := []int32{0}, "" // the nodes of the word before
	for _, i := range order {
		s := f.text[i]
		shared := 0
		for shared < len(s) && shared < len(before) && s[shared] == before[shared] {
			shared++
		}
		path = path[:shared+1]
		for _, c := range []byte(s[shared:]) {
			path = append(path, t.add(path[len(path)-1], f.class[c]))
		}
		last := &t.nodes[path[len(path)-1]]
		f.words[i].same, last.word = last.word, i
		before = s
	}
	return t
}

// add adds a child before its siblings.
func (t *trie) add(parent int32, class uint8) int32 {
	n := int32(len(t.nodes))
	t.nodes = append(t.nodes, node{sibling: t.nodes[parent].child, word: -1, class: class})
	t.nodes[parent].child = n
	return n
}

// rows says which nodes get a row, all or those with several ways on, and returns how many do.
func (t *trie) rows(all bool) (n int) {
	for i := range t.nodes {
		v := &t.nodes[i]
		if all || i == 0 || (v.child != 0 && t.nodes[v.child].sibling != 0) {
			n++
		} else {
			v.state = slender
		}
	}
	return n
}
