// Package hashlist holds the entries of an image hash list in memory, finds near and exact matches in them, and reads
// and writes list files.
//
// A list is stored as a log of changes ([Change]). Every node folds that log into a [List].
package hashlist

import (
	"bytes"
	"slices"
)

// A value is a PDQ hash or a SHA-256 digest.
type value = [32]byte

// maxPending is how many additions and removals a set collects before it rebuilds its sorted base and its index.
const maxPending = 4_096

// A set is a large sorted base plus the few changes since it was built, so that adding a hash costs no rebuild.
type set struct {
	base    []value // sorted; never modified
	added   []value // sorted; not in base
	removed []value // sorted; in base

	index *multiIndex // of base; nil until indexed is called, and for a small base
}

func compare(a, b value) int { return bytes.Compare(a[:], b[:]) }

func sorted(values []value) []value {
	slices.SortFunc(values, compare)
	return slices.Compact(values)
}

func contains(sorted []value, v value) bool {
	_, found := slices.BinarySearchFunc(sorted, v, compare)
	return found
}

// union and minus merge sorted slices without duplicates. Their result may be a itself.
func union(a, b []value) []value {
	if len(b) == 0 {
		return a
	}
	out := make([]value, 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		switch c := compare(a[0], b[0]); {
		case c < 0:
			out = append(out, a[0])
			a = a[1:]
		case c > 0:
			out = append(out, b[0])
			b = b[1:]
		default:
			b = b[1:]
		}
	}
	return append(append(out, a...), b...)
}

func minus(a, b []value) []value {
	if len(b) == 0 {
		return a
	}
	var out []value
	for _, v := range a {
		for len(b) > 0 && compare(b[0], v) < 0 {
			b = b[1:]
		}
		if len(b) == 0 || b[0] != v {
			out = append(out, v)
		}
	}
	return out
}

func filter(values []value, keep func(value) bool) (out []value) {
	for _, v := range values {
		if keep(v) {
			out = append(out, v)
		}
	}
	return out
}

func (s *set) has(v value) bool {
	return contains(s.added, v) || (contains(s.base, v) && !contains(s.removed, v))
}

func (s *set) len() int { return len(s.base) + len(s.added) - len(s.removed) }

// all returns the sorted values, which the caller must not modify.
func (s *set) all() []value { return union(minus(s.base, s.removed), s.added) }

// update removes and then adds sorted values.
func (s *set) update(remove, add []value) {
	if len(s.added)+len(s.removed)+len(remove)+len(add) > maxPending {
		*s = set{base: union(minus(s.all(), remove), add)}
		return
	}
	inBase := func(v value) bool { return contains(s.base, v) }
	s.removed = minus(union(s.removed, filter(remove, inBase)), add)
	s.added = union(minus(s.added, remove), minus(add, filter(add, inBase)))
}
