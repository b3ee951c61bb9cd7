package domain

import (
	"strings"
	"unicode"
)

// RuleEffects are what an outcome asks the server to do about the item's author. They are data: only the moderation
// service applies them, so shadows, previews, backtests and replays change nothing.
type RuleEffects struct {
	Messages []AuthorMessage `cbor:"1,keyasint,omitempty" json:"messages,omitempty"`
	Labels   []LabelRequest  `cbor:"2,keyasint,omitempty" json:"authorLabels,omitempty"`
}

// An AuthorMessage tells an author something about their published content, without restricting them.
type AuthorMessage struct {
	// Match is the name of the plugin's rule that sends the message. It is empty if the plugin has no named rules.
	Match string `cbor:"1,keyasint,omitempty" json:"match,omitempty"`
	Text  string `cbor:"2,keyasint" json:"text"`
}

// A LabelRequest is a rule's request to give the item's author a label.
type LabelRequest struct {
	Name string `cbor:"1,keyasint" json:"name"`
	Days int    `cbor:"2,keyasint" json:"days"` // from 1 to [MaxRuleLabelDays]
	// Match is as in [AuthorMessage]. The host sets it, so it is no part of a rule's configuration or of a test.
	Match string `cbor:"710,keyasint,omitempty" json:"-"`
}

// Limits of author labels.
const (
	MaxAuthorLabels  = 32 // for one author in one space
	MaxAuthorLabel   = 40 // bytes in a name
	MaxRuleLabelDays = 90 // for a label that a rule sets
)

// ValidAuthorLabel reports whether a name consists of 1 to [MaxAuthorLabel] bytes of letters, digits, hyphens and
// underscores, in any script and without capitals.
func ValidAuthorLabel(name string) bool {
	invalid := func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit) && r != '-' && r != '_'
	}
	return name != "" && len(name) <= MaxAuthorLabel && name == strings.ToLower(name) &&
		!strings.ContainsFunc(name, invalid)
}
