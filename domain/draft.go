package domain

import (
	"context"
	"slices"
)

// CheckDraft asks what the rules that speak before sending would say about a post or a comment. It changes nothing.
// Exactly one of Post and Comment is set, as it would be stored. The remaining fields are those of [CommentCreated].
type CheckDraft struct {
	Meta    `cbor:"1,keyasint"`
	Post    *Post    `cbor:"2,keyasint,omitempty"`
	Comment *Comment `cbor:"3,keyasint,omitempty"`

	Topic        *TopicFacts `cbor:"4,keyasint,omitempty"`
	Email        AuthorEmail `cbor:"5,keyasint,omitzero"`
	OnTopicLink  bool        `cbor:"6,keyasint,omitempty"`
	Quotes       QuoteSet    `cbor:"7,keyasint,omitempty"`
	Attributions QuoteSet    `cbor:"8,keyasint,omitempty"`
}

// Author returns the ID of the draft's author.
func (c *CheckDraft) Author() ID {
	if c.Post != nil {
		return c.Post.Author.ID
	}
	return c.Comment.Author.ID
}

// The values of [DraftNote.Action]. The last three publish the content.
const (
	NoteReject = "reject"
	NoteHold   = "hold"
	NoteReview = "review"
	NoteFlag   = "flag"
	NoteNotify = "notify"
)

// A DraftNote is what one marked rule tells the author of a draft.
type DraftNote struct {
	Message  string `cbor:"1,keyasint"`
	Action   string `cbor:"2,keyasint"`
	Markdown bool   `cbor:"3,keyasint,omitempty"` // a moderator wrote the message in the rule builder
	// Rule is the [RuleOutcome.Rule] that the note belongs to. It does not leave the moderation service.
	Rule string `cbor:"-"`
}

// DraftService checks drafts against the rules that are marked to speak before sending.
type DraftService interface {
	// CheckDraft runs all rules, and returns the notes of the marked ones. It is Limited if the draft's space has
	// little fuel left.
	CheckDraft(ctx context.Context, c CheckDraft) ([]DraftNote, error)
	// HasMarkedRules reports whether a marked rule runs in a space, as far as this node knows. Nil is the default
	// space. It sends no request.
	HasMarkedRules(space *Space) bool
}

// staffFields are the fields of a manifest whose values authors must not learn by probing a rule.
var staffFields = [...]string{"reports", "item_reports", "similar_authors", "domain_authors", "images", "embedding",
	"author_labels", "linked_authors"}

// CheckBeforeSending returns Invalid, with the reason, if a plugin must not answer about drafts.
func (m *Manifest) CheckBeforeSending() error {
	refuse := func(format string, args ...any) error { return InvalidField("beforeSending", format, args...) }

	if m.Name == "spam" {
		return refuse("The spam filter cannot be shown before sending, because spammers could test their texts on it.")
	}
	if slices.Contains(m.Capabilities, "conditions") {
		return refuse("Choose the rules to show before sending one by one, in the rule builder.")
	}
	if slices.Contains(m.Capabilities, "outcomes") {
		return refuse("A rule that reads the results of other rules cannot be shown before sending.")
	}
	for _, field := range staffFields {
		if slices.Contains(m.Fields, field) {
			return refuse("A rule that reads the field %s cannot be shown before sending, because only staff may "+
				"know its value.", field)
		}
	}
	return nil
}
