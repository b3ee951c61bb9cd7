package domain

import "time"

// Thresholds of raid detection. Authors are counted per space.
const (
	NewcomerAge      = 7 * 24 * time.Hour // an older account is established
	EstablishedAfter = 10                 // approved items, which establish a younger account

	RaidWindow        = 30 * time.Minute
	RaidTextAuthors   = 4  // newcomers who post near-duplicates of one text
	RaidShortAuthors  = 8  // newcomers who each post a different wording of one short text
	RaidCrowdAuthors  = 16 // newcomers who only share a quote, a conventional sentence, a passage or an address
	RaidDomainAuthors = 5  // newcomers who link to one domain
	RaidMinLength     = 40 // characters; a shorter text needs more authors

	MaxRaidCopies     = 2_000 // in one ticket; a larger raid continues in another ticket
	MaxTrustedDomains = 200
)

// ByNewcomer reports whether raid detection counts the item's author. It needs the item's Counts.
func (it *Item) ByNewcomer() bool { return it.ByNewAccount() && it.Counts.Approved < EstablishedAfter }

// ByNewAccount reports whether the author is not staff and has an account younger than [NewcomerAge].
func (it *Item) ByNewAccount() bool {
	return it.AuthorAge < NewcomerAge.Milliseconds() && !it.Roles.Moderates()
}

// A RaidCopy identifies one revision that belongs, or may belong, to a raid.
type RaidCopy struct {
	Kind     ItemKind `cbor:"1,keyasint"`
	Subject  ID       `cbor:"2,keyasint"`
	Rev      uint32   `cbor:"3,keyasint"`
	Author   ID       `cbor:"4,keyasint"`
	Post     ID       `cbor:"5,keyasint,omitzero"` // a comment's post
	Decision ID       `cbor:"6,keyasint,omitzero"` // the automatic decision, whose evidence has the text
	// Expired is set in a raid ticket once the copy's spam retention period has ended, from [Format12] on.
	Expired bool `cbor:"1240,keyasint,omitempty"`
}

// Raid summarizes the copies of a raid ticket. It holds no text, so deleting a copy leaves none behind.
type Raid struct {
	Copies  uint32   `cbor:"1,keyasint"`
	Domain  string   `cbor:"2,keyasint,omitempty"` // the domain that the copies link to; empty if their texts matched
	Example RaidCopy `cbor:"3,keyasint"`
	// DomainOnly reports that the copies share a domain, and not a text. It outlasts Domain.
	DomainOnly bool `cbor:"4,keyasint,omitempty"`
}

// ByDomain reports whether the copies only share a domain. Such a raid hides nothing before the review, and rejecting
// it adds no strikes.
func (r *Raid) ByDomain() bool { return r.DomainOnly || r.Domain != "" }

// A RaidMatch says what a revision shares with a raid that has not held it. Zero means nothing.
type RaidMatch uint8

// The values of [RaidMatch].
const (
	RaidMatchText RaidMatch = iota + 1
	RaidMatchDomain
)

// RaidSlot returns the slot of a space's raid tickets.
func RaidSlot(space string) Slot { return SlotOf([]byte("raids"), []byte(space)) }

// The events of raid detection.
type (
	// RaidCandidate is the fingerprint of a newcomer's revision. The moderation service emits it with the decision.
	RaidCandidate struct {
		Copy     RaidCopy `cbor:"1,keyasint"`
		Space    string   `cbor:"2,keyasint,omitempty"`
		Sketch   []byte   `cbor:"3,keyasint,omitempty"` // of the text; empty if the text says too little
		Domains  []string `cbor:"4,keyasint,omitempty"`
		Held     bool     `cbor:"5,keyasint,omitempty"` // it waits for a raid ticket, and has no ticket of its own
		Rejected bool     `cbor:"6,keyasint,omitempty"` // by rules: its author counts, but it needs no review

		// Package internal/raid describes Roles and Wording.
		Roles   []byte `cbor:"7,keyasint,omitempty"`
		Wording uint32 `cbor:"8,keyasint,omitempty"`
		// Recalled is set, in place of a fingerprint, if a recall has held a copy that the rules had rejected.
		Recalled RaidMatch `cbor:"9,keyasint,omitempty"`
		// Images has the PDQ hashes of each image of sufficient quality: the upright one first, then its variants.
		Images [][]PDQ `cbor:"230,keyasint,omitempty"`
	}
	// RaidCopyLeft says that a raid ticket no longer decides about a copy, because the copy was deleted or edited, or
	// a moderator has decided about it separately.
	RaidCopyLeft struct {
		Copy  RaidCopy `cbor:"1,keyasint"`
		Space string   `cbor:"2,keyasint,omitempty"`
	}
	// RaidChanged applies the state of a raid ticket to some of its copies, whose authors are in one shard.
	RaidChanged struct {
		Ticket  ID         `cbor:"1,keyasint"`
		Moved   uint64     `cbor:"2,keyasint"` // the ticket's version
		Space   string     `cbor:"3,keyasint,omitempty"`
		Copies  []RaidCopy `cbor:"4,keyasint"`
		Outcome string     `cbor:"5,keyasint,omitempty"` // empty while the ticket is open
		Note    string     `cbor:"6,keyasint,omitempty"`
		// By is the moderator who decided. It is zero for copies that arrive after an approval: the rules decide those.
		By ID `cbor:"7,keyasint,omitzero"`
		// Policy is the policy that a rejection cites.
		Policy PolicyRef `cbor:"160,keyasint,omitzero"`

		DomainOnly bool `cbor:"8,keyasint,omitempty"` // see [Raid.ByDomain]
		// Unseen reports that the copies arrived after the moderator's decision.
		Unseen bool `cbor:"9,keyasint,omitempty"`
		// RejectedByRules reports that the copies join no ticket. Their decisions only record the match, for a recall.
		RejectedByRules bool `cbor:"10,keyasint,omitempty"`
	}
)

// raidRoute stands in for the author in an event's header, so that the event reaches the space's raid tickets.
func raidRoute(space string) ID { return NewID(RaidSlot(space), time.Time{}, 0) }

// Header implements [EventData].
func (e RaidCandidate) Header() (EventType, ID, ID, uint32) {
	return EvRaidCandidate, e.Copy.Subject, raidRoute(e.Space), e.Copy.Rev
}

// Header implements [EventData].
func (e RaidCopyLeft) Header() (EventType, ID, ID, uint32) {
	return EvRaidCopyLeft, e.Copy.Subject, raidRoute(e.Space), e.Copy.Rev
}

// Header implements [EventData].
func (e RaidChanged) Header() (_ EventType, _, author ID, _ uint32) {
	if len(e.Copies) > 0 {
		author = e.Copies[0].Author
	}
	return EvRaidChanged, e.Ticket, author, 0
}
