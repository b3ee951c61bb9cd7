package domain

import (
	"strings"
	"unicode/utf8"
)

// SetBody records which part of the item's Text the author wrote as its body, and how they typed it. Call it after
// setting Text, which must start with body.
func (it *Item) SetBody(body, source string) {
	if !strings.HasPrefix(it.Text, body) { // the text of an item with images starts without blank lines
		body = strings.TrimLeft(body, "\n")
	}

	it.Appended = uint32(max(len(it.Text)-len(body), 0)) + 1
	it.Source = ""
	if source != body {
		it.Source = source
	}
}

// ForgetBody removes what [Item.SetBody] has recorded.
func (it *Item) ForgetBody() {
	it.Appended = 0
	it.Source = ""
}

// BodyRecorded reports whether [Item.SetBody] was called. It is false for evidence from before format 9, which has
// neither the source nor the author's labels.
func (it *Item) BodyRecorded() bool { return it.Appended != 0 }

// Body returns Text without what the server has appended for rules: link targets, tags, alt texts and the author's
// website. Unless [Item.BodyRecorded], link targets and the website cannot be told from the body, and remain.
func (it *Item) Body() string {
	if !it.BodyRecorded() {
		return it.PublicFields().Text
	}

	// An explanation removes words from Text, so the recorded length may no longer fit.
	end := max(len(it.Text)-int(it.Appended-1), 0)
	for end > 0 && end < len(it.Text) && !utf8.RuneStart(it.Text[end]) {
		end--
	}
	return it.Text[:end]
}

// TypedSource returns the body as it was typed, with its markup. known is false unless [Item.BodyRecorded].
func (it *Item) TypedSource() (source string, known bool) {
	if !it.BodyRecorded() {
		return "", false
	}
	if it.Source != "" {
		return it.Source, true
	}
	return it.Body(), true
}

// The values of [Item.Type] with which the server checks the parts of a profile.
const (
	TypeName   = "name"
	TypeHandle = "handle"
	TypeBio    = "bio"
)

// PostTags are a post's tags at some time after its revision was written.
type PostTags struct {
	All     Tags `cbor:"1,keyasint,omitempty"`
	ByStaff Tags `cbor:"2,keyasint,omitempty"` // the part of All that moderators have added
}

// CurrentTags returns the post's tags at the time of the evaluation.
func (it *Item) CurrentTags() PostTags {
	if it.Signals != nil && it.Signals.Tags != nil {
		return *it.Signals.Tags
	}
	return PostTags{All: it.Tags}
}
