package words

import (
	"cmp"
	"fmt"
	"slices"
)

// Sizes of a finder's transition table, in 4-byte entries. maxRows is the maximum. Up to allRows, every state gets a
// full row.
const (
	maxRows = 8 << 20
	allRows = 1 << 20
)

// The maximum number of words that may end at one text position, for one list and for joined lists. Each such word is
// checked there, so these limits bound the time per byte. Real lists have few words that are suffixes of each other.
const (
	MaxEnding       = 128
	MaxEndingJoined = 4 * MaxEnding
)

// Flags of a transition. found means that words end in the target state. thinState means that the target state has no
// row in the transition table.
const (
	found     = 1 << 31
	thinState = 1 << 30
)

// A word is one pattern of a word set, folded.
type word struct {
	set, number int32  // the set, and the word's number in it
	size        int32  // in bytes
	head, tail  bool   // a word boundary is required at the start, or at the end
	domain      bool   // use the boundary rules for domains
	spaced      bool   // the word contains a space
	same        int32  // the next word with the same spelling, or -1
	traits      traits // see entryTraits
}

// A Finder is an immutable Aho-Corasick automaton over all sets of a list, so that one pass over a text searches every
// set. In a large list, most states have a single outgoing edge. These thin states store that edge and a failure link
// instead of a full row of transitions.
type Finder struct {
	version Version
	sets    int
	ending  int // the maximum number of words that end at one position
	words   []word
	text    []string   // the folded text of each word
	class   [256]uint8 // byte classes; letter case is ignored, and all white space is one class
	classes uint32
	next    []uint32 // the transition table, indexed by row offset + class
	ends    []end    // indexed by row number
	thin    []thin   // the states without a row
}

// An end says which words end in a state.
type end struct {
	word    int32  // the first word, or -1
	shorter uint32 // the state of the longest proper suffix in which words end, 0 for none
}

// A thin state has at most one transition of its own, and a failure link in others.
type thin struct {
	end
	next, others uint32
	class        uint8
	space        bool // further white space loops back here, so that a run counts as one space
}

// Sets returns how many sets the finder has.
func (f *Finder) Sets() int { return f.sets }

// Len returns the number of words. A word counts once for each set that contains it.
func (f *Finder) Len() int { return len(f.words) }

// Ending returns the maximum number of words that end at one position of a text.
func (f *Finder) Ending() int { return f.ending }

// Large reports whether the list is too long to be joined with others.
func (f *Finder) Large() bool { return len(f.thin) > 0 }

// Build compiles the list into a finder with the given number of sets. It fails if the list is too large, or if more
// than ending words can end at one position.
func (l *List) Build(sets, ending int) (*Finder, error) {
	f := &Finder{version: l.version, sets: sets, words: l.words, text: l.text}
	f.classify()
	t := f.buildTrie()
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

// Join merges finders of the same version, and numbers their sets consecutively. It returns nil if the result would be
// too large.
func Join(finders []*Finder) *Finder {
	all := &List{version: finders[0].version}
	sets := 0
	for _, f := range finders {
		for _, w := range f.words {
			w.set += int32(sets)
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

// A trie is the prefix tree of all words, with its nodes in lexicographic order.
type trie struct{ nodes []node }

type node struct {
	child, sibling int32 // the first child and the next sibling, or 0
	word           int32 // the first word that ends here, or -1
	state          uint32
	class          uint8
}

// buildTrie builds the trie. It inserts the words in sorted order, so each word can reuse the path of the previous
// word.
func (f *Finder) buildTrie() *trie {
	order := make([]int32, len(f.words))
	for i := range order {
		order[i] = int32(i)
	}
	slices.SortFunc(order, func(a, b int32) int { return cmp.Or(cmp.Compare(f.text[a], f.text[b]), int(b-a)) })
	t := &trie{nodes: []node{{word: -1}}}
	// The previous word and its nodes.
	path := []int32{0}
	before := ""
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
		f.words[i].same = last.word
		last.word = i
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

// rows chooses the nodes that get a full row, and returns their number. Unless all is set, these are the root and the
// nodes with several children.
func (t *trie) rows(all bool) (n int) {
	for i := range t.nodes {
		v := &t.nodes[i]
		if all || i == 0 || (v.child != 0 && t.nodes[v.child].sibling != 0) {
			n++
		} else {
			v.state = thinState
		}
	}
	return n
}
