package domain

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"regexp"
	"slices"
	"time"
	"unicode/utf8"
)

// Limits of legal notices. Lengths are in characters.
const (
	MaxNoticeURLs        = 10
	MaxNoticeURL         = 2_000
	MaxNoticeExplanation = 5_000
	MaxNoticeName        = 200
	MaxNoticeReplies     = 50
	// NoticeDue is the longest time that a notice may wait for a review.
	NoticeDue = 48 * time.Hour
	// NoticeRetention is how long a sender's details are kept after the last decision.
	NoticeRetention = 183 * 24 * time.Hour
)

// Two of the [PolicyCategories] have a special meaning for notices.
const (
	NoticeCategoryUnspecified = "not_specified_notice"
	NoticeCategoryMinors      = "protection_of_minors" // makes the ticket urgent
)

// A LegalOutcome is the answer to a notice. It is empty while the notice waits for a review.
type LegalOutcome string

// The outcomes of a notice.
const (
	LegalRemoved  LegalOutcome = "removed"
	LegalKept     LegalOutcome = "kept"
	LegalRestored LegalOutcome = "restored" // removed, and published again after an appeal or an undo
	LegalDeleted  LegalOutcome = "deleted"  // before a moderator decided
	LegalClosed   LegalOutcome = "closed"   // without a decision about a post or comment
)

// NoticeDetails are the parts of a notice that can identify its sender. They are in no event, reply or read model.
type NoticeDetails struct {
	URL         string       `cbor:"1,keyasint,omitempty"`
	Explanation string       `cbor:"2,keyasint,omitempty"`
	Name        string       `cbor:"3,keyasint,omitempty"`
	Email       string       `cbor:"4,keyasint,omitempty"`
	Objection   string       `cbor:"5,keyasint,omitempty"` // the reason for a second review
	Replies     []LegalReply `cbor:"6,keyasint,omitempty"`
	// Shared says that the sender shows Name and Email to all staff who read the notice.
	Shared bool `cbor:"7,keyasint,omitempty"`
}

// A LegalReply is a moderator's message to a sender, or the sender's answer to one.
type LegalReply struct {
	At         time.Time `cbor:"1,keyasint" json:"at"`
	Text       string    `cbor:"2,keyasint" json:"text"`
	FromSender bool      `cbor:"3,keyasint,omitempty" json:"fromSender,omitzero"`
	// SenderHidden marks a message by an operator who did not know the sender.
	SenderHidden bool `cbor:"560,keyasint,omitempty" json:"-"`
}

// A LegalNotice is a claim that the content at one URL is illegal. A submission with several URLs has one for each,
// with the same Reference. It is stored in the slot of its ticket.
type LegalNotice struct {
	ID        ID        `cbor:"1,keyasint"`
	Reference ID        `cbor:"2,keyasint"`
	Ticket    ID        `cbor:"3,keyasint,omitzero"`
	Rev       uint32    `cbor:"4,keyasint,omitempty"`
	CreatedAt time.Time `cbor:"5,keyasint"`
	Category  string    `cbor:"6,keyasint"`
	Language  string    `cbor:"7,keyasint,omitempty"`

	Details NoticeDetails `cbor:"8,keyasint,omitzero"`
	Erased  bool          `cbor:"9,keyasint,omitempty"` // Details were erased
	// SenderHidden is set by [TicketCase.ForLastResort], and never stored.
	SenderHidden bool `cbor:"-"`

	First     bool `cbor:"10,keyasint,omitempty"` // of its submission
	External  bool `cbor:"11,keyasint,omitempty"` // a caller of the Moderation API passed it on, and answers the sender
	Private   bool `cbor:"12,keyasint,omitempty"` // the public cannot see the content
	Confirmed bool `cbor:"13,keyasint,omitempty"` // the sender has confirmed their address

	Outcome   LegalOutcome `cbor:"14,keyasint,omitempty"`
	DecidedAt time.Time    `cbor:"15,keyasint,omitzero"`  // when its ticket closed
	Policy    PolicyRef    `cbor:"16,keyasint,omitzero"`  // the policy that the removal cites
	Indirect  bool         `cbor:"17,keyasint,omitempty"` // the outcome follows from an action outside its ticket
	// Detail qualifies Outcome.
	Detail OutcomeDetail `cbor:"40,keyasint,omitempty"`

	// ObjectedAt is when the sender asked for a second review of FirstOutcome.
	ObjectedAt     time.Time    `cbor:"18,keyasint,omitzero"`
	FirstOutcome   LegalOutcome `cbor:"19,keyasint,omitempty"`
	FirstDecidedAt time.Time    `cbor:"20,keyasint,omitzero"`
	// ReviewResult is the row of the totals that counts the second review.
	ReviewResult string `cbor:"41,keyasint,omitempty"`

	// MovedTo is the notice that replaced this one, when a moderator attached it to other content.
	MovedTo ID `cbor:"21,keyasint,omitzero"`

	// Version counts the changes that the sender is told of, and Emailed is the last one that needs no further email.
	Version   uint32    `cbor:"22,keyasint,omitempty"`
	Emailed   uint32    `cbor:"23,keyasint,omitempty"`
	ChangedAt time.Time `cbor:"24,keyasint,omitzero"`

	// Concerns lists the authors of all content in the submission. None of them may learn who sent it.
	Concerns []ID `cbor:"25,keyasint,omitempty"`
}

// Shown returns the outcome that the sender learns. The deletion of private content looks like a notice about nothing.
func (n *LegalNotice) Shown() LegalOutcome {
	if n.Private && n.Outcome == LegalDeleted {
		return LegalClosed
	}
	return n.Outcome
}

// CanObject reports whether the sender can ask for a second review, which is the case while any of the content remains.
func (n *LegalNotice) CanObject() bool {
	remains := n.Detail != "" || slices.Contains([]LegalOutcome{LegalKept, LegalRestored, LegalClosed}, n.Shown())
	return remains && n.ObjectedAt.IsZero() && !n.Erased
}

// CanAnswer reports whether a moderator's message waits for the sender's answer.
func (n *LegalNotice) CanAnswer() bool {
	replies := n.Details.Replies
	return n.Outcome == "" && len(replies) > 0 && !replies[len(replies)-1].FromSender
}

// CanShareSender reports whether the notice has a name or an address that its sender has not shared.
func (n *LegalNotice) CanShareSender() bool {
	return !n.Details.Shared && (n.Details.Name != "" || n.Details.Email != "")
}

// NeedsEmail reports whether the sender has yet to be told of the latest change.
func (n *LegalNotice) NeedsEmail() bool {
	return n.Emailed < n.Version && n.Details.Email != "" && !n.External
}

// CheckNotice normalizes a notice's category and address, and adds its faults to f. prefix begins the names of the
// fields, except that of the explanation. The name and the address are optional.
func CheckNotice(f *Fields, n *LegalNotice, prefix, explanation string) {
	d := &n.Details
	if n.Category == "" {
		n.Category = NoticeCategoryUnspecified
	} else if !slices.Contains(PolicyCategories(), n.Category) {
		f.Add(prefix+"category", "Choose one of the listed categories.")
	}
	if !Shows(d.Explanation) {
		f.Say(CodeRequired, explanation, "Explain why you believe that the content is illegal.")
	} else {
		checkOptionalText(f, explanation, d.Explanation, MaxNoticeExplanation, true)
	}

	checkOptionalText(f, prefix+"name", d.Name, MaxNoticeName, false)
	if email, err := NormalizeEmail(d.Email); err == nil {
		d.Email = email
	} else if d.Email != "" {
		f.Add(prefix+"email", "Enter an email address such as name@example.org.")
	}
}

// CheckNoticeURLs adds the faults of a submission's URLs to f.
func CheckNoticeURLs(f *Fields, urls []string) {
	switch {
	case len(urls) == 0:
		f.Say(CodeRequired, "urls", "Enter the link to the content.")
	case len(urls) > MaxNoticeURLs:
		f.Say(CodeTooLong, "urls", "Enter at most %d links. Send another notice for the rest.", MaxNoticeURLs)
	case slices.ContainsFunc(urls, func(u string) bool { return utf8.RuneCountInString(u) > MaxNoticeURL }):
		f.Say(CodeTooLong, "urls", "A link must be at most %d characters.", MaxNoticeURL)
	case slices.ContainsFunc(urls, func(u string) bool { return !printable(u, false) || !webAddress.MatchString(u) }):
		f.Add("urls", "Enter links such as https://example.org/page, one per line.")
	}
}

// webAddress also accepts a path, and an address without its scheme, which some browsers hide.
var webAddress = regexp.MustCompile(`^(?i:https?://[^\s/]|/|[^\s/:.]+\.[^\s/])\S*$`)

// NoticesPath begins the paths of the senders' pages.
const NoticesPath = "/legal-notices/"

// NoticePath returns the path of a sender's page, which is signed with the cluster's secret.
func NoticePath(cluster []byte, reference ID) string {
	return NoticesPath + base64.RawURLEncoding.EncodeToString(signNotice(cluster, "notice", reference))
}

// NoticeConfirmation returns the token that proves that a sender has received an email about their notice.
func NoticeConfirmation(cluster []byte, reference ID) string {
	return base64.RawURLEncoding.EncodeToString(signNotice(cluster, "notice address", reference)[len(reference):])
}

// SignedNotice returns the reference in what follows [NoticesPath], if its signature is valid.
func SignedNotice(cluster []byte, signed string) (reference ID, ok bool) {
	b, err := base64.RawURLEncoding.DecodeString(signed)
	copy(reference[:], b)
	return reference, err == nil && hmac.Equal(b, signNotice(cluster, "notice", reference))
}

func signNotice(cluster []byte, purpose string, reference ID) []byte {
	mac := hmac.New(sha256.New, cluster)
	mac.Write([]byte(purpose + "\x00"))
	mac.Write(reference[:])
	return slices.Concat(reference[:], mac.Sum(nil)[:appealMAC])
}

// NoticeTickets lists the tickets with legal notices about content that a step would publish again.
type NoticeTickets []ID

// A NoticeTarget is the content that a notice is about. A profile has only an Author.
type NoticeTarget struct {
	// Found is false if the URL leads to no published or removed content. Author and Space may still be known.
	Found    bool             `cbor:"1,keyasint,omitempty"`
	Item     ItemKind         `cbor:"2,keyasint,omitempty"`
	Subject  ID               `cbor:"3,keyasint,omitzero"`
	Rev      uint32           `cbor:"4,keyasint,omitempty"`
	Author   ID               `cbor:"5,keyasint,omitzero"`
	Post     ID               `cbor:"6,keyasint,omitzero"`
	Space    string           `cbor:"7,keyasint,omitempty"`
	Outside  *OutsideText     `cbor:"8,keyasint,omitempty"`
	Reported *ReportedVersion `cbor:"9,keyasint,omitempty"`
	Policy   PolicyRef        `cbor:"10,keyasint,omitzero"` // of the notice's category
	Context  *Conversation    `cbor:"740,keyasint,omitempty"`
}

// RegisterNotice stores the IDs of a submission's notices. A retry returns those of the first attempt.
type RegisterNotice struct {
	Meta      `cbor:"1,keyasint"`
	Reference ID   `cbor:"2,keyasint"`
	Notices   []ID `cbor:"3,keyasint"`
}

// FileNotice adds a notice to the open report about its target, or opens one. It does nothing if the notice exists.
type FileNotice struct {
	Meta   `cbor:"1,keyasint"`
	Notice LegalNotice  `cbor:"2,keyasint"`
	Target NoticeTarget `cbor:"3,keyasint"`
}

// A NoticeAction is a change of a notice.
type NoticeAction string

// The actions of [ChangeNotice].
const (
	ConfirmNotice NoticeAction = "confirm"
	ObjectNotice  NoticeAction = "object" // asks for a second review of Target, with Text
	ReplyNotice   NoticeAction = "reply"  // sends Text to the sender
	AnswerNotice  NoticeAction = "answer" // sends Text to the moderators
	AttachNotice  NoticeAction = "attach" // replaces the notice with MovedTo, which must be filed already
	ShareSender   NoticeAction = "share"  // sets [NoticeDetails.Shared]
	EraseNotice   NoticeAction = "erase"
	NoticeEmailed NoticeAction = "emailed" // records that Version needs no further email
)

// ChangeNotice applies an action to a notice. The caller checks permissions.
type ChangeNotice struct {
	Meta      `cbor:"1,keyasint"`
	ID        ID           `cbor:"2,keyasint"`
	Reference ID           `cbor:"3,keyasint,omitzero"` // for the audit log
	Action    NoticeAction `cbor:"4,keyasint"`
	Text      string       `cbor:"5,keyasint,omitempty"`
	Target    NoticeTarget `cbor:"6,keyasint,omitzero"`
	MovedTo   ID           `cbor:"7,keyasint,omitzero"`
	Version   uint32       `cbor:"8,keyasint,omitempty"`
	// SenderHidden is stored with a reply.
	SenderHidden bool `cbor:"560,keyasint,omitempty"`
}

// LegalNoticeService stores notices, and answers each when its ticket closes.
type LegalNoticeService interface {
	RegisterNotice(ctx context.Context, c RegisterNotice) (RegisterNotice, error)
	FileNotice(ctx context.Context, c FileNotice) (TicketChange, error)
	ChangeNotice(ctx context.Context, c ChangeNotice) (Position, error)
	// Submission returns the current notices with a reference in the order of their URLs, or NotFound.
	Submission(ctx context.Context, reference ID) ([]LegalNotice, error)
	// TicketNotices returns a ticket's notices, even if the ticket was erased.
	TicketNotices(ctx context.Context, ticket ID) ([]LegalNotice, error)
	// NoticeTickets returns the tickets with notices about an author, or about any known author if the ID is zero,
	// newest first and without external content. The caller checks access. It needs [Format12].
	NoticeTickets(ctx context.Context, author ID) ([]Ticket, error)
}

// EvNoticeDecided is emitted by tickets, and forwarded to webhooks by moderation.
const EvNoticeDecided EventType = 501

// HookNoticeDecided says that the outcome of a legal notice has changed.
const HookNoticeDecided = "notice.decided"

// NoticeResult is what a webhook learns about a notice. An empty Outcome means that the decision was undone.
type NoticeResult struct {
	Reference ID            `cbor:"1,keyasint" json:"reference"`
	Category  string        `cbor:"2,keyasint" json:"category"`
	Outcome   LegalOutcome  `cbor:"3,keyasint,omitempty" json:"outcome,omitempty"`
	Policy    PolicyRef     `cbor:"4,keyasint,omitzero" json:"policy,omitzero"`
	Detail    OutcomeDetail `cbor:"5,keyasint,omitempty" json:"detail,omitempty"`
}

// LegalNoticeDecided says that a notice's outcome has changed. About is zero if the notice has no content.
type LegalNoticeDecided struct {
	Result NoticeResult `cbor:"1,keyasint"`
	About  Disputed     `cbor:"2,keyasint"`
}

// Header implements [EventData].
func (e LegalNoticeDecided) Header() (EventType, ID, ID, uint32) {
	return EvNoticeDecided, e.About.Subject, e.About.Author, e.About.Rev
}

// Redact implements [Redactable].
func (e *LegalNoticeDecided) Redact(es Erasures) bool { return e.About.Redact(es) }
