package domain

import (
	"slices"
	"strings"
	"time"
)

// Webhook event types. They are part of the API, and must never change.
const (
	HookItemDecided      = "item.decided"      // an item was approved or rejected, or a decision was undone
	HookItemHeld         = "item.held"         // an item is held for review
	HookItemAppealed     = "item.appealed"     // an item's author appealed
	HookItemReported     = "item.reported"     // a user reported an item
	HookItemEdited       = "item.edited"       // a moderator edited an item
	HookItemDeleted      = "item.deleted"      // a post, comment or external item was deleted
	HookAccountSuspended = "account.suspended" // a moderator suspended a user
	HookAccountRestored  = "account.restored"  // a moderator lifted a suspension early
	HookRuleChanged      = "rule.changed"      // a rule's version was activated, deactivated or reconfigured
	HookRuleQuarantined  = "rule.quarantined"  // a version was quarantined after repeated failures
	HookTest             = "webhook.test"      // an operator sent a test event
)

// Types of events about what moderators do with threads.
const (
	HookThreadLocked   = "thread.locked"
	HookThreadUnlocked = "thread.unlocked"
	HookThreadPinned   = "thread.pinned"
	HookThreadUnpinned = "thread.unpinned"
)

// HookThreadMoved says that a moderator moved a thread to another space.
const HookThreadMoved = "thread.moved"

// HookAuthorErased says that an external author was erased.
const HookAuthorErased = "author.erased"

// Types of events that a webhook receives only if it lists them.
const (
	HookTicketOpened  = "ticket.opened"  // a ticket was opened, or its opener reopened it
	HookTicketUrgent  = "ticket.urgent"  // a ticket was opened as urgent, became urgent, or was escalated
	HookServerProblem = "server.problem" // a health check failed
)

// IsOptInEvent reports whether an empty list of event types excludes a type.
func IsOptInEvent(event string) bool {
	return event == HookTicketOpened || event == HookTicketUrgent || event == HookServerProblem
}

// WebhookEvents are the types of the first release with webhooks. [WebhookEventTypes] returns all types.
var WebhookEvents = [...]string{HookItemDecided, HookItemHeld, HookItemAppealed, HookItemReported, HookItemEdited,
	HookAccountSuspended, HookAccountRestored, HookRuleChanged, HookRuleQuarantined}

// WebhookEventTypes returns the types that a webhook can subscribe to. Test events need no subscription.
func WebhookEventTypes() []string {
	return append(WebhookEvents[:], HookItemDeleted, HookThreadLocked, HookThreadUnlocked, HookThreadPinned,
		HookThreadUnpinned, HookAuthorErased, HookSanctionCreated, HookSanctionLifted, HookThreadMoved,
		HookNoticeDecided, HookTicketOpened, HookTicketUrgent, HookServerProblem)
}

// IsOriginalEvent reports whether the first release with webhooks could send an event type. A webhook from that release
// gets no other type unless it names it.
func IsOriginalEvent(event string) bool {
	return event == HookTest || slices.Contains(WebhookEvents[:], event)
}

// IsSpaceEvent reports whether a space's webhook can subscribe to an event type.
func IsSpaceEvent(event string) bool {
	return event == HookAuthorErased || strings.HasPrefix(event, "item.") || strings.HasPrefix(event, "thread.") ||
		strings.HasPrefix(event, "sanction.") || strings.HasPrefix(event, "ticket.") || event == HookNoticeDecided
}

// WebhookEvent is an event for webhook receivers. It contains no user content and no email addresses.
type WebhookEvent struct {
	ID       ID        `cbor:"1,keyasint"` // the same in every delivery
	Type     string    `cbor:"2,keyasint"`
	At       time.Time `cbor:"3,keyasint"`
	Kind     ItemKind  `cbor:"4,keyasint,omitempty"` // the item's kind, or 0 if there is no item
	Subject  ID        `cbor:"5,keyasint,omitzero"`  // the item
	Rev      uint32    `cbor:"6,keyasint,omitempty"`
	Post     ID        `cbor:"7,keyasint,omitzero"` // a comment's post
	Author   ID        `cbor:"8,keyasint,omitzero"` // the item's author, or the affected account
	Action   Action    `cbor:"9,keyasint,omitempty"`
	Reason   string    `cbor:"10,keyasint,omitempty"`
	Labels   []Scored  `cbor:"11,keyasint,omitempty"`
	Decision ID        `cbor:"12,keyasint,omitzero"`
	Human    bool      `cbor:"13,keyasint,omitempty"` // a moderator decided, not the rules
	Undone   bool      `cbor:"14,keyasint,omitempty"` // a decision was undone, and this is the restored outcome
	Until    time.Time `cbor:"15,keyasint,omitzero"`  // the end of a suspension or quarantine
	Rule     string    `cbor:"16,keyasint,omitempty"`
	Version  string    `cbor:"17,keyasint,omitempty"`
	State    string    `cbor:"18,keyasint,omitempty"` // the plugin version's state
	Spooled  time.Time `cbor:"19,keyasint,omitzero"`  // when the event was queued; never decreases
	// Caller reports that the caller's own system made the decision.
	Caller bool `cbor:"210,keyasint,omitempty"`
	// Statement is the statement of reasons for a restriction.
	Statement *Statement `cbor:"160,keyasint,omitempty"`
	// Sanction is the one that the event is about.
	Sanction     ID           `cbor:"150,keyasint,omitzero"`
	SanctionKind SanctionKind `cbor:"151,keyasint,omitempty"`
	ServerWide   bool         `cbor:"152,keyasint,omitempty"`
	// Outside holds the external IDs of the item and its author. Its text fields are empty.
	Outside *OutsideText `cbor:"20,keyasint,omitempty"`
	Space   string       `cbor:"21,keyasint,omitempty"` // the item's space
	Move    ThreadMove   `cbor:"248,keyasint,omitzero"`
	Notice  NoticeResult `cbor:"510,keyasint,omitzero"`
	// Ticket and Problem are set for the types of [IsOptInEvent].
	Ticket  *TicketAlert   `cbor:"22,keyasint,omitempty"`
	Problem *ServerProblem `cbor:"23,keyasint,omitempty"`
	// Messages is as in [Moderated].
	Messages []string `cbor:"710,keyasint,omitempty"`
}

// ThreadMove names the spaces of a move by their slugs, with "-" for the default space. A space's webhook gets only its
// own, because the other space may be private.
type ThreadMove struct {
	From string `cbor:"1,keyasint,omitempty" json:"from,omitempty"`
	To   string `cbor:"2,keyasint,omitempty" json:"to,omitempty"`
}

// Scored is a label with a rule's confidence, from 0 to [FullScore].
type Scored struct {
	Name  string `cbor:"1,keyasint" json:"name"`
	Score uint16 `cbor:"2,keyasint" json:"score"`
}

// Topic returns the event's ordering key. Events with the same topic are delivered in order.
func (e *WebhookEvent) Topic() string {
	switch {
	case e.Ticket != nil:
		return e.Ticket.Ticket.String()
	case e.Problem != nil:
		return "check " + e.Problem.Check
	case e.Rule != "":
		return "rule " + e.Rule
	case !e.Subject.IsZero():
		return e.Subject.String()
	case !e.Author.IsZero():
		return e.Author.String()
	}
	return e.ID.String()
}

// ItemPath returns the URL path of a post or comment. post is needed only for a comment.
func ItemPath(kind ItemKind, item, post ID) string {
	if kind != KindComment {
		return "/posts/" + item.String()
	}
	return "/posts/" + post.String() + "?comment=" + item.String() + "#c-" + item.String()
}

// Disputed records that an item was reported, or that its author appealed. The moderation service emits it after the
// disputed decision.
type Disputed struct {
	Kind    TicketKind `cbor:"1,keyasint"` // a report or an appeal
	Ticket  ID         `cbor:"2,keyasint"`
	Item    ItemKind   `cbor:"3,keyasint"`
	Subject ID         `cbor:"4,keyasint"`
	Rev     uint32     `cbor:"5,keyasint"`
	Author  ID         `cbor:"6,keyasint"`
	Post    ID         `cbor:"7,keyasint,omitzero"`
	// Text is set for external content.
	Text  *OutsideText `cbor:"8,keyasint,omitempty"`
	Space string       `cbor:"9,keyasint,omitempty"`
}

func (e Disputed) Header() (EventType, ID, ID, uint32) { return EvDisputed, e.Subject, e.Author, e.Rev }
