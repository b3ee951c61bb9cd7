package domain

import (
	"strings"
	"time"
	"unicode/utf8"
)

// MaxReason bounds why a person is suspended, in characters, and MaxSuspension for how long.
const (
	MaxReason     = 1_000
	MaxSuspension = 10 * 365 * 24 * time.Hour
)

// HandoverLife is how long a link is good by which an operator lets somebody set a new password.
const HandoverLife = 24 * time.Hour

// Suspension keeps a user from writing for a while. They can sign in, read, appeal and ask for help.
type Suspension struct {
	Until  time.Time `cbor:"1,keyasint"`
	Reason string    `cbor:"2,keyasint,omitempty"` // the user reads it
	By     Author    `cbor:"3,keyasint,omitzero"`

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
}

// Active reports whether the suspension keeps its user from writing at the given time.
func (s Suspension) Active(at time.Time) bool { return at.Before(s.Until) }

// NameWish is a name that a user wants and a moderator has to approve. Until then the user has the name before.
type NameWish struct {
	Name   string `cbor:"1,keyasint"`
	Ticket ID     `cbor:"2,keyasint,omitzero"` // by which moderators hear of it
}

// Suspend keeps a user from writing until a time, or with a zero time no longer. Moderators suspend ordinary users;
// only operators suspend moderators, and nobody themselves.
type Suspend struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	User   ID        `cbor:"3,keyasint"`
	Until  time.Time `cbor:"4,keyasint,omitzero"`
	Reason string    `cbor:"5,keyasint,omitempty"`

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
	// Imported marks a change that follows a ban from an export. It causes no webhook event, and needs [Format7].
	Imported bool `cbor:"190,keyasint,omitempty"`
}

// GiveName gives a user a name on a moderator's behalf: the one that they wish, their own if that is refused, or a
// plain one. Nothing is left of the wish.
type GiveName struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	User ID        `cbor:"3,keyasint"`
	Name string    `cbor:"4,keyasint"`
}

// WishName remembers the name that a user wants, and the ticket about it.
type WishName struct {
	Meta `cbor:"1,keyasint"`
	User ID       `cbor:"2,keyasint"`
	Wish NameWish `cbor:"3,keyasint"`
}

// StartHandover remembers the SHA-256 of a token that an operator hands to an account's owner, who sets a new password
// with it within [HandoverLife].
type StartHandover struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	User  ID        `cbor:"3,keyasint"`
	Token []byte    `cbor:"4,keyasint"`
}

// Acts of an [AccountEntry].
const (
	ActSuspended = "suspended" // the text is the reason
	ActRestored  = "restored"
	ActDisabled  = "disabled"
	ActEnabled   = "enabled"
	ActRoles     = "roles" // the text names them
	ActNamed     = "named" // the text is the name before
	ActPicture   = "picture-removed"
	ActBio       = "bio-removed"
	ActHandover  = "password-link"
	ActSignedOut = "signed-out"
)

// AccountEntry is what moderators and operators did to an account.
type AccountEntry struct {
	At    time.Time `cbor:"1,keyasint" json:"at"`
	By    Author    `cbor:"2,keyasint" json:"by"`
	Act   string    `cbor:"3,keyasint" json:"act"`
	Text  string    `cbor:"4,keyasint,omitempty" json:"text,omitempty"`
	Until time.Time `cbor:"5,keyasint,omitzero" json:"until,omitzero"` // of a suspension
}

// MaxAccountEntries is how many entries about an account are kept, the newest.
const MaxAccountEntries = 200

// PeopleFilter selects accounts. Zero fields select all.
type PeopleFilter struct {
	Text      string    // a part of the name, whatever its case
	Emails    bool      // or of the e-mail address
	Role      Roles     // any of these
	Suspended time.Time // suspended at this time
}

// PeoplePage is a page of accounts, the newest first.
type PeoplePage struct {
	People []User
	Next   string
}

// CheckSuspension reports what is wrong with a suspension, as Invalid.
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

// PlainName is the name of an account whose owner has chosen none, or may not have the one that they chose.
func PlainName(id ID) string { return "user-" + id.String()[IDLen-6:] }
