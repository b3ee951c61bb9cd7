package words

import "unicode/utf8"

// Terms are what an index finds a text by: its words, each two neighbours of the characters that stand alone, and the
// last of those. It is scratch memory; the zero value is ready.
type Terms struct {
	units Units
	pair  []byte
	last  []byte // a character that waits for its neighbour
	next  []byte // the unit after it, which is a word
}

// NewTerms returns scratch memory for the terms of a version.
func NewTerms(v Version) Terms { return Terms{units: Units{folder: NewFolder(v)}} }

// Reset begins a text.
func (t *Terms) Reset(text string) {
	t.units.Reset(text)
	t.last = t.last[:0]
	t.next = nil
}

// Term returns the next term, valid until the next call, or nil at the end.
func (t *Terms) Term() []byte {
	if word := t.next; word != nil {
		t.next = nil
		return word
	}
	unit := t.units.Unit()
	if len(t.last) > 0 {
		t.pair = append(t.pair[:0], t.last...)
		t.last = t.last[:0]
		switch {
		case unit != nil && t.units.Single && t.units.Next:
			t.pair = append(t.pair, unit...)
			t.last = append(t.last, unit...)
		case unit != nil && t.units.Single:
			t.last = append(t.last, unit...)
		default:
			t.next = unit
		}
		return t.pair
	}
	if unit != nil && t.units.Single {
		t.last = append(t.last, unit...)
		return t.Term()
	}
	return unit
}

// Beginning returns the first characters of a term, by which an index may find all that begin so: as many as make the
// others few. It is empty if the term is shorter.
func Beginning(term string) string {
	r, n := utf8.DecodeRuneInString(term)
	if writingOf(r) != spaced {
		return term[:n]
	}
	for range 2 {
		_, size := utf8.DecodeRuneInString(term[n:])
		if size == 0 {
			return ""
		}
		n += size
	}
	return term[:n]
}
