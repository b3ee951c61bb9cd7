package shard

import (
	"bytes"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An erasureFilter lets a scan skip records that the erasures cannot affect without decoding them, which is most of a
// scan's cost. It has false positives, but no false negatives.
type erasureFilter struct {
	erasures domain.Erasures
	authors  []domain.ID
	spaces   []string
}

func newErasureFilter(es domain.Erasures) erasureFilter {
	f := erasureFilter{erasures: es}
	for _, e := range es {
		if !slices.Contains(f.authors, e.Author) {
			f.authors = append(f.authors, e.Author)
		}
		if !slices.Contains(f.spaces, e.Space) {
			f.spaces = append(f.spaces, e.Space)
		}
	}
	return f
}

// passes reports whether an encoded record contains the ID of an erased author, or may quote an erased item.
func (f *erasureFilter) passes(encoded []byte) bool {
	for i := range f.authors {
		if bytes.Contains(encoded, f.authors[i][:]) {
			return true
		}
	}
	return f.mayQuote(encoded)
}

// mayQuote tries everything that looks like an encoded ParentKey, wherever it is nested.
func (f *erasureFilter) mayQuote(encoded []byte) bool {
	for encoded = nextParentKey(encoded); encoded != nil; encoded = nextParentKey(encoded) {
		r := wire.NewReader(encoded)
		key := string(r.Text())
		for _, space := range f.spaces {
			if f.erasures.Unquote(&domain.OutsideText{Space: space, ParentKey: key}) {
				return true
			}
		}
	}
	return false
}
