package domain

import (
	"slices"
	"strings"
	"time"
)

// Limits of allowed texts. Every node keeps those of all spaces in memory.
const (
	MaxAllowedTexts       = 100 // in one space
	MaxServerAllowedTexts = 2_000

	allowedExcerptBytes = 200
)

// An AllowedText is a text that raid detection does not count in one space.
type AllowedText struct {
	ID      ID     `cbor:"1,keyasint"` // the same for the same wording in the same space
	Space   string `cbor:"2,keyasint,omitempty"`
	Excerpt string `cbor:"3,keyasint,omitempty"`
	// Text and Title are the results of [WordingDigest].
	Text   Digest    `cbor:"4,keyasint,omitzero"`
	Title  Digest    `cbor:"5,keyasint,omitzero"`
	Ticket ID        `cbor:"6,keyasint,omitzero"` // of the raid that the text comes from, if any
	At     time.Time `cbor:"7,keyasint,omitzero"`
}

// NewAllowedText returns the entry for a text as rules read it, and its title. A text without words is Invalid.
func NewAllowedText(space, title, text string, at time.Time) (AllowedText, error) {
	a := AllowedText{Space: space, Text: WordingDigest(text), Title: WordingDigest(title), At: at}
	if a.Text.IsZero() || !Shows(text) {
		return a, InvalidField("text", "Enter at least one word.")
	}

	a.ID = NewID(0, time.Time{}, Hash64([]byte(space), a.Title[:], a.Text[:]))
	whole := Item{Text: strings.ToValidUTF8(strings.TrimSpace(title+"\n"+text), "")}
	a.Excerpt = strings.Clone(whole.Excerpt(allowedExcerptBytes))
	return a, nil
}

// WordingDigest identifies a text regardless of letter case, spacing, and the punctuation around its words. Punctuation
// within a word counts, because it can turn words into an address. The result is zero for a text without words. Digests
// are stored, so the function must not change.
func WordingDigest(text string) Digest {
	wording := make([]byte, 0, len(text)+1)
	for word := range strings.FieldsSeq(text) {
		word = strings.Trim(word, ".,;:!?¡¿…。、，！？؟،")
		if !strings.Contains(word, "/") { // the path of a link is case-sensitive
			word = strings.ToLower(strings.ReplaceAll(word, "’", "'"))
		}
		if word != "" {
			wording = append(append(wording, word...), ' ')
		}
	}

	if len(wording) == 0 {
		return Digest{}
	}
	return DigestOf(wording)
}

// AllowedTextChange adds or replaces an allowed text. To withdraw one, only its ID and Space are needed.
type AllowedTextChange struct {
	Entry    AllowedText `cbor:"1,keyasint"`
	Withdraw bool        `cbor:"2,keyasint,omitempty"`
}

// AllowedTextsIn returns a space's allowed texts, oldest first. The caller must not change them.
func (s *Site) AllowedTextsIn(space string) []AllowedText {
	from, _ := slices.BinarySearchFunc(s.AllowedTexts, space, func(a AllowedText, space string) int {
		return strings.Compare(a.Space, space)
	})
	to := from
	for to < len(s.AllowedTexts) && s.AllowedTexts[to].Space == space {
		to++
	}
	return s.AllowedTexts[from:to:to]
}

func (c *AllowedTextChange) apply(s *Site) error {
	if c == nil {
		return nil
	}

	s.AllowedTexts = slices.DeleteFunc(slices.Clone(s.AllowedTexts), func(a AllowedText) bool {
		return a.ID == c.Entry.ID && a.Space == c.Entry.Space
	})
	if c.Withdraw {
		return nil
	}

	if len(s.AllowedTextsIn(c.Entry.Space)) >= MaxAllowedTexts || len(s.AllowedTexts) >= MaxServerAllowedTexts {
		return Errorf(Conflict, "A space can allow %d texts, and all spaces together %d. Withdraw one first.",
			MaxAllowedTexts, MaxServerAllowedTexts)
	}

	s.AllowedTexts = append(s.AllowedTexts, c.Entry)
	slices.SortStableFunc(s.AllowedTexts, func(a, b AllowedText) int { return strings.Compare(a.Space, b.Space) })
	return nil
}
