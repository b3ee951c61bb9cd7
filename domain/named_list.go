package domain

import "time"

// Kinds of named lists.
const (
	ListWords   = "words"
	ListDomains = "domains"
)

// Limits of named lists. A space's list, and a server-wide list that a space uses, is limited to [MaxSpaceLists] bytes.
const (
	MaxNamedLists        = 100     // for the server, and for each space
	MaxNamedList         = 4 << 20 // bytes
	MaxNamedListVersions = 50      // listed versions; a version that a rule has used stays stored for replay
	MaxListDescription   = 200     // characters
)

// MaxListRequest is the size of the largest request that changes a word list, in bytes. As JSON, the longest list needs
// more than its own size, for quotes and escape sequences.
const MaxListRequest = 8 << 20

// A NamedList is a list of words or domains that conditions refer to by name.
type NamedList struct {
	Name        string `cbor:"1,keyasint"`
	Space       string `cbor:"2,keyasint,omitempty"` // empty for a server-wide list
	Kind        string `cbor:"3,keyasint"`           // ListWords or ListDomains; it never changes
	Description string `cbor:"4,keyasint,omitempty"`
	ListVersion `cbor:"5,keyasint"`

	Versions []ListVersion `cbor:"6,keyasint,omitempty"` // newest first, including the current one
	UsedBy   []ListUse     `cbor:"7,keyasint,omitempty"`
}

// A ListVersion is the content of a named list after one change.
type ListVersion struct {
	Version uint64    `cbor:"1,keyasint"` // from 1; the list's ETag
	Digest  Digest    `cbor:"2,keyasint"` // of the text
	Count   int       `cbor:"3,keyasint,omitempty"`
	By      ID        `cbor:"4,keyasint,omitzero"`
	At      time.Time `cbor:"5,keyasint"`
}

// A ListUse is one of the rules in a conditions configuration that refers to a named list.
type ListUse struct {
	Space  string `cbor:"1,keyasint,omitempty" json:"space,omitzero"`
	Rule   string `cbor:"2,keyasint" json:"rule"`
	Shadow bool   `cbor:"3,keyasint,omitempty" json:"shadow,omitzero"` // only the shadow or the canary has the rule
}

// SaveNamedList creates a named list or replaces its entries.
type SaveNamedList struct {
	Meta        `cbor:"1,keyasint"`
	By          Principal `cbor:"2,keyasint"`
	Space       string    `cbor:"3,keyasint,omitempty"`
	Name        string    `cbor:"4,keyasint"`
	Kind        string    `cbor:"5,keyasint"`
	Description string    `cbor:"6,keyasint,omitempty"`
	Text        []byte    `cbor:"7,keyasint,omitempty"` // as [ListText] writes it
	IfMatch     uint64    `cbor:"8,keyasint"`           // the current version, 0 for a new list, or AnyMatch
}

// Validate returns Forbidden, or Invalid with every bad field.
func (c *SaveNamedList) Validate() error {
	if !c.By.Moderates(c.Space) {
		return Errorf(Forbidden, "Only a moderator can change lists.")
	}

	var f Fields
	if !ValidPluginName(c.Name) {
		f.Add("name", "Use up to 40 lowercase letters, digits and hyphens, starting with a letter, such as casino-words.")
	}
	if c.Kind != ListWords && c.Kind != ListDomains {
		f.Add("kind", "The kind must be words or domains.")
	}
	if c.Description != "" {
		checkText(&f, "description", c.Description, MaxListDescription, false)
	}
	limit := MaxNamedList
	if c.Space != FirstSpace {
		limit = MaxSpaceLists
	}
	if len(c.Text) > limit {
		f.Add("entries", "A list must be at most %d bytes.", limit)
	}
	return f.Err()
}

// DeleteNamedList deletes a named list.
type DeleteNamedList struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	Space   string    `cbor:"3,keyasint,omitempty"`
	Name    string    `cbor:"4,keyasint"`
	IfMatch uint64    `cbor:"5,keyasint"` // the current version, or AnyMatch
}
