package domain

import (
	"bytes"
	"strings"
)

// MaxList limits the size of one long list, in bytes.
const MaxList = 8 << 20

// KeepList stores a long list, with one entry per line. A rule's configuration can use the list's digest ("sha256:…")
// in place of an inline list of words or domains. The list is kept for at least an hour, and for as long as one of the
// last 100 rule sets references it.
type KeepList struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	Text []byte    `cbor:"3,keyasint"`
}

// ListText encodes entries in the storage format of a long list. Entries must not contain line breaks.
func ListText(entries []string) []byte { return []byte(strings.Join(entries, "\n")) }

// ListEntries is the inverse of [ListText].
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
