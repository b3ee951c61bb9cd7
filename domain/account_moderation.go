package domain

import (
	"strings"
	"time"
	"unicode/utf8"
)

// MaxReason limits the reason for a suspension, in characters. MaxSuspension limits its duration.
const (
	MaxReason     = 1_000
	MaxSuspension = 10 * 365 * 24 * time.Hour
)

// HandoverLife is the lifetime of a password reset link that an operator creates.
const HandoverLife = 24 * time.Hour

// Suspension temporarily prevents a user from posting. Suspended users can still sign in, read, appeal and open support
// tickets.
type Suspension struct {
	Until  time.Time `cbor:"1,keyasint"`
	Reason string    `cbor:"2,keyasint,omitempty"` // shown to the user
	By     Author    `cbor:"3,keyasint,omitzero"`

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
}

// Active reports whether the suspension is in effect at the given time.
func (s Suspension) Active(at time.Time) bool { return at.Before(s.Until) }

// NameWish is a requested display name that needs a moderator's approval. Until then, the user keeps the current name.
type NameWish struct {
	Name   string `cbor:"1,keyasint"`
	Ticket ID     `cbor:"2,keyasint,omitzero"` // the ticket in which moderators review the name
}

// Suspend suspends a user, or lifts the suspension if Until is zero. Moderators can suspend ordinary users, and only
// operators can suspend moderators. Users cannot suspend themselves.
type Suspend struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	User   ID        `cbor:"3,keyasint"`
	Until  time.Time `cbor:"4,keyasint,omitzero"`
	Reason string    `cbor:"5,keyasint,omitempty"`

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
	// Imported marks a change that follows a ban from an export. It causes no webhook event.
	Imported bool `cbor:"190,keyasint,omitempty"`
}

// GiveName sets a user's display name on a moderator's behalf, and clears any [NameWish]. Name is the requested name to
// approve the request, the current name to refuse it, or a [PlainName].
type GiveName struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	User ID        `cbor:"3,keyasint"`
	Name string    `cbor:"4,keyasint"`
}

// WishName stores a user's requested display name and its review ticket.
type WishName struct {
	Meta `cbor:"1,keyasint"`
	User ID       `cbor:"2,keyasint"`
	Wish NameWish `cbor:"3,keyasint"`
}

// StartHandover stores the SHA-256 hash of a token that an operator gives to an account's owner. The owner can set a
// new password with the token within [HandoverLife].
type StartHandover struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	User  ID        `cbor:"3,keyasint"`
	Token []byte    `cbor:"4,keyasint"`
}

// Values of [AccountEntry.Act].
const (
	ActSuspended = "suspended" // Text is the reason
	ActRestored  = "restored"
	ActDisabled  = "disabled"
	ActEnabled   = "enabled"
	ActRoles     = "roles" // Text lists the new roles
	ActNamed     = "named" // Text is the previous name
	ActPicture   = "picture-removed"
	ActBio       = "bio-removed"
	ActHandover  = "password-link"
	ActSignedOut = "signed-out"
)

// AccountEntry records one action that a moderator or operator took on an account.
type AccountEntry struct {
	At    time.Time `cbor:"1,keyasint" json:"at"`
	By    Author    `cbor:"2,keyasint" json:"by"`
	Act   string    `cbor:"3,keyasint" json:"act"`
	Text  string    `cbor:"4,keyasint,omitempty" json:"text,omitempty"`
	Until time.Time `cbor:"5,keyasint,omitzero" json:"until,omitzero"` // the end of a suspension
}

// MaxAccountEntries is the number of entries that are kept per account. The oldest are dropped first.
const MaxAccountEntries = 200

// PeopleFilter selects accounts. Zero fields match everything.
type PeopleFilter struct {
	Text      string    // a case-insensitive substring of the name
	Emails    bool      // whether Text also matches email addresses
	Role      Roles     // accounts with any of these roles
	Suspended time.Time // accounts that are suspended at this time
	// Deleted selects the deleted accounts that still have posts or comments, instead of the existing accounts.
	Deleted bool

	Order        PeopleOrder
	WithActivity bool // whether to fill in [PeoplePage.Activity]
}

// PeopleOrder is the order of a list of accounts.
type PeopleOrder uint8

// The orders of accounts. In the last two, an account that writes between two requests can move to an earlier page.
const (
	PeopleNewest         PeopleOrder = iota
	PeopleMostActive                 // by the number of posts and comments
	PeopleRecentlyActive             // by the time of the latest post or comment
)

// PersonActivity counts an account's posts and comments that are not deleted. It covers every space and every status,
// so only the server's staff may see it.
type PersonActivity struct {
	Posts    int
	Comments int
	Latest   time.Time // zero if there are none
}

// PeoplePage is a page of accounts.
type PeoplePage struct {
	People   []User
	Next     string
	Activity map[ID]PersonActivity
}

// CheckSuspension returns an Invalid error unless until is after at by at most [MaxSuspension], and the reason has 1 to
// [MaxReason] printable characters.
func CheckSuspension(until, at time.Time, reason string) error {
	var f Fields
	if !until.After(at) || until.After(at.Add(MaxSuspension)) {
		f.Add("until", "The suspension must end in the future, at most ten years from now.")
	}
	if strings.TrimSpace(reason) == "" || utf8.RuneCountInString(reason) > MaxReason || !printable(reason, true) {
		f.Add("reason", "Enter a reason of at most 1,000 characters. It will be shown to the user.")
	}
	return f.Err()
}

// PlainName returns the generated display name of an account whose owner chose no name, or one that is not allowed.
func PlainName(id ID) string { return "user-" + id.String()[IDLen-6:] }
