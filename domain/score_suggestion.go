package domain

import "time"

// Limits of the suggestions that a cluster stores. The oldest are deleted first.
const (
	MaxSuggestions     = 10_000
	MaxSuggestionBytes = 16 << 20 // the total size of their texts
)

// A Suggestion holds the scores that a person in an external system assigned to a text. It serves as a label for the
// rule that scores such texts.
type Suggestion struct {
	ID       ID                 `cbor:"1,keyasint" json:"id"` // the sort key, oldest first
	Text     string             `cbor:"2,keyasint" json:"text"`
	Scores   map[string]float64 `cbor:"3,keyasint" json:"scores"` // 0 to 1, by attribute, such as TOXICITY
	Language string             `cbor:"4,keyasint,omitempty" json:"language,omitempty"`
	// Community is the community where the text was posted.
	Community string    `cbor:"5,keyasint,omitempty" json:"community,omitempty"`
	At        time.Time `cbor:"6,keyasint" json:"at"`
}

// Bad reports whether the text should be caught, which is the case if any score is at least 0.5.
func (s *Suggestion) Bad() bool {
	for _, score := range s.Scores {
		if score >= 0.5 {
			return true
		}
	}
	return false
}

// Suggest stores a suggestion. It replaces any earlier suggestion for the same text and community.
type Suggest struct {
	Meta       `cbor:"1,keyasint"`
	Suggestion Suggestion `cbor:"2,keyasint"` // without ID and At
}

// ForgetSuggestions deletes all suggestions.
type ForgetSuggestions struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
}
