package shard

import (
	"bytes"
	"encoding/binary"
	"slices"

	"ticketing/domain"
)

// A term is a search key of the erasure index: the last four bytes of the ID of an external author or item. Terms can
// collide, so a record that the index finds is checked like one that a scan finds.
type term = uint32

func termOf(id domain.ID) term { return binary.BigEndian.Uint32(id[len(id)-4:]) }

// erasureTerms returns the sorted terms under which the index has every record that the erasures concern. It returns
// nil if they cannot be derived.
func erasureTerms(es domain.Erasures) (terms []term) {
	for i := range es {
		e := &es[i]
		if !e.Item.IsZero() {
			terms = append(terms, termOf(e.Item), termOf(domain.ScopedItemID(e.Item, e.Author)))
			continue
		}
		items, ok := unscopedItems(e)
		if !ok {
			return nil
		}
		terms = append(append(terms, termOf(e.Author)), items...)
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// unscopedItems returns the terms of an author's items. A quote does not name its parent's author, so it is indexed by
// the parent's unscoped ID. ok is false if that ID is missing for a subject, because scoping cannot be reversed.
func unscopedItems(e *domain.Erasure) (terms []term, ok bool) {
	subjects := make(map[domain.ID]bool, len(e.Subjects))
	for _, id := range e.Subjects {
		subjects[id] = true
	}
	for id := range subjects {
		if subjects[domain.ScopedItemID(id, e.Author)] {
			terms = append(terms, termOf(id))
		}
	}
	return terms, 2*len(terms) == len(subjects)
}

// Major types of CBOR, and the CBOR keys of [domain.OutsideText.Space] and [domain.OutsideText.ParentKey].
const (
	cborBytes, cborText, cborMap = 2, 3, 5

	spaceField, parentKeyField = 1, 8
)

// zeroTime follows the slot in the ID of an external author or item. The IDs of accounts, posts and comments have a
// creation time there.
const zeroTime = "\x00\x00\x00\x00\x00\x00"

// recordTerms returns the sorted terms of an encoded value: those of the parents that it quotes and, unless quotesOnly
// is set, of the external IDs that it contains. It needs no knowledge of the value's type, so new fields and events are
// covered. Text is skipped, so users cannot make a record have more terms.
func recordTerms(encoded []byte, quotesOnly bool) (terms []term) {
	if nextParentKey(encoded) == nil && (quotesOnly || !bytes.Contains(encoded, []byte(zeroTime))) {
		return nil // the fast path for posts and comments
	}
	for len(encoded) > 0 {
		major, content, rest := cutCBOR(encoded)
		if major == cborBytes && !quotesOnly {
			terms = appendIDTerms(terms, content)
		} else if major == cborMap {
			terms = appendParentTerm(terms, rest)
		}
		encoded = rest
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// nextParentKey returns encoded from the first text that may be a ParentKey, or nil if there is none.
func nextParentKey(encoded []byte) []byte {
	for {
		i := bytes.IndexByte(encoded, parentKeyField)
		if i < 0 || i == len(encoded)-1 {
			return nil
		}
		if encoded = encoded[i+1:]; encoded[0]>>5 == cborText {
			return encoded
		}
	}
}

// appendIDTerms searches a byte string, which can be an ID, or a key that contains IDs.
func appendIDTerms(terms []term, b []byte) []term {
	for ; len(b) >= len(domain.ID{}); b = b[1:] {
		if string(b[2:8]) == zeroTime && binary.BigEndian.Uint64(b[8:]) != 0 {
			terms = append(terms, termOf(domain.ID(b)))
		}
	}
	return terms
}

// appendParentTerm appends the term of the quoted parent, if fields are those of a [domain.OutsideText] that has one.
// All of its fields up to ParentKey are texts.
func appendParentTerm(terms []term, fields []byte) []term {
	if len(fields) == 0 || fields[0] != spaceField {
		return terms
	}

	var space []byte
	for last := byte(0); len(fields) > 0 && fields[0] > last && fields[0] <= parentKeyField; {
		major, text, rest := cutCBOR(fields[1:])
		last = fields[0]
		fields = rest
		switch {
		case major != cborText:
			return terms
		case last == spaceField:
			space = text
		case last == parentKeyField:
			parent := domain.OutsideText{Space: string(space), Key: string(text)}
			return append(terms, termOf(parent.ItemIDOf(domain.ID{})))
		}
	}
	return terms
}

// cutCBOR removes the head of the first data item, and the content of a string. The elements of an array or map remain
// in rest. Truncated input yields zero values.
func cutCBOR(b []byte) (major byte, content, rest []byte) {
	if len(b) == 0 {
		return 0, nil, nil
	}

	major = b[0] >> 5
	n := uint64(b[0] & 31)
	rest = b[1:]
	if n >= 24 { // the argument follows in 1, 2, 4 or 8 bytes
		size := 1 << (n - 24)
		if size > len(rest) {
			return 0, nil, nil
		}
		n = 0
		for _, c := range rest[:size] {
			n = n<<8 | uint64(c)
		}
		rest = rest[size:]
	}
	if major != cborBytes && major != cborText {
		return major, nil, rest
	}
	if n > uint64(len(rest)) {
		return 0, nil, nil
	}
	return major, rest[:n], rest[n:]
}
