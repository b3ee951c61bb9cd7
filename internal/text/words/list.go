package words

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A List collects words to look for, in numbered sets. It must not be used after [List.Build] or [List.Index].
type List struct {
	version Version
	folder  Folder
	entry   Folded // scratch
	own     Index  // not yet sorted
	shared  []part

	traitsOf map[string]int32 // the position of each value in own.traits
	compact  bool             // build no automaton, even for a short list; for tests
}

// NewList returns an empty list that uses the given version.
func NewList(v Version) *List {
	return &List{version: v, folder: NewFolder(v), own: Index{traits: []traits{nil}}}
}

// Grow reserves memory for n more words, which have the given total size in bytes.
func (l *List) Grow(n, size int) {
	l.own.words = slices.Grow(l.own.words, n)
	l.own.text = slices.Grow(l.own.text, size)
}

// Add adds a word to a set. Of several equal words in a set, only the one with the lowest number counts. Error messages
// are meant for the author of the configuration.
func (l *List) Add(set, number int, spelled string, domain bool) error {
	w := word{set: uint16(set), number: int32(number)}
	s := spelled
	var openStart, openEnd bool
	if domain {
		w.flags |= isDomain
	} else {
		s, openStart = strings.CutPrefix(s, "*")
		s, openEnd = strings.CutSuffix(s, "*")
	}

	l.folder.Fold(&l.entry, s)
	text := l.entry.Text
	if bytes.ContainsFunc(text, unicode.IsSpace) {
		text = bytes.Join(bytes.Fields(text), []byte(" "))
	}
	if len(text) == 0 {
		return l.checkEmptyWord(spelled)
	}

	if first, _ := utf8.DecodeRune(text); !openStart && IsLetter(first) {
		w.flags |= boundedStart
	}
	if last, _ := utf8.DecodeLastRune(text); !openEnd && IsLetter(last) {
		w.flags |= boundedEnd
	}
	if bytes.IndexByte(text, ' ') >= 0 {
		w.flags |= hasSpace
	}
	if !l.version.before(V3) {
		w.traits = l.internTraits(entryTraits(l.version, s, &l.entry, domain || inCapitals(s)))
	}

	l.own.add(w, text)
	return nil
}

// Include adds the words of an index to a set, with their numbers increased by first. The finder shares the index
// instead of copying it. The index must come from a list of the same version, which had only the set 0.
func (l *List) Include(set, first int, x *Index) {
	l.shared = append(l.shared, part{x, int32(set), int32(first)})
}

// internTraits returns the position of t in the list's table of traits, and adds it if necessary.
func (l *List) internTraits(t traits) int32 {
	if len(t) == 0 {
		return 0
	}
	if n, ok := l.traitsOf[string(t)]; ok {
		return n
	}

	if l.traitsOf == nil {
		l.traitsOf = map[string]int32{}
	}
	n := int32(len(l.own.traits))
	l.traitsOf[string(t)] = n
	l.own.traits = append(l.own.traits, t)
	return n
}

// checkEmptyWord returns the error for a word that folds to nothing. It returns nil if the oldest version accepted the
// word, which is then ignored because it is invisible in any text.
func (l *List) checkEmptyWord(spelled string) error {
	oldest := NewFolder(Oldest)
	if len(strings.Fields(strings.Trim(string(oldest.Append(nil, spelled)), "*"))) > 0 {
		return nil
	}
	return fmt.Errorf("%q has nothing to look for", spelled)
}
