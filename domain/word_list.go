package domain

import (
	"bytes"
	"strings"
)

// ListsFormat is the format that long lists came with, which are stored beside the rules: programs before it refuse a
// config that names one.
const ListsFormat = 5

// MaxList bounds the text of one long list.
const MaxList = 8 << 20

// KeepList asks to store a long list, one entry a line. A rule's config names it by its digest ("sha256:…") where it
// would have the entries: in the place of the list of words or domains. It stays as long as one of the last 100 rule
// sets names it, and an hour at least.
type KeepList struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	Text []byte    `cbor:"3,keyasint"`
}

// ListText writes entries as a long list is stored. They have no line ends.
func ListText(entries []string) []byte { return []byte(strings.Join(entries, "\n")) }

// ListEntries reads what ListText writes.
func ListEntries(text []byte) []string {
	if len(text) == 0 {
		return []string{}
	}
	entries := make([]string, 0, 1+bytes.Count(text, []byte{'\n'}))
	for e := range strings.SplitSeq(string(text), "\n") {
		entries = append(entries, e)
	}
	return entries
}
