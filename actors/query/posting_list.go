package query

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/internal/text/words"
)

// numbers iterates the documents of a segment that have a term: those of one word as they are stored, or the set of
// those of several.
type numbers struct {
	b    []byte
	left uint64
	at   uint32
	set  []uint64
}

// unread is at of a list before its first number.
const unread = ^uint32(0)

// seek moves to the first number that is n or more; ok is false at the end.
func (l *numbers) seek(n uint32) (at uint32, ok bool) {
	if l.set != nil {
		return l.seekSet(n)
	}

	for l.at < n || l.at == unread {
		if l.left == 0 {
			return 0, false
		}
		d, used := binary.Uvarint(l.b)
		if used <= 0 {
			return 0, false
		}
		if l.at == unread {
			l.at = 0
		}
		l.b, l.left, l.at = l.b[used:], l.left-1, l.at+uint32(d)
	}
	return l.at, true
}

func (l *numbers) seekSet(n uint32) (at uint32, ok bool) {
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

// join puts the numbers of another list into the set.
func (l *numbers) join(other numbers) {
	for at, ok := other.seek(0); ok; at, ok = other.seek(at + 1) {
		if int(at/64) < len(l.set) {
			l.set[at/64] |= 1 << (at % 64)
		}
	}
}

// find looks a term up. The numbers are a copy, because the iterator moves on.
func (s segment) find(it *pebble.Iterator, term words.Term) (numbers, bool) {
	var first, all numbers
	found := 0
	s.words(it, []byte(term.Text), func(word, list []byte) (more bool) {
		if string(word) != term.Text && (!term.Begins || !strings.HasPrefix(string(word), term.Text)) {
			return false
		}
		if term.Forms != nil && !accepts(term, string(word)) {
			return true
		}
		count, used := binary.Uvarint(list)
		one := numbers{b: list[used:], left: count, at: unread}
		found++
		switch found {
		case 1:
			first = one
			first.b = bytes.Clone(one.b)
		case 2:
			all = numbers{set: make([]uint64, s.docs/64+1), left: first.left}
			all.join(first)
			fallthrough
		default:
			all.join(one)
			all.left += count
		}
		return term.Begins
	})
	if found > 1 {
		return all, true
	}
	return first, found == 1
}

// words calls do for the words of a segment from one on, in order, with what is stored about each.
func (s segment) words(it *pebble.Iterator, from []byte, do func(word, list []byte) (more bool)) {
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

// top adds the newest documents that have every term and are older than before to found.
func (s segment) top(it *pebble.Iterator, terms []words.Term, before *place, found *top) error {
	if (before != nil && !before.newer(s.oldest)) || !s.may(terms) {
		return nil
	}

	lists := make([]numbers, len(terms))
	for i, t := range terms {
		var ok bool
		if lists[i], ok = s.find(it, t); !ok {
			return it.Error()
		}
	}

	slices.SortFunc(lists, func(a, b numbers) int { return int(a.left) - int(b.left) })
	docs := documents{segment: s, it: it, chunk: -1}
	n := uint32(0)
	if before != nil && !before.newer(s.newest) {
		n = docs.firstOlder(*before)
	}
	for {
		at, ok := meet(lists, n)
		if !ok {
			return docs.err
		}
		d, ok := docs.get(at)
		if !ok || !found.wants(d.at) {
			return docs.err // documents are newest first: none of the rest is wanted either
		}
		found.add(d)
		n = at + 1
	}
}

// may reports whether the segment may have documents with every term.
func (s segment) may(terms []words.Term) bool {
	return !slices.ContainsFunc(terms, func(t words.Term) bool {
		if t.Begins {
			more := longerBeginning(t.Text)
			return !s.filter.has(beginning(t.Text)) || (more != "" && !s.filter.has(more))
		}
		return !s.filter.has(t.Text)
	})
}
