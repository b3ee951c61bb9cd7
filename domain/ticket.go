package domain

import (
	"context"
	"time"
)

// TicketKind says how a ticket came to be.
type TicketKind uint8

const (
	TicketHeld    TicketKind = iota + 1 // no rule could decide, or a rule wants a human
	TicketReport                        // a user reported an item
	TicketSupport                       // a user asks for help
	TicketAppeal                        // an author asks to look again at what was rejected
	TicketRule                          // a rule's version was put into quarantine; for operators
)

// TicketKinds are all kinds, in the order in which counts name them.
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

// UnmarshalText reads a kind's name; anything else is Invalid.
func (k *TicketKind) UnmarshalText(text []byte) error {
	for i, n := range ticketKindNames {
		if i > 0 && n == string(text) {
			*k = TicketKind(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown ticket kind %q. Valid kinds are held, report, support, appeal and rule.", text)
}

// TicketState is where a ticket stands.
type TicketState uint8

const (
	TicketOpen   TicketState = iota + 1
	TicketClosed             // decided, or nothing is left to decide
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

// UnmarshalText reads a state's name; anything else is Invalid.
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
	OutcomeReject     = "reject"     // the item is not
	OutcomeAnswered   = "answered"   // nothing was to decide about an item
	OutcomeSuperseded = "superseded" // a newer revision was judged, or the same one by another ticket
	OutcomeWithdrawn  = "withdrawn"  // the item was deleted
)

// Bounds of a ticket.
const (
	MaxTicketText    = 4_000            // characters of its text, and of a note or message
	MaxTicketNotes   = 200              // notes and messages together
	MaxTicketEntries = 500              // of its timeline; beyond, claims and releases are no longer recorded
	TicketLease      = 15 * time.Minute // how long a claim holds unless it is renewed
	TicketUndo       = 10 * time.Minute // for how long whoever decided may take that back
)

// Ticket is a case for a human. It lives in the slot of the author of the item that it is about; a support ticket in
// its opener's, a rule's in the first slot.
type Ticket struct {
	ID        ID          `cbor:"1,keyasint"`
	Kind      TicketKind  `cbor:"2,keyasint"`
	State     TicketState `cbor:"3,keyasint"`
	Item      ItemKind    `cbor:"4,keyasint,omitempty"` // 0 for support
	Subject   ID          `cbor:"5,keyasint,omitzero"`
	Rev       uint32      `cbor:"6,keyasint,omitempty"`
	Author    ID          `cbor:"7,keyasint,omitzero"` // of the item
	Opener    ID          `cbor:"8,keyasint,omitzero"` // who reported or asked; zero: moderation
	Reporters []ID        `cbor:"9,keyasint,omitempty"`
	Text      string      `cbor:"10,keyasint,omitempty"` // what the opener says, or why a rule held the item
	CreatedAt time.Time   `cbor:"11,keyasint"`
	ClosedAt  time.Time   `cbor:"12,keyasint,omitzero"`
	Outcome   string      `cbor:"13,keyasint,omitempty"` // approve, reject, answered, superseded, withdrawn
	Note      string      `cbor:"14,keyasint,omitempty"` // what the decider says to the author
	DecidedBy ID          `cbor:"15,keyasint,omitzero"`
	Moved     uint64      `cbor:"16,keyasint,omitempty"` // number of changes so far; the ticket's ETag
	// Who works on it, and until when nobody else may decide it. A lease that is over may be taken; Claimed tells.
	ClaimedBy    Author    `cbor:"17,keyasint,omitzero"`
	ClaimedUntil time.Time `cbor:"18,keyasint,omitzero"`
	EscalatedAt  time.Time `cbor:"19,keyasint,omitzero"`  // a moderator asked for an operator
	AnsweredAt   time.Time `cbor:"20,keyasint,omitzero"`  // of the last message of a moderator to the opener
	Origin       ID        `cbor:"21,keyasint,omitzero"`  // the ticket whose outcome an appeal is against, if there was one
	Entries      uint32    `cbor:"22,keyasint,omitempty"` // of the timeline
	Notes        uint32    `cbor:"23,keyasint,omitempty"` // notes and messages among them
	Post         ID        `cbor:"24,keyasint,omitzero"`  // the post of a comment
	Rule         string    `cbor:"25,keyasint,omitempty"` // of a rule ticket
	// Outside is the text of another system that the ticket is about.
	Outside *OutsideText `cbor:"26,keyasint,omitempty"`
	Space   string       `cbor:"27,keyasint,omitempty"` // whose moderators it is for
	// Policy is the policy that the reporters or the rule cited, and DecidedPolicy the one that the rejection cites.
	Policy        PolicyRef `cbor:"160,keyasint,omitzero"`
	DecidedPolicy PolicyRef `cbor:"161,keyasint,omitzero"`
	// Ranked is the stored rank, from [Format6] on. Read it with [Ticket.Rank].
	Ranked TicketRank `cbor:"140,keyasint,omitzero"`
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
	// Caller marks a closed ticket that only records the decision of a moderator in the caller's own system. It exists
	// from [Format7] on.
	Caller bool `cbor:"210,keyasint,omitempty"`
	// Notices counts the legal notices that have joined a report, and NoticedAt is when the last one did.
	Notices        uint32    `cbor:"510,keyasint,omitempty"`
	NoticedAt      time.Time `cbor:"511,keyasint,omitzero"`
	NoticeCategory string    `cbor:"514,keyasint,omitempty"` // of the last one
	// Unattached marks the report of a notice that leads to no published content. It has no Subject. It has the Author
	// if that is known, so that they cannot read it.
	Unattached bool `cbor:"512,keyasint,omitempty"`
	// Counted reports that the monthly totals include the ticket.
	Counted bool `cbor:"513,keyasint,omitempty"`
	// Erased marks the tombstone of a ticket whose space was deleted. Nobody can read it.
	Erased bool `cbor:"79,keyasint,omitempty"`
	// [TicketCase.For] sets these two, and they are never stored. MemberView reports that the reader does not handle
	// the ticket, and Withheld that the opener and their text were removed.
	MemberView, Withheld bool `cbor:"-"`
}

// Place returns where the ticket stands in lists.
func (t Ticket) Place() TicketPlace { return TicketPlace{t.CreatedAt, t.ID} }

// Removal reports whether the ticket only records that a moderator removed content without a report.
func (t Ticket) Removal() bool {
	return t.Kind == TicketReport && t.Opener.IsZero() && !t.Automatic && !t.Withheld && t.Notices == 0
}

// Claimed reports whether somebody's lease is alive at the given time.
func (t Ticket) Claimed(at time.Time) bool {
	return !t.ClaimedBy.ID.IsZero() && at.Before(t.ClaimedUntil)
}

// Undoable reports whether a user has decided the ticket, and may still take that back at the given time.
func (t Ticket) Undoable(by Principal, at time.Time) bool {
	return t.State == TicketClosed && t.DecidedBy == by.ID && !t.Caller && at.Before(t.ClosedAt.Add(TicketUndo))
}

// Impartial refuses a moderator's word about an item of their own, or about an appeal against their own decision, by
// which origin was closed. Operators may: on a small site there is nobody else.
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

// OpenTicket asks for a report of an item (Subject and Author set), an appeal of its author, or a support ticket. A second report of an
// item joins the first one's ticket while that is open; a second appeal against the same decision is Conflict. The
// caller checks that the item was rejected.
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
	Origin  ID         `cbor:"10,keyasint,omitzero"` // of an appeal
	Post    ID         `cbor:"11,keyasint,omitzero"` // of a comment
	// Report is what a report's priority depends on.
	Report ReportFacts `cbor:"140,keyasint,omitzero"`
	// Outside is the item, if it is another system's: its author has no account here.
	Outside *OutsideText `cbor:"12,keyasint,omitempty"`
	Space   string       `cbor:"13,keyasint,omitempty"` // of the item, or whose moderators are asked
	// Policy is the policy that a report cites; see [PolicySet.Cite].
	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
	// Sanction is what an appeal is against, in place of an item. From Format6 on.
	Sanction ID `cbor:"150,keyasint,omitzero"`
	// OriginBy is the moderator who decided Origin.
	OriginBy ID `cbor:"25,keyasint,omitzero"`
	// Reported is the version that a report is about. It is stored from [Format8] on.
	Reported *ReportedVersion `cbor:"26,keyasint,omitempty"`
}

// DecideTicket closes a ticket. Approve and reject also decide about the item's revision; answer only closes.
type DecideTicket struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Outcome string    `cbor:"4,keyasint"` // approve, reject, answered
	Note    string    `cbor:"5,keyasint,omitempty"`
	IfMatch uint64    `cbor:"6,keyasint"` // AnyMatch: no check

	Policy PolicyRef `cbor:"160,keyasint,omitzero"` // that a rejection cites
}

// UndoTicket takes the caller's own decision back, for [TicketUndo] after it: the ticket is open again and claimed by them, and moderation
// puts the item back to how it was without the decision. Later, or when the decision has been appealed against, it is Conflict. Whether
// the decision is about the item as it stands is the caller's to check.
type UndoTicket struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// TicketChange answers a change of a ticket.
type TicketChange struct {
	Ticket   Ticket   `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
}

// CheckTicketText reports what is wrong with a ticket's text, as Invalid; empty is allowed if optional.
func CheckTicketText(field, text string) error {
	var f Fields
	checkText(&f, field, text, MaxTicketText, true)
	return f.Err()
}

// CheckReason reports what is wrong with a moderator's reason for changing what somebody else wrote, as Invalid. There may be none.
func CheckReason(text string) error {
	if text == "" {
		return nil
	}
	return CheckTicketText("reason", text)
}

// TicketService owns tickets. A ticket that the caller may not see is NotFound; claiming, deciding, escalating and internal notes are for
// moderators, else Forbidden; changing a closed ticket, or one that somebody else has claimed, is Conflict.
type TicketService interface {
	OpenTicket(ctx context.Context, c OpenTicket) (TicketChange, error)
	DecideTicket(ctx context.Context, c DecideTicket) (TicketChange, error)
	UndoTicket(ctx context.Context, c UndoTicket) (TicketChange, error)
	ClaimTicket(ctx context.Context, c ClaimTicket) (TicketChange, error)
	ReleaseTicket(ctx context.Context, c ReleaseTicket) (TicketChange, error)
	NoteTicket(ctx context.Context, c NoteTicket) (TicketChange, error)
	EscalateTicket(ctx context.Context, c EscalateTicket) (TicketChange, error)
	// Case returns a ticket with its timeline, whole; the caller decides what to show.
	Case(ctx context.Context, id ID) (TicketCase, error)
	// Ticket returns a ticket; the caller decides whether to show it.
	Ticket(ctx context.Context, id ID) (Ticket, error)
}
