package domain

import (
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of external content.
const (
	MaxOutsideKey = 200   // bytes in an external ID
	MaxOutsideURL = 2_000 // bytes in a URL

	OutsideExcerpt = 2_000 // bytes of text in a ticket; the full text is stored with the decision
)

// An OutsideText is external content: an item that another system hosts and submits for moderation.
type OutsideText struct {
	Space  string `cbor:"1,keyasint"`           // the space's slug
	Key    string `cbor:"2,keyasint"`           // the item's ID in the external system
	Title  string `cbor:"3,keyasint,omitempty"` // optional
	Text   string `cbor:"4,keyasint"`
	Link   string `cbor:"5,keyasint,omitempty"`
	Writer string `cbor:"6,keyasint"`           // the author's ID in the external system
	Name   string `cbor:"7,keyasint,omitempty"` // the author's display name
	// ParentKey is the external ID of the item that this one replies to, if any. ParentText is an excerpt of that item
	// for moderators.
	ParentKey  string `cbor:"8,keyasint,omitempty"`
	ParentText string `cbor:"9,keyasint,omitempty"`
	// WriterURL is the author's website. Rules read it as the last line of the text.
	WriterURL string `cbor:"210,keyasint,omitempty"`
	// Text may be empty if there are any.
	Images *Images `cbor:"220,keyasint,omitempty"`
	// Type and Event are those of the [Item].
	Type  string `cbor:"740,keyasint,omitempty"`
	Event bool   `cbor:"741,keyasint,omitempty"`
}

// JudgeText runs the rules on external content. If Keep is set, the item is stored with its decision, and gets a ticket
// if it needs human review. Submitting a stored revision again returns its current decision. Without Keep, the request
// is a stateless check, which updates the author's counts but does not store the item.
type JudgeText struct {
	Text   OutsideText `cbor:"2,keyasint"`
	Rev    uint32      `cbor:"3,keyasint"`          // from 0 or 1, as the caller counts
	Since  time.Time   `cbor:"4,keyasint,omitzero"` // when the external account was created; zero: it is not new
	Locale string      `cbor:"5,keyasint,omitempty"`
	Keep   bool        `cbor:"6,keyasint,omitempty"`
	Kind   ItemKind    `cbor:"7,keyasint,omitempty"` // 0: a post if it has a title, else a comment
	Roles  Roles       `cbor:"8,keyasint,omitempty"` // the author's roles in the external system
	// Signals holds the attributes and the author's handle, if the caller passed any.
	Signals *Signals `cbor:"14,keyasint,omitempty"`
	// CreatedAt is when the revision was written. Zero or a future time means on arrival.
	CreatedAt time.Time `cbor:"210,keyasint,omitzero"`
	// Trial is set while the space is in a trial.
	Trial TrialEntry `cbor:"211,keyasint,omitzero"`
	// Anonymous marks a stateless check whose author is a placeholder. The server keeps no counts and no rule state for
	// it, so unrelated texts cannot trip a rate limit together.
	Anonymous bool `cbor:"30,keyasint,omitempty"`
	// NewUntilEstablished replaces Since where the protocol has no account age: the account counts as just created
	// until it has [EstablishedAfter] approved items.
	NewUntilEstablished bool `cbor:"31,keyasint,omitempty"`
	// Chat is set for an event of a federated chat.
	Chat *ChatEvent `cbor:"460,keyasint,omitempty"`
	// Source is the HTML from which Text.Text was extracted, and BodySize is the number of bytes before the hidden text
	// and link targets in Text.Text. Both are zero for plain text.
	Source   string `cbor:"700,keyasint,omitempty"`
	BodySize uint32 `cbor:"701,keyasint,omitempty"`
	// Context is stored only if the decision opens a ticket.
	Context *Conversation `cbor:"740,keyasint,omitempty"`
}

// KeptText is stored external content with its current decision.
type KeptText struct {
	Text     OutsideText `cbor:"1,keyasint"`
	Decision Decision    `cbor:"2,keyasint"`
}

// defaultAccountAge is the assumed age of an external account if the caller provides none.
const defaultAccountAge = 365 * 24 * time.Hour

// Author returns the external author with their internal ID, which is the same for all their content in the space.
func (t *OutsideText) Author() Author {
	h := Hash64([]byte("author"), []byte(t.Space), []byte(t.Writer))
	return Author{ID: NewID(Slot(h%Slots), time.Time{}, h), Name: t.Name}
}

// Brief returns a copy for use in tickets, with Text and ParentText truncated to [OutsideExcerpt] bytes.
func (t OutsideText) Brief() *OutsideText {
	t.Text = (&Item{Text: t.Text}).Excerpt(OutsideExcerpt)
	t.ParentText = (&Item{Text: t.ParentText}).Excerpt(OutsideExcerpt)
	return &t
}

// urlLine returns what rules read after the text.
func (t *OutsideText) urlLine() string {
	if t.WriterURL == "" {
		return ""
	}
	return "\n" + t.WriterURL
}

// afterText returns what rules read after the text: the alt texts and the author's website.
func (t *OutsideText) afterText() string { return t.Images.AltText() + t.urlLine() }

// ruleText returns the text as rules read it.
func (t *OutsideText) ruleText() string {
	if t.Text == "" {
		return strings.TrimLeft(t.afterText(), "\n")
	}
	return t.Text + t.afterText()
}

// HasContent reports whether the item has a title, a text or an image, or is an event. It is false after the item was
// deleted, and after its retention period.
func (t *OutsideText) HasContent() bool {
	return t.Text != "" || t.Title != "" || t.Images != nil || t.Event
}

// WithoutContent returns a [OutsideText.Brief] copy without the fields that [OutsideText.WithContent] restores.
func (t OutsideText) WithoutContent() *OutsideText {
	t.Type = ""
	t.Event = false
	t.Title = ""
	t.Text = ""
	return t.Brief()
}

// WithContent returns t with the type, the title and the text of the item that [JudgeText.Item] made of it.
func (t OutsideText) WithContent(item *Item) OutsideText {
	t.Type = item.Type
	t.Event = item.Event
	t.Title = item.Title
	t.Text = ""
	if item.Text != t.ruleText() {
		t.Text = strings.TrimSuffix(item.Text, t.afterText())
	}
	return t
}

// Item returns the content as rules see it. at is the time of its arrival.
func (c *JudgeText) Item(at time.Time) *Item {
	if !c.CreatedAt.IsZero() && c.CreatedAt.Before(at) {
		at = c.CreatedAt
	}
	t := &c.Text
	by := c.Text.Author()
	age := defaultAccountAge
	if !c.Since.IsZero() {
		age = max(at.Sub(c.Since), 0)
	}
	it := &Item{
		Kind:           KindComment,
		Rev:            c.Rev,
		Title:          t.Title,
		Text:           t.ruleText(),
		Author:         by,
		AuthorAge:      age.Milliseconds(),
		At:             at,
		Locale:         c.Locale,
		ID:             externalItemID(t.Space, t.Key, by.ID),
		Roles:          c.Roles,
		Space:          t.Space,
		ExternalAuthor: t.Writer,
		Type:           t.Type,
		Event:          t.Event,
	}
	if c.Source == "" {
		it.SetBody(t.Text, t.Text)
	} else {
		it.SetBody(t.Text[:min(int(c.BodySize), len(t.Text))], c.Source)
	}
	if c.Kind == KindPost || (c.Kind == 0 && t.Title != "") {
		it.Kind = KindPost
	}
	if c.Signals != nil {
		*it.EnsureSignals() = *c.Signals
		if c.Signals.Established {
			it.AuthorAge = max(age, NewcomerAge).Milliseconds()
		}
	}
	if t.Images != nil {
		it.EnsureSignals().Images = t.Images.List
	}
	if t.ParentKey != "" {
		it.Parent = NewID(0, time.Time{}, Hash64([]byte(t.Space), []byte(t.ParentKey)))
	}
	return it
}

// Validate reports every invalid field by its name in the API. Any character is valid, because the external system has
// already accepted the text and needs a verdict about it.
func (t *OutsideText) Validate() error {
	var f Fields
	checkKey(&f, "id", t.Key)
	checkKey(&f, "author.id", t.Writer)
	if !t.HasContent() {
		f.Say(CodeRequired, "text", "Text is required.")
	}
	checkExternalText(&f, "text", t.Text, MaxBody)
	checkExternalText(&f, "title", t.Title, MaxTitle)
	checkExternalText(&f, "author.name", t.Name, MaxSpaceName)
	checkExternalText(&f, "author.url", t.WriterURL, MaxOutsideURL)
	if t.ParentKey != "" || t.ParentText != "" {
		checkKey(&f, "parent.id", t.ParentKey)
	}
	checkExternalText(&f, "parent.text", t.ParentText, MaxBody)
	if t.Link != "" && (len(t.Link) > MaxOutsideURL || !utf8.ValidString(t.Link) || !linkable(t.Link)) {
		f.Add("link", "The link must start with https://, http:// or your app's scheme, such as mygame://, and be at "+
			"most %d bytes.", MaxOutsideURL)
	}
	return f.Err()
}

// ValidateItemType adds a fault for the field "type" to f, unless name can be an [Item.Type].
func ValidateItemType(f *Fields, name string) {
	if !ValidAttributeName(name) {
		f.Add("type", "The type must be 1 to %d letters, digits, hyphens or underscores.", MaxAttributeName)
	}
}

// OtherTypeMessage explains the [CodeRevisionReused] error for an item that is stored with another type.
const OtherTypeMessage = "This id is stored with another type. Give each type its own IDs, such as listing-7 and " +
	"review-7."

func checkExternalText(f *Fields, field, s string, limit int) {
	switch {
	case len(s) > limit && utf8.RuneCountInString(s) > limit:
		f.Say(CodeTooLong, field, "The %s must be at most %d characters.", field, limit)
	case !utf8.ValidString(s):
		f.Add(field, "The %s must be valid UTF-8.", field)
	}
}

// linkable reports whether a link begins with "scheme://" (RFC 3986), and the scheme is not one with which browsers run
// code or read local data.
func linkable(link string) bool {
	scheme, _, found := strings.Cut(link, "://")
	scheme = strings.ToLower(scheme)
	switch scheme {
	case "", "javascript", "vbscript", "data", "blob", "file":
		return false
	}
	return found && scheme[0] >= 'a' && strings.Trim(scheme, "abcdefghijklmnopqrstuvwxyz0123456789+-.") == ""
}

func checkLink(f *Fields, link string) {
	web := strings.HasPrefix(link, "https://") || strings.HasPrefix(link, "http://")
	if link != "" && (len(link) > MaxOutsideURL || !web || !printable(link, false)) {
		f.Add("link", "The link must start with https:// or http:// and be at most %d bytes.", MaxOutsideURL)
	}
}

func checkKey(f *Fields, field, key string) {
	if n := len(key); n == 0 || n > MaxOutsideKey || !utf8.ValidString(key) {
		f.Add(field, "Provide the ID from your own system (1 to %d bytes).", MaxOutsideKey)
	}
}

// Comment converts the content to a comment without a thread, for display. Its status is derived from the ticket.
func (t *OutsideText) Comment(about *Ticket) Comment {
	by := t.Author()
	if !Shows(by.Name) {
		by.Name = t.Writer
	}
	text := t.Text + t.urlLine()
	if t.Title != "" {
		text = strings.TrimSuffix(t.Title+"\n\n"+text, "\n\n")
	}
	c := Comment{ID: about.Subject, Author: by, Text: text}
	c.Rev = about.Rev
	c.CreatedAt = about.CreatedAt
	c.Status = Held
	c.Space = t.Space
	c.Deleted = !t.HasContent()
	c.Images = t.Images
	switch about.Kind {
	case TicketAppeal:
		c.Status = Rejected
	case TicketReport:
		c.Status = Approved
		c.ShownRev = about.Rev
	}

	switch about.Outcome {
	case OutcomeApprove:
		c.Status = Approved
		c.ShownRev = about.Rev
	case OutcomeReject:
		c.Status = Rejected
		c.Reason = about.Note
		c.ShownRev = 0
	}
	return c
}
