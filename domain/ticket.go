package domain

import (
	"context"
	"time"
)

// TicketKind is the reason why a ticket was opened.
type TicketKind uint8

const (
	TicketHeld    TicketKind = iota + 1 // an item is held for review, by a rule's verdict or failure
	TicketReport                        // a user reported an item
	TicketSupport                       // a user asks for help
	TicketAppeal                        // an author appeals a rejection or a sanction
	TicketRule                          // a rule needs an operator's attention, as after a quarantine
)

// TicketKinds lists all kinds, in the order in which their counts are reported.
var TicketKinds = [...]TicketKind{TicketHeld, TicketReport, TicketSupport, TicketAppeal, TicketRule}

var ticketKindNames = [...]string{"", "held", "report", "support", "appeal", "rule"}

func (k TicketKind) String() string {
	if int(k) < len(ticketKindNames) {
		return ticketKindNames[k]
	}
	return ""
}

// MarshalText returns the kind's name.
func (k TicketKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText parses a kind name. It returns an Invalid error for an unknown name.
func (k *TicketKind) UnmarshalText(text []byte) error {
	for i, n := range ticketKindNames {
		if i > 0 && n == string(text) {
			*k = TicketKind(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown ticket kind %q. Valid kinds are held, report, support, appeal and rule.", text)
}

// TicketState indicates whether a ticket is open or closed.
type TicketState uint8

const (
	TicketOpen   TicketState = iota + 1
	TicketClosed             // decided, or no longer in need of a decision
)

var ticketStateNames = [...]string{"", "open", "closed"}

func (s TicketState) String() string {
	if int(s) < len(ticketStateNames) {
		return ticketStateNames[s]
	}
	return ""
}

// MarshalText returns the state's name.
func (s TicketState) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText parses a state name. It returns an Invalid error for an unknown name.
func (s *TicketState) UnmarshalText(text []byte) error {
	for i, n := range ticketStateNames {
		if i > 0 && n == string(text) {
			*s = TicketState(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown ticket state %q. Valid states are open and closed.", text)
}

// Outcomes of a ticket.
const (
	OutcomeApprove    = "approve"    // the item is published
	OutcomeReject     = "reject"     // the item is rejected
	OutcomeAnswered   = "answered"   // closed without a decision about an item
	OutcomeSuperseded = "superseded" // a newer revision was evaluated, or another ticket decided this one
	OutcomeWithdrawn  = "withdrawn"  // the item was deleted
	OutcomeExpired    = "expired"    // see [Ticket.Expired]; from [Format12] on
)

// Limits of a ticket.
const (
	MaxTicketText    = 4_000            // characters in the ticket's text, a note or a message
	MaxTicketNotes   = 200              // notes and messages together
	MaxTicketEntries = 500              // timeline entries, beyond which claims and releases are not recorded
	TicketLease      = 15 * time.Minute // how long a claim lasts unless it is renewed
	TicketUndo       = 10 * time.Minute // how long a moderator can undo their decision
)

// Ticket is a case for human review. It is stored in the slot of its item's author. A support ticket is stored in its
// opener's slot, and a rule ticket in the first slot.
type Ticket struct {
	ID        ID          `cbor:"1,keyasint"`
	Kind      TicketKind  `cbor:"2,keyasint"`
	State     TicketState `cbor:"3,keyasint"`
	Item      ItemKind    `cbor:"4,keyasint,omitempty"` // 0 for support
	Subject   ID          `cbor:"5,keyasint,omitzero"`
	Rev       uint32      `cbor:"6,keyasint,omitempty"`
	Author    ID          `cbor:"7,keyasint,omitzero"` // the item's author
	Opener    ID          `cbor:"8,keyasint,omitzero"` // the user who opened it; zero: the moderation service
	Reporters []ID        `cbor:"9,keyasint,omitempty"`
	Text      string      `cbor:"10,keyasint,omitempty"` // the opener's message, or why a rule held the item
	CreatedAt time.Time   `cbor:"11,keyasint"`
	ClosedAt  time.Time   `cbor:"12,keyasint,omitzero"`
	Outcome   string      `cbor:"13,keyasint,omitempty"` // one of the Outcome constants
	Note      string      `cbor:"14,keyasint,omitempty"` // the moderator's message to the author
	DecidedBy ID          `cbor:"15,keyasint,omitzero"`
	Moved     uint64      `cbor:"16,keyasint,omitempty"` // the change counter, used as the ticket's ETag
	// ClaimedBy is the moderator who has claimed the ticket. No one else can decide it before ClaimedUntil. After that,
	// another moderator can claim it; see [Ticket.Claimed].
	ClaimedBy    Author    `cbor:"17,keyasint,omitzero"`
	ClaimedUntil time.Time `cbor:"18,keyasint,omitzero"`
	EscalatedAt  time.Time `cbor:"19,keyasint,omitzero"`  // when a moderator escalated it to the operators
	AnsweredAt   time.Time `cbor:"20,keyasint,omitzero"`  // when a moderator last wrote to the opener
	Origin       ID        `cbor:"21,keyasint,omitzero"`  // the ticket whose outcome is appealed, if any
	Entries      uint32    `cbor:"22,keyasint,omitempty"` // the number of timeline entries
	Notes        uint32    `cbor:"23,keyasint,omitempty"` // the number of notes and messages in the timeline
	Post         ID        `cbor:"24,keyasint,omitzero"`  // the post of a comment
	Rule         string    `cbor:"25,keyasint,omitempty"` // the rule's name, for a rule ticket
	// Outside is the external content that the ticket is about, if any.
	Outside *OutsideText `cbor:"26,keyasint,omitempty"`
	Space   string       `cbor:"27,keyasint,omitempty"` // the space whose moderators handle the ticket
	// Policy is the policy that the reporters or the rule cited, and DecidedPolicy the one that the rejection cites.
	Policy        PolicyRef `cbor:"160,keyasint,omitzero"`
	DecidedPolicy PolicyRef `cbor:"161,keyasint,omitzero"`
	// Result is set while a report is closed. CorrectedAt is when it last changed after the closing.
	Result      ReportResult `cbor:"540,keyasint,omitzero"`
	CorrectedAt time.Time    `cbor:"541,keyasint,omitzero"`
	// RemovedPart marks a closed ticket that only records a [ProfileRemoval]. RemovalSource is its [Statement.Source].
	RemovedPart   OutcomeDetail `cbor:"542,keyasint,omitempty"`
	RemovalSource string        `cbor:"543,keyasint,omitempty"`
	// Ranked is the stored rank. Read it with [Ticket.Rank].
	Ranked TicketRank `cbor:"140,keyasint,omitzero"`
	// StoredCause is set for held content. Read it with [Ticket.HoldCause].
	StoredCause HoldCause `cbor:"860,keyasint,omitempty"`
	// Tally counts the credible ones among Reporters.
	Tally ReportTally `cbor:"141,keyasint,omitzero"`
	// Automatic marks a report or rule ticket that moderation opened: for content that a rule published and queued for
	// review, or for a surge in a rule's rejections.
	Automatic bool `cbor:"33,keyasint,omitempty"`
	// Raid is set on a held ticket that decides about all copies of a raid. Such a ticket has no Subject or Author.
	Raid *Raid `cbor:"39,keyasint,omitempty"`
	// Sanction is set on an appeal against a sanction, which has no Subject. Approving it lifts the sanction.
	Sanction ID `cbor:"150,keyasint,omitzero"`
	// OriginBy is the moderator whose decision is appealed, if it was a sanction, or a raid ticket that may be stored
	// in another shard.
	OriginBy ID `cbor:"40,keyasint,omitzero"`
	// Caller marks a closed ticket that only records the decision of a moderator in the caller's own system.
	Caller bool `cbor:"210,keyasint,omitempty"`
	// Notices counts the legal notices that have joined a report, and NoticedAt is when the last one did.
	Notices        uint32    `cbor:"510,keyasint,omitempty"`
	NoticedAt      time.Time `cbor:"511,keyasint,omitzero"`
	NoticeCategory string    `cbor:"514,keyasint,omitempty"` // the category of the last notice
	// Unattached marks the report of a notice whose target was not found. It has no Subject. It has the Author
	// if that is known, so that they cannot read it.
	Unattached bool `cbor:"512,keyasint,omitempty"`
	// Late marks the reports about content that was already removed. Their ticket is closed from the start.
	// Reconsiders is the removal that a moderator has opened a report to overturn. Both exist from [Format12] on.
	Late        bool `cbor:"1230,keyasint,omitempty"`
	Reconsiders ID   `cbor:"1231,keyasint,omitzero"`
	// Counted reports that the monthly totals include the ticket.
	Counted bool `cbor:"513,keyasint,omitempty"`
	// Erased marks the tombstone of a ticket whose space was deleted. Nobody can read it.
	Erased bool `cbor:"79,keyasint,omitempty"`
	// [TicketCase.For] sets these two, and they are never stored. MemberView reports that the reader does not handle
	// the ticket, and Withheld that the opener and their text were removed.
	MemberView, Withheld bool `cbor:"-"`
}

// Place returns the ticket's position in lists that are sorted by creation time.
func (t Ticket) Place() TicketPlace { return TicketPlace{t.CreatedAt, t.ID} }

// Removal reports whether the ticket only records that a moderator removed content without a report.
func (t Ticket) Removal() bool {
	return t.Kind == TicketReport && t.Opener.IsZero() && !t.Automatic && !t.Withheld && t.Notices == 0
}

// Claimed reports whether the ticket has an unexpired claim at the given time.
func (t Ticket) Claimed(at time.Time) bool {
	return !t.ClaimedBy.ID.IsZero() && at.Before(t.ClaimedUntil)
}

// Undoable reports whether by decided the ticket, and can still undo the decision at the given time.
func (t Ticket) Undoable(by Principal, at time.Time) bool {
	return t.State == TicketClosed && t.DecidedBy == by.ID && !t.Caller && at.Before(t.ClosedAt.Add(TicketUndo))
}

// Impartial returns a [CodeOwnCase] error if a moderator would review their own content, or an appeal against their own
// decision. origin is the ticket whose outcome is appealed. Operators are exempt, because a small site may have no
// other staff, but they cannot decide an appeal against a sanction on themselves.
func (t Ticket) Impartial(by Principal, origin Ticket) error {
	switch {
	case !t.Sanction.IsZero() && t.Author == by.ID: // not even an operator may lift their own sanction
		return CodeOwnCase.Errorf("You cannot decide your own appeal. Someone else must review it.")
	case by.Roles.Has(RoleOperator):
	case t.Author == by.ID:
		return CodeOwnCase.Errorf("You cannot review your own content. Another moderator must review it.")
	case !t.Origin.IsZero() && origin.DecidedBy == by.ID, !t.OriginBy.IsZero() && t.OriginBy == by.ID:
		return CodeOwnCase.Errorf("This appeal is against your own decision. Another moderator must review it.")
	}
	return nil
}

// OpenTicket opens a report, an appeal or a support ticket. A report needs Subject and Author, and joins the item's
// open report ticket if there is one. A report about removed content gets a closed ticket; see [Ticket.Late]. A second
// appeal against the same decision fails with Conflict. For an appeal, the caller must check that the item was rejected.
type OpenTicket struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal  `cbor:"2,keyasint"`
	ID      ID         `cbor:"3,keyasint"`
	Kind    TicketKind `cbor:"4,keyasint"`
	Item    ItemKind   `cbor:"5,keyasint,omitempty"`
	Subject ID         `cbor:"6,keyasint,omitzero"`
	Rev     uint32     `cbor:"7,keyasint,omitempty"`
	Author  ID         `cbor:"8,keyasint,omitzero"`
	Text    string     `cbor:"9,keyasint"`
	Origin  ID         `cbor:"10,keyasint,omitzero"` // the ticket whose outcome is appealed
	Post    ID         `cbor:"11,keyasint,omitzero"` // a comment's post
	// Report is what a report's priority depends on.
	Report ReportFacts `cbor:"140,keyasint,omitzero"`
	// Outside is set for external content, whose author has no account on this server.
	Outside *OutsideText `cbor:"12,keyasint,omitempty"`
	Space   string       `cbor:"13,keyasint,omitempty"` // the item's space, or the space that a support request is for
	// Policy is the policy that a report cites; see [PolicySet.Cite].
	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
	// Sanction is what an appeal is against, in place of an item.
	Sanction ID `cbor:"150,keyasint,omitzero"`
	// OriginBy is the moderator who decided Origin.
	OriginBy ID `cbor:"25,keyasint,omitzero"`
	// Reported is the version that a report is about.
	Reported *ReportedVersion `cbor:"26,keyasint,omitempty"`
	// Context is the conversation around reported external content.
	Context *Conversation `cbor:"740,keyasint,omitempty"`
	// Removal is the [StandingRemoval] of reported content, without its reason. The service sets it.
	Removal *Decision `cbor:"1230,keyasint,omitempty"`
	// Reconsider marks a moderator's request to overturn Removal, if there is one. That needs [Format12].
	Reconsider bool `cbor:"1231,keyasint,omitempty"`
}

// DecideTicket closes a ticket. [OutcomeApprove] and [OutcomeReject] also decide the item's revision, whereas
// [OutcomeAnswered] only closes the ticket. A report is closed as answered unless [Ticket.Applies] to the outcome.
type DecideTicket struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Outcome string    `cbor:"4,keyasint"` // approve, reject, answered
	Note    string    `cbor:"5,keyasint,omitempty"`
	IfMatch uint64    `cbor:"6,keyasint"` // AnyMatch: no check

	Policy PolicyRef `cbor:"160,keyasint,omitzero"` // the policy that a rejection cites
	// OnlyOperator says that By is the server's only active operator. They can decide the appeal against a sanction on
	// themselves, which nobody else could lift.
	OnlyOperator bool `cbor:"560,keyasint,omitempty"`
	// Removal is as in [OpenTicket].
	Removal *Decision `cbor:"1230,keyasint,omitempty"`
}

// UndoTicket undoes By's own decision. It reopens the ticket with a claim for By, and the moderation service restores
// the item's previous status. The command fails with Conflict after [TicketUndo], or if the decision has been appealed.
// The caller must check that the decision still applies to the item.
type UndoTicket struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// TicketChange is the result of a command that changes a ticket.
type TicketChange struct {
	Ticket   Ticket   `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
}

// CheckTicketText returns an Invalid error for field if the text is blank, exceeds [MaxTicketText] characters or has
// invalid characters.
func CheckTicketText(field, text string) error {
	var f Fields
	checkText(&f, field, text, MaxTicketText, true)
	return f.Err()
}

// CheckReason validates a moderator's reason for changing another user's content. It is like [CheckTicketText], but
// allows an empty reason.
func CheckReason(text string) error {
	if text == "" {
		return nil
	}
	return CheckTicketText("reason", text)
}

// TicketService owns tickets. Its commands return NotFound if the caller may not see the ticket, and Conflict if the
// ticket is closed or another moderator has claimed it. An expired ticket can still be decided. Only moderators can
// claim, decide, escalate and add internal notes; other users get Forbidden.
type TicketService interface {
	OpenTicket(ctx context.Context, c OpenTicket) (TicketChange, error)
	DecideTicket(ctx context.Context, c DecideTicket) (TicketChange, error)
	UndoTicket(ctx context.Context, c UndoTicket) (TicketChange, error)
	ClaimTicket(ctx context.Context, c ClaimTicket) (TicketChange, error)
	ReleaseTicket(ctx context.Context, c ReleaseTicket) (TicketChange, error)
	NoteTicket(ctx context.Context, c NoteTicket) (TicketChange, error)
	EscalateTicket(ctx context.Context, c EscalateTicket) (TicketChange, error)
	// Case returns an unredacted ticket with its timeline. The caller must check access.
	Case(ctx context.Context, id ID) (TicketCase, error)
	// Ticket returns a ticket. The caller must check access.
	Ticket(ctx context.Context, id ID) (Ticket, error)

	// RestoreSignUp does not notify the applicant. The caller checks permissions.
	RestoreSignUp(ctx context.Context, c RestoreSignUp) error

	// SeparateCopy takes one copy out of an open raid ticket. The copy stays held, and gets a ticket of its own.
	SeparateCopy(ctx context.Context, m Meta, by Principal, ticket, subject ID) (
		TicketChange, error)
}
