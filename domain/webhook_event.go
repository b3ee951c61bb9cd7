package domain

import (
	"strings"
	"time"
)

// Types of events that webhooks carry. They are part of the API: never change one.
const (
	HookItemDecided      = "item.decided"      // rules or a moderator published or rejected a text, or took that back
	HookItemHeld         = "item.held"         // a text waits for a moderator
	HookItemAppealed     = "item.appealed"     // its author asks to look again
	HookItemReported     = "item.reported"     // somebody reported it
	HookItemEdited       = "item.edited"       // a moderator changed the text
	HookItemDeleted      = "item.deleted"      // a post, comment or external item was deleted; from Format6 on
	HookAccountSuspended = "account.suspended" // a moderator keeps somebody from writing
	HookAccountRestored  = "account.restored"  // and lets them write again, before that ended by itself
	HookRuleChanged      = "rule.changed"      // a version of a rule began or ceased to judge, or is configured anew
	HookRuleQuarantined  = "rule.quarantined"  // a version failed too often and may not judge
	HookTest             = "webhook.test"      // an operator tries the webhook
)

// Types of events about what moderators do with threads, from Format6 on.
const (
	HookThreadLocked   = "thread.locked"
	HookThreadUnlocked = "thread.unlocked"
	HookThreadPinned   = "thread.pinned"
	HookThreadUnpinned = "thread.unpinned"
)

// HookThreadMoved says that a moderator moved a thread to another space, from Format8 on.
const HookThreadMoved = "thread.moved"

// HookAuthorErased says that an external author was erased, from Format6 on.
const HookAuthorErased = "author.erased"

// WebhookEvents are the types of the first release with webhooks. [WebhookEventTypes] returns all types.
var WebhookEvents = [...]string{HookItemDecided, HookItemHeld, HookItemAppealed, HookItemReported, HookItemEdited,
	HookAccountSuspended, HookAccountRestored, HookRuleChanged, HookRuleQuarantined}

// WebhookEventTypes returns the types that a webhook can subscribe to. Test events need no subscription.
func WebhookEventTypes() []string {
	return append(WebhookEvents[:], HookItemDeleted, HookThreadLocked, HookThreadUnlocked, HookThreadPinned,
		HookThreadUnpinned, HookAuthorErased, HookSanctionCreated, HookSanctionLifted, HookThreadMoved,
		HookNoticeDecided)
}

// WebhookEventFormat returns the cluster format that introduced an event type.
func WebhookEventFormat(event string) int {
	if event == HookThreadMoved || event == HookNoticeDecided {
		return Format8
	}
	if event == HookItemDeleted || event == HookAuthorErased || strings.HasPrefix(event, "thread.") ||
		strings.HasPrefix(event, "sanction.") {
		return Format6
	}
	return WebhookFormat
}

// IsSpaceEvent reports whether a space's webhook can subscribe to an event type.
func IsSpaceEvent(event string) bool {
	return event == HookAuthorErased || strings.HasPrefix(event, "item.") || strings.HasPrefix(event, "thread.") ||
		strings.HasPrefix(event, "sanction.") || event == HookNoticeDecided
}

// WebhookEvent is something that receivers are told. It has no texts of users, and nobody's address.
type WebhookEvent struct {
	ID       ID        `cbor:"1,keyasint"` // the same however often it is sent
	Type     string    `cbor:"2,keyasint"`
	At       time.Time `cbor:"3,keyasint"`
	Kind     ItemKind  `cbor:"4,keyasint,omitempty"` // of the item; 0: it is about none
	Subject  ID        `cbor:"5,keyasint,omitzero"`  // the item
	Rev      uint32    `cbor:"6,keyasint,omitempty"`
	Post     ID        `cbor:"7,keyasint,omitzero"` // of a comment
	Author   ID        `cbor:"8,keyasint,omitzero"` // of the item, or the account that it is about
	Action   Action    `cbor:"9,keyasint,omitempty"`
	Reason   string    `cbor:"10,keyasint,omitempty"`
	Labels   []Scored  `cbor:"11,keyasint,omitempty"`
	Decision ID        `cbor:"12,keyasint,omitzero"`
	Human    bool      `cbor:"13,keyasint,omitempty"` // a person decided, not rules
	Undone   bool      `cbor:"14,keyasint,omitempty"` // a person took their decision back; this is what counts again
	Until    time.Time `cbor:"15,keyasint,omitzero"`  // of a suspension or a quarantine
	Rule     string    `cbor:"16,keyasint,omitempty"`
	Version  string    `cbor:"17,keyasint,omitempty"`
	State    string    `cbor:"18,keyasint,omitempty"` // of the version
	Spooled  time.Time `cbor:"19,keyasint,omitzero"`  // when it was put behind the others; it never goes back
	// Caller reports that the caller's own system made the decision, from Format7 on.
	Caller bool `cbor:"210,keyasint,omitempty"`
	// Statement is the statement of reasons for a restriction, from Format6 on.
	Statement *Statement `cbor:"160,keyasint,omitempty"`
	// Sanction is the one that the event is about.
	Sanction     ID           `cbor:"150,keyasint,omitzero"`
	SanctionKind SanctionKind `cbor:"151,keyasint,omitempty"`
	ServerWide   bool         `cbor:"152,keyasint,omitempty"`
	// Outside says what another system calls the item and its author. Its texts are empty.
	Outside *OutsideText `cbor:"20,keyasint,omitempty"`
	Space   string       `cbor:"21,keyasint,omitempty"` // of the item
	Move    ThreadMove   `cbor:"248,keyasint,omitzero"`
	Notice  NoticeResult `cbor:"510,keyasint,omitzero"`
}

// ThreadMove names the spaces of a move by their slugs, with "-" for the default space. A space's webhook gets only its
// own, because the other space may be private.
type ThreadMove struct {
	From string `cbor:"1,keyasint,omitempty" json:"from,omitempty"`
	To   string `cbor:"2,keyasint,omitempty" json:"to,omitempty"`
}

// Scored is a label with how sure a rule was of it, 0 to [FullScore].
type Scored struct {
	Name  string `cbor:"1,keyasint" json:"name"`
	Score uint16 `cbor:"2,keyasint" json:"score"`
}

// Topic is what an event is about. Events of one topic arrive in order.
func (e *WebhookEvent) Topic() string {
	switch {
	case e.Rule != "":
		return "rule " + e.Rule
	case !e.Subject.IsZero():
		return e.Subject.String()
	case !e.Author.IsZero():
		return e.Author.String()
	}
	return e.ID.String()
}

// ItemPath is where people find a post or a comment on the site; post is the comment's.
func ItemPath(kind ItemKind, item, post ID) string {
	if kind != KindComment {
		return "/posts/" + item.String()
	}
	return "/posts/" + post.String() + "?comment=" + item.String() + "#c-" + item.String()
}

// Disputed says that somebody reported an item, or that its author has appealed. Moderation tells of it behind the
// decision that it is about.
type Disputed struct {
	Kind    TicketKind `cbor:"1,keyasint"` // a report or an appeal
	Ticket  ID         `cbor:"2,keyasint"`
	Item    ItemKind   `cbor:"3,keyasint"`
	Subject ID         `cbor:"4,keyasint"`
	Rev     uint32     `cbor:"5,keyasint"`
	Author  ID         `cbor:"6,keyasint"`
	Post    ID         `cbor:"7,keyasint,omitzero"`
	// Text is the item, if it is another system's.
	Text  *OutsideText `cbor:"8,keyasint,omitempty"`
	Space string       `cbor:"9,keyasint,omitempty"`
}

func (e Disputed) Header() (EventType, ID, ID, uint32) { return EvDisputed, e.Subject, e.Author, e.Rev }
