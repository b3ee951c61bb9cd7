package words

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"ticketing/internal/text/letters"
)

// An Entry is a word, phrase or domain in a list.
type Entry struct {
	Spelled   string
	Domain    bool
	Disguised bool // obfuscated spellings also match; see [Disguise]
}

// A Place is a range of bytes.
type Place struct{ From, To int }

// A Marker finds all occurrences of a list's entries. It is built once, and the cost of a search does not grow with the
// list.
type Marker struct {
	open          []bool  // for each entry, whether it ends with a wildcard
	plain, hidden *Finder // nil if there are no such entries

	locate func(text string) []Place // set by MarkerFunc
}

// NewMarker returns a marker for a list. Invalid entries never match.
func NewMarker(list []Entry) *Marker {
	m := &Marker{open: make([]bool, len(list))}
	plain := NewList(Newest)
	hidden := NewList(Newest)
	var f Folder
	var d Disguise
	for i, e := range list {
		m.open[i] = strings.HasSuffix(e.Spelled, "*")
		_ = plain.Add(0, i, e.Spelled, e.Domain)
		if e.Disguised {
			_ = hidden.Add(0, i, d.Word(&f, e.Spelled), e.Domain)
		}
	}
	for l, to := range map[*List]**Finder{plain: &m.plain, hidden: &m.hidden} {
		if len(l.own.words) > 0 {
			*to, _ = l.Build(1, len(list))
		}
	}
	return m
}

// MarkerFunc returns a marker that gets its places from a function instead of a list.
func MarkerFunc(locate func(text string) []Place) *Marker { return &Marker{locate: locate} }

// Len returns the number of entries in the list.
func (m *Marker) Len() int { return len(m.open) }

// A placing is the reusable scratch memory of Places.
type placing struct {
	Folder
	at []int32
}

var placings = sync.Pool{New: func() any { return new(placing) }}

// Places returns the ranges of a text that match the markers' entries, in order and without overlaps. It
// searches the text as written and in plain letters.
func Places(text string, markers ...*Marker) []Place {
	found := placesIn(text, markers)
	if plain, origins := letters.Origins(text); origins != nil {
		for _, p := range placesIn(plain, markers) {
			found = append(found, Place{int(origins[p.From]), int(origins[p.To])})
		}
	}

	for _, m := range markers {
		if m.locate != nil {
			found = append(found, m.locate(text)...)
		}
	}
	return Joined(found)
}

// placesIn returns the matches in one form of a text, in any order.
func placesIn(text string, markers []*Marker) []Place {
	p := placings.Get().(*placing)
	defer placings.Put(p)
	p.at = p.Origins(p.at, text)
	// Origins leaves the folded text in p.scratch.
	folded := &p.scratch
	at := p.at
	var found []Place
	for _, m := range markers {
		found = m.places(found, m.plain, folded)
	}
	if slices.ContainsFunc(markers, func(m *Marker) bool { return m.hidden != nil }) {
		var d Disguise
		var plain Folded
		d.Reveal(&plain, folded)
		var hidden []Place
		for _, m := range markers {
			hidden = m.places(hidden, m.hidden, &plain)
		}
		for _, p := range hidden {
			found = append(found, Place{int(d.at[p.From]), int(d.at[p.To])})
		}
	}
	for i, p := range found {
		found[i] = Place{int(at[p.From]), int(at[p.To])}
	}
	return found
}

// places appends the ranges of a finder's matches in a folded text.
func (m *Marker) places(found []Place, by *Finder, text *Folded) []Place {
	if by == nil {
		return found
	}
	text.All(by, 0, &Trail{}, func(number, start, end int32) bool {
		if m.open[number] {
			end = wordEnd(text.Text, end)
		}
		found = append(found, Place{int(start), int(end)})
		return true
	})
	return found
}

// wordEnd returns the end of the word that continues at an offset.
func wordEnd(text []byte, at int32) int32 {
	for int(at) < len(text) {
		r, n := utf8.DecodeRune(text[at:])
		if !sameWord(lastRune(text, int(at)), r) {
			break
		}
		at += int32(n)
	}
	return at
}

// Joined sorts places, and merges those that overlap or touch.
func Joined(places []Place) []Place {
	slices.SortFunc(places, func(a, b Place) int { return cmp.Or(a.From-b.From, b.To-a.To) })
	out := places[:0]
	for _, p := range places {
		if n := len(out); n > 0 && p.From <= out[n-1].To {
			out[n-1].To = max(out[n-1].To, p.To)
		} else {
			out = append(out, p)
		}
	}
	return out
}
