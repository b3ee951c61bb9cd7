package domain

import (
	"slices"
	"strings"
	"time"
)

// Signals are facts that the server gathers about an item before the rules run. They are stored with the evidence, so
// that a replay sees the same values.
type Signals struct {
	// EmailVerified is nil if the author has no account with an email address, as for external content.
	EmailVerified *bool  `cbor:"1,keyasint,omitempty"`
	EmailDomain   string `cbor:"2,keyasint,omitempty"` // in lowercase; empty if unknown
	// Attributes are the author's attributes that a caller passed to the Moderation API. Numbers and booleans are in
	// their JSON spelling.
	Attributes map[string]string `cbor:"3,keyasint,omitempty"`
	// Reports is the number of distinct users who have reported the item.
	Reports uint32 `cbor:"4,keyasint,omitempty"`
	// SimilarAuthors is the number of other new authors who recently posted a near-duplicate of this text.
	SimilarAuthors uint32 `cbor:"5,keyasint,omitempty"`
	// DomainAuthors is the highest number of other new authors who recently linked to one of this item's domains.
	DomainAuthors uint32 `cbor:"6,keyasint,omitempty"`
	// Model is the answer of an external model. Only decisions that follow the answer have it.
	Model *ModelAnswer `cbor:"7,keyasint,omitempty"`
	// HoldGuest says that the author is a guest, and that the space held guest comments when this one was written.
	HoldGuest bool `cbor:"30,keyasint,omitempty"`
	// Handle is the author's handle when they wrote the revision, without the @.
	Handle string `cbor:"60,keyasint,omitempty"`
	// Images are the facts about the revision's images.
	Images []Image `cbor:"220,keyasint,omitempty"`
	// OnTopicLink says that a comment has a link, and shares words with the post that started its thread, or with the
	// parent that a caller passed to the Moderation API.
	OnTopicLink bool `cbor:"290,keyasint,omitempty"`
	// Established says that a caller of the Moderation API knows the author. Rules then see an account that is at least
	// [NewcomerAge] old, and [Item.RuleCounts].
	Established bool `cbor:"291,keyasint,omitempty"`
	// Links and Challenge are set only for newcomers.
	Links     LinkCounts `cbor:"500,keyasint,omitzero"`
	Challenge Answer     `cbor:"501,keyasint,omitempty"` // see [Application]

	// PreviousSource is the source of the last published revision. It is nil for a new item, and if that is not stored.
	PreviousSource *string `cbor:"700,keyasint,omitempty"`
	// Tags is set if a post's tags differ from those of its revision, or if moderators have added some of them.
	Tags *PostTags `cbor:"701,keyasint,omitempty"`
	// ItemAttributes are the item's attributes that a caller passed to the Moderation API, like Attributes.
	ItemAttributes map[string]string `cbor:"702,keyasint,omitempty"`
	// AuthorLabels are the sorted names of the author's labels in the item's space.
	AuthorLabels []string `cbor:"703,keyasint,omitempty"`

	// Topic is set for posts and comments. Read it with [Item.Topic].
	Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
	// StaffInWidget says that a moderator of the space wrote the revision in the widget, where rules see them as a
	// member. It only exempts from the [HoldMode].
	StaffInWidget bool `cbor:"860,keyasint,omitempty"`

	// HasWebsite says that the last line of the item's text is the author's website.
	HasWebsite bool `cbor:"880,keyasint,omitempty"`
	// UnfamiliarScript says that the item is written in a script, such as Cyrillic, that its space hardly publishes.
	UnfamiliarScript bool `cbor:"881,keyasint,omitempty"`
	// OnProbation says that only rules have approved the author's content, and first did so within [ProbationPeriod].
	OnProbation bool `cbor:"882,keyasint,omitempty"`
	// Vouched says that a moderator's approval of one of the author's items stands.
	Vouched bool `cbor:"883,keyasint,omitempty"`

	// NewDomains is the number of linked domains that are not familiar in the item's space. It is nil if the item
	// cannot have a link, or if the space's history could not be read.
	NewDomains *uint32 `cbor:"1110,keyasint,omitempty"`
	// UnfamiliarTopic says that the item is a post with a new domain, and that few of its words occur in its space.
	UnfamiliarTopic bool `cbor:"1111,keyasint,omitempty"`
}

// ProbationPeriod is how long an author stays on probation. See [Signals.OnProbation].
const ProbationPeriod = 24 * time.Hour

// MaxExternalHandle is the most characters that the handle of a Moderation API author can have.
const MaxExternalHandle = 100

// EnsureSignals returns the item's signals, and creates them if there are none.
func (it *Item) EnsureSignals() *Signals {
	if it.Signals == nil {
		it.Signals = new(Signals)
	}
	return it.Signals
}

// Limits of [Signals.Attributes].
const (
	MaxAttributes     = 16
	MaxAttributeName  = 40  // bytes
	MaxAttributeValue = 200 // bytes
)

// ValidAttributeName reports whether a name consists of 1 to [MaxAttributeName] ASCII letters, digits, hyphens and
// underscores.
func ValidAttributeName(name string) bool {
	return name != "" && len(name) <= MaxAttributeName &&
		!slices.ContainsFunc([]byte(name), func(b byte) bool { return !IsHandleByte(b) })
}

// AuthorEmail is what rules may know about an author's account: facts about its email address, and its handle. The zero
// value means that nothing is known.
type AuthorEmail struct {
	Domain   string `cbor:"1,keyasint,omitempty"`
	Verified bool   `cbor:"2,keyasint,omitempty"`
	// HoldGuest is set in place of an address. See [Signals.HoldGuest].
	HoldGuest bool   `cbor:"30,keyasint,omitempty"`
	Handle    string `cbor:"60,keyasint,omitempty"` // see [Signals.Handle]

	Links     LinkCounts `cbor:"500,keyasint,omitzero"`
	Challenge Answer     `cbor:"501,keyasint,omitempty"`

	StaffInWidget bool `cbor:"860,keyasint,omitempty"` // see [Signals.StaffInWidget]
}

// AuthorEmailOf describes a normalized address. Placeholder addresses under .invalid count as unknown.
func AuthorEmailOf(address string, verified bool) AuthorEmail {
	_, host, _ := strings.Cut(address, "@")
	if host == "" || strings.HasSuffix(host, ".invalid") {
		return AuthorEmail{}
	}
	return AuthorEmail{Domain: host, Verified: verified}
}

// AddTo copies the known facts into an item's signals.
func (e AuthorEmail) AddTo(it *Item) {
	if e.Handle != "" {
		it.EnsureSignals().Handle = e.Handle
	}
	if e.Links.Counted || e.Challenge != 0 {
		s := it.EnsureSignals()
		s.Links = e.Links
		s.Challenge = e.Challenge
	}
	if e.HoldGuest {
		it.EnsureSignals().HoldGuest = true
	}
	if e.StaffInWidget {
		it.EnsureSignals().StaffInWidget = true
	}
	if e.Domain != "" {
		s := it.EnsureSignals()
		verified := e.Verified
		s.EmailDomain = e.Domain
		s.EmailVerified = &verified
	}
}

// A RuleMatch explains to moderators why a plugin acted: one of its named rules matched. Authors never see it.
type RuleMatch struct {
	Name string `cbor:"1,keyasint" json:"name"`
	Note string `cbor:"2,keyasint,omitempty" json:"note,omitempty"` // from the rule's author, for moderators
	// Conditions describe the conditions that were true, each as one sentence.
	Conditions []string `cbor:"3,keyasint,omitempty" json:"conditions,omitempty"`
}
