package domain

import "time"

// Bounds of the suggestions that a cluster keeps: the oldest go first.
const (
	MaxSuggestions     = 10_000
	MaxSuggestionBytes = 16 << 20 // of their texts
)

// A Suggestion is what a person elsewhere says of a text, and with that a label for the rule that scores such texts.
type Suggestion struct {
	ID        ID                 `cbor:"1,keyasint" json:"id"` // they are sorted by it, the oldest first
	Text      string             `cbor:"2,keyasint" json:"text"`
	Scores    map[string]float64 `cbor:"3,keyasint" json:"scores"` // 0 to 1, by attribute, such as TOXICITY
	Language  string             `cbor:"4,keyasint,omitempty" json:"language,omitempty"`
	Community string             `cbor:"5,keyasint,omitempty" json:"community,omitempty"` // where it was written
	At        time.Time          `cbor:"6,keyasint" json:"at"`
}

// Bad reports whether the text should be caught: one of its scores is a half or more.
func (s *Suggestion) Bad() bool {
	for _, score := range s.Scores {
		if score >= 0.5 {
			return true
		}
	}
	return false
}

// Suggest asks to keep a suggestion. The same text of the same community takes the place of the one before: somebody has decided anew.
type Suggest struct {
	Meta       `cbor:"1,keyasint"`
	Suggestion Suggestion `cbor:"2,keyasint"` // without ID and At
}

// ForgetSuggestions takes all suggestions away.
type ForgetSuggestions struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
}
