package query

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"slices"
	"strings"

	"ticketing/internal/text/words"
)

// A postingIter iterates over the numbers of a segment's documents that match a term. It reads either the encoded
// posting list of one word (b), or a bitset with the union of several lists (set).
type postingIter struct {
	b    []byte
	left uint64
	at   uint32
	set  []uint64
}

// beforeFirst is the position of a postingIter before its first document.
const beforeFirst = ^uint32(0)

// newPostingIter returns an iterator over an encoded posting list, which it does not copy.
func newPostingIter(list []byte) postingIter {
	count, used := binary.Uvarint(list)
	return postingIter{b: list[used:], left: count, at: beforeFirst}
}

// seek advances to the first document number that is at least n. ok is false if there is none.
func (l *postingIter) seek(n uint32) (at uint32, ok bool) {
	if l.set != nil {
		return l.seekSet(n)
	}

	for l.at < n || l.at == beforeFirst {
		if l.left == 0 {
			return 0, false
		}
		d, used := binary.Uvarint(l.b)
		if used <= 0 {
			return 0, false
		}
		if l.at == beforeFirst {
			l.at = 0
		}
		l.b = l.b[used:]
		l.left--
		l.at += uint32(d)
	}
	return l.at, true
}

func (l *postingIter) seekSet(n uint32) (at uint32, ok bool) {
	for i := int(n / 64); i < len(l.set); i++ {
		word := l.set[i]
		if i == int(n/64) {
			word = word >> (n % 64) << (n % 64)
		}
		if word != 0 {
			return uint32(i*64 + bits.TrailingZeros64(word)), true
		}
	}
	return 0, false
}

// join adds the documents of another list to the bitset.
func (l *postingIter) join(other postingIter) {
	for at, ok := other.seek(0); ok; at, ok = other.seek(at + 1) {
		if int(at/64) < len(l.set) {
			l.set[at/64] |= 1 << (at % 64)
		}
	}
}

// find returns the posting list of a term. The list is copied, so it stays valid when the iterator moves.
func (s segment) find(it iterator, term words.Term) (postingIter, bool) {
	var first, all postingIter
	found := 0
	collect := func(word, list []byte) (more bool) {
		if string(word) != term.Text && (!term.Begins || !strings.HasPrefix(string(word), term.Text)) {
			return false
		}
		if term.Forms != nil && !accepts(term, string(word)) {
			return true
		}
		one := newPostingIter(list)
		found++
		switch found {
		case 1:
			first = one
			first.b = bytes.Clone(one.b)
		case 2:
			all = postingIter{set: make([]uint64, s.docs/64+1), left: first.left}
			all.join(first)
			fallthrough
		default:
			all.join(one)
			all.left += one.left
		}
		return term.Begins
	}
	for term = range alternatives(term) {
		s.words(it, []byte(term.Text), collect)
	}

	if found > 1 {
		return all, true
	}
	return first, found == 1
}

// words calls do with each word of the segment and its encoded posting list, in order, starting at from.
func (s segment) words(it iterator, from []byte, do func(word, list []byte) (more bool)) {
	prefix := segmentKey(kindWords, s.id)
	for ok := it.SeekGE(append(slices.Clone(prefix), from...)); ok && bytes.HasPrefix(it.Key(), prefix); ok = it.Next() {
		v := it.Value()
		for len(v) > 0 {
			n, a := binary.Uvarint(v)
			word := v[a:][:n]
			size, c := binary.Uvarint(v[a+int(n):])
			list := v[a+int(n)+c:][:size]
			v = v[a+int(n)+c+int(size):]
			if bytes.Compare(word, from) >= 0 && !do(word, list) {
				return
			}
		}
	}
}

// collectNewest adds to found the newest documents that match all terms and are older than before.
func (s segment) collectNewest(it iterator, terms []words.Term, before *place, found *newestDocs) error {
	if (before != nil && !before.newer(s.oldest)) || !s.mayContain(terms) {
		return nil
	}

	lists := make([]postingIter, len(terms))
	for i, t := range terms {
		var ok bool
		if lists[i], ok = s.find(it, t); !ok {
			return it.Error()
		}
	}

	slices.SortFunc(lists, func(a, b postingIter) int { return int(a.left) - int(b.left) })
	docs := documentReader{segment: s, it: it, chunk: -1}
	n := uint32(0)
	if before != nil && !before.newer(s.newest) {
		n = docs.firstOlder(*before)
	}
	for {
		at, ok := nextCommon(lists, n)
		if !ok {
			return docs.err
		}
		d, ok := docs.get(at)
		if !ok || !found.wants(d.at) {
			return docs.err // documents are sorted newest first, so the rest are too old as well
		}
		found.add(d)
		n = at + 1
	}
}

// mayContain reports whether, according to its Bloom filter, the segment may contain all the terms.
func (s segment) mayContain(terms []words.Term) bool {
	return !slices.ContainsFunc(terms, s.lacks)
}

func (s segment) lacks(term words.Term) bool {
	if !term.Begins {
		return !s.filter.has(term.Text)
	}

	for t := range alternatives(term) {
		long := longPrefixTerm(t.Text)
		if s.filter.has(prefixTerm(t.Text)) && (long == "" || s.filter.has(long)) {
			return false
		}
	}
	return true
}
