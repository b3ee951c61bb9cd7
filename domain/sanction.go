package domain

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// SanctionKind says what a sanction restricts. The kinds are ordered from mildest to strictest.
type SanctionKind uint8

const (
	SanctionWarn        SanctionKind = iota + 1 // restricts nothing
	SanctionPremoderate                         // content that the rules allow is held for review
	SanctionMute                                // the author cannot post or edit
	SanctionBan                                 // the author cannot post, edit or like
)

var sanctionKindNames = [...]string{"", "warn", "premoderate", "mute", "ban"}

func (k SanctionKind) String() string {
	if int(k) < len(sanctionKindNames) {
		return sanctionKindNames[k]
	}
	return ""
}

// MarshalText returns the kind's name.
func (k SanctionKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText reads a kind's name. Anything else is Invalid.
func (k *SanctionKind) UnmarshalText(text []byte) error {
	i := slices.Index(sanctionKindNames[:], strings.Replace(string(text), "pre-moderate", "premoderate", 1))
	if i <= 0 {
		return errSanctionKind()
	}
	*k = SanctionKind(i)
	return nil
}

func errSanctionKind() error {
	return InvalidField("kind", "The kind must be warn, premoderate, mute or ban.")
}

const (
	// MaxActiveSanctions is how many sanctions one author can have at a time in one space, or server-wide.
	MaxActiveSanctions = 20
	// DefaultWarningDuration is how long a warning without an end time stays active.
	DefaultWarningDuration = 30 * 24 * time.Hour
)

// A Sanction restricts an account or an external author. It is stored in the moderation shard of its author, whose slot
// its ID shares. Sanctions do not replace each other: the strictest active one applies.
type Sanction struct {
	ID     ID           `cbor:"1,keyasint"`
	Kind   SanctionKind `cbor:"2,keyasint,omitempty"`
	Author ID           `cbor:"3,keyasint,omitzero"` // an account, or [OutsideText.Author]
	// External marks a sanction of an external author. ExternalID is the caller's own ID for them, until it is erased.
	External   bool   `cbor:"4,keyasint,omitempty"`
	ExternalID string `cbor:"5,keyasint,omitempty"`
	// The sanction applies in Space, or in all spaces if ServerWide is set. Only accounts have server-wide sanctions.
	Space      string `cbor:"6,keyasint,omitempty"`
	ServerWide bool   `cbor:"7,keyasint,omitempty"`

	Reason    string    `cbor:"8,keyasint,omitempty"` // shown to the author
	Policy    PolicyRef `cbor:"23,keyasint,omitzero"` // the policy that the reason cites
	CreatedAt time.Time `cbor:"9,keyasint,omitzero"`
	Until     time.Time `cbor:"10,keyasint,omitzero"` // zero: until it is lifted
	By        ID        `cbor:"11,keyasint,omitzero"` // the moderator or API key; zero if Automatic
	Automatic bool      `cbor:"12,keyasint,omitempty"`
	Ticket    ID        `cbor:"13,keyasint,omitzero"` // from which it was applied

	Basis DecisionBasis `cbor:"160,keyasint,omitzero"` // for the statement of reasons

	LiftedAt time.Time `cbor:"14,keyasint,omitzero"`
	LiftedBy ID        `cbor:"15,keyasint,omitzero"`
	// Appeal is the ticket of the author's appeal. LiftedOnAppeal says that approving it lifted the sanction.
	Appeal         ID   `cbor:"16,keyasint,omitzero"`
	LiftedOnAppeal bool `cbor:"17,keyasint,omitempty"`

	Removal ContentRemoval `cbor:"18,keyasint,omitzero"`
	// FromSuspension marks a server-wide ban that was created from a [Suspension] of the account.
	FromSuspension bool `cbor:"19,keyasint,omitempty"`
	// SuspensionStale says that the account's Suspension may not yet reflect this server-wide ban.
	SuspensionStale bool `cbor:"20,keyasint,omitempty"`
	// Erased marks a tombstone, which has only ID and Version.
	Erased  bool   `cbor:"21,keyasint,omitempty"`
	Version uint64 `cbor:"22,keyasint"` // the number of changes so far

	// ExportedAt marks a sanction from an export. It is the time of the export that last changed it.
	ExportedAt time.Time `cbor:"190,keyasint,omitzero"`
	// LiftedElsewhere says that LiftedAt comes from the export.
	LiftedElsewhere bool `cbor:"191,keyasint,omitempty"`
}

// FollowsExport reports whether the sanction comes from an export, and was neither lifted nor appealed here.
func (s *Sanction) FollowsExport() bool {
	return !s.ExportedAt.IsZero() && s.Appeal.IsZero() && (s.LiftedAt.IsZero() || s.LiftedElsewhere)
}

// SanctionPath is the page of a sanction, for moderators and for the sanctioned account.
func SanctionPath(id ID) string { return "/sanctions/" + id.String() }

// Active reports whether the sanction is in force at a time.
func (s *Sanction) Active(at time.Time) bool {
	return !s.Erased && s.LiftedAt.IsZero() && (s.Until.IsZero() || at.Before(s.Until))
}

// Covers reports whether the sanction applies in a space.
func (s *Sanction) Covers(space string) bool { return s.ServerWide || s.Space == space }

// Suspends reports whether the sanction is a server-wide ban, which the account also has as its [Suspension].
func (s *Sanction) Suspends() bool { return s.ServerWide && s.Kind == SanctionBan }

// SuspensionEnd returns the end of the [Suspension] that goes with a server-wide ban. A suspension always has an end,
// so a permanent ban gets almost the longest one. The rest allows for clocks that differ.
func (s *Sanction) SuspensionEnd() time.Time {
	if s.Until.IsZero() {
		return s.CreatedAt.Add(MaxSuspension - 24*time.Hour)
	}
	return s.Until
}

// Validate reports what is wrong with a new sanction, as Invalid.
func (s *Sanction) Validate() error {
	if s.Kind.String() == "" {
		return errSanctionKind()
	}

	var f Fields
	if s.External {
		checkKey(&f, "author.id", s.ExternalID)
	}
	if s.External && s.ServerWide {
		f.Add("author", "An external author belongs to one space. Use that space's route.")
	}
	if !s.Until.IsZero() && (!s.Until.After(s.CreatedAt) || s.Until.After(s.CreatedAt.Add(MaxSuspension))) {
		f.Add("until", "The sanction must end in the future, at most ten years from now.")
	}
	if !Shows(s.Reason) || utf8.RuneCountInString(s.Reason) > MaxReason || !printable(s.Reason, true) {
		f.Add("reason", "Enter a reason of at most 1,000 characters. It will be shown to the user.")
	}
	if s.Removal.State != 0 && s.Kind != SanctionBan {
		f.Add("removeContent", "Only a ban can remove the author's content.")
	}
	return f.Err()
}

// Explanation tells a muted or banned author why they cannot post.
func (s *Sanction) Explanation() string {
	reason := ""
	until := s.Until.UTC().Format("2 Jan 2006, 15:04 UTC")
	if s.Reason != "" {
		reason = " Reason: " + s.Reason
	}
	switch banned := s.Kind == SanctionBan; {
	case banned && s.Until.IsZero():
		return fmt.Sprintf("You are banned.%s", reason)
	case banned:
		return fmt.Sprintf("You are banned until %s.%s", until, reason)
	case s.Until.IsZero():
		return fmt.Sprintf("You are muted.%s", reason)
	}
	return fmt.Sprintf("You are muted until %s.%s", until, reason)
}

// StrictestSanction returns the strictest sanction that is active in a space, and of several such the one that lasts
// longest. It returns nil if there is none.
func StrictestSanction(all []Sanction, space string, at time.Time) (strictest *Sanction) {
	for i := range all {
		s := &all[i]
		if s.Active(at) && s.Covers(space) && (strictest == nil || s.Kind > strictest.Kind ||
			(s.Kind == strictest.Kind && s.SuspensionEnd().After(strictest.SuspensionEnd()))) {
			strictest = s
		}
	}
	return strictest
}

// ContentRemovalState is the progress of a [ContentRemoval]. It is zero for a sanction that removes nothing.
type ContentRemovalState uint8

const (
	ContentRemoving ContentRemovalState = iota + 1
	ContentRemoved
	ContentRestoring
	ContentRestored
)

func (s ContentRemovalState) String() string {
	return [...]string{"", "removing", "removed", "restoring", "restored", ""}[min(s, ContentRestored+1)]
}

// InProgress reports whether content is still being removed or restored.
func (s ContentRemovalState) InProgress() bool { return s == ContentRemoving || s == ContentRestoring }

// ContentRemoval is the removal of all of a banned author's content within the ban's scope, or its undo.
type ContentRemoval struct {
	State    ContentRemovalState `cbor:"1,keyasint"`
	Removed  uint32              `cbor:"2,keyasint,omitempty"` // items
	Restored uint32              `cbor:"3,keyasint,omitempty"`
	// After is the last item that the current pass has handled, and Scanned says that no items are left.
	After   ID   `cbor:"4,keyasint,omitzero"`
	Scanned bool `cbor:"5,keyasint,omitempty"`
	// OwnsPages says that some of the author's posts stand for pages. The removal leaves those out, because they hold
	// everyone's comments.
	OwnsPages bool `cbor:"1210,keyasint,omitempty"`
}

// ApplySanction creates a sanction. CreatedAt and Version are filled in. Removal.State may be [ContentRemoving].
type ApplySanction struct {
	Meta     `cbor:"1,keyasint"`
	Sanction Sanction `cbor:"2,keyasint"`
}

// LiftSanction ends a sanction early. With Restore, the content that it removed is restored as well.
type LiftSanction struct {
	Meta    `cbor:"1,keyasint"`
	ID      ID   `cbor:"2,keyasint"`
	By      ID   `cbor:"3,keyasint"`
	Restore bool `cbor:"4,keyasint,omitempty"`
}

// SanctionService owns sanctions. The caller checks permissions.
type SanctionService interface {
	// ApplySanction is Invalid for a malformed sanction. It is Conflict if the author has too many active ones, or if
	// an active ban has already removed their content.
	ApplySanction(ctx context.Context, c ApplySanction) (Sanction, error)
	// LiftSanction changes nothing if the sanction has already ended and there is nothing to restore.
	LiftSanction(ctx context.Context, c LiftSanction) (Sanction, error)
	// Sanction is NotFound if there is none.
	Sanction(ctx context.Context, id ID) (Sanction, error)
	// SanctionsOf returns an author's active and recent sanctions in all spaces, newest first.
	SanctionsOf(ctx context.Context, author ID) ([]Sanction, error)
	// FollowSuspension updates an account's server-wide bans after its suspension was changed at a time. That also
	// happens without the call, a moment later.
	FollowSuspension(ctx context.Context, u User, at time.Time) error

	// RestoreSanction is Conflict if the author has too many active sanctions. For both methods, the caller checks
	// permissions.
	RestoreSanction(ctx context.Context, c RestoreSanction) (RestoreOutcome, error)
	// RestoreStrike never applies a threshold's sanction. It does nothing if the item has had a strike.
	RestoreStrike(ctx context.Context, c RestoreStrike) (RestoreOutcome, error)
}

// SanctionFilter selects the sanctions that are active at a time.
type SanctionFilter struct {
	At    time.Time
	Space string // empty: all spaces, and server-wide sanctions
}

// SanctionPage is a page of sanctions. Next is empty on the last page.
type SanctionPage struct {
	Sanctions []Sanction
	Next      string
}

// SanctionQuery reads sanctions from this node's read model.
type SanctionQuery interface {
	// ActiveSanctions lists sanctions by their end, the earliest first.
	ActiveSanctions(ctx context.Context, f SanctionFilter, p Page) (SanctionPage, error)
	// AccountSanctions returns the active sanctions of an account or an external author. It reads only memory for
	// those who have none.
	AccountSanctions(ctx context.Context, user ID, at time.Time) ([]Sanction, error)
	// SanctionVersion returns the version of a sanction that the read model has, or 0.
	SanctionVersion(ctx context.Context, id ID) (uint64, error)
}

// EvSanctionChanged is emitted by moderation, and again by tickets, which relays it to the read model.
const EvSanctionChanged EventType = 400

// SanctionChange says what happened to a sanction. It is zero for progress and bookkeeping.
type SanctionChange uint8

const (
	SanctionCreated SanctionChange = iota + 1 // also when an approved appeal is undone
	SanctionLifted
)

// SanctionChanged carries a sanction as it is after a change.
type SanctionChanged struct {
	Sanction Sanction       `cbor:"1,keyasint"`
	Change   SanctionChange `cbor:"2,keyasint,omitempty"`
	// MoreTickets is set by tickets while it has more of the author's tickets to close or reopen.
	MoreTickets bool `cbor:"3,keyasint,omitempty"`
}

// Header implements [EventData]. The sanction's ID routes the event, because a tombstone has no author.
func (e SanctionChanged) Header() (EventType, ID, ID, uint32) {
	return EvSanctionChanged, e.Sanction.ID, e.Sanction.ID, 0
}

// Webhook events about sanctions. A sanction that expires causes no event.
const (
	HookSanctionCreated = "sanction.created"
	HookSanctionLifted  = "sanction.lifted"
)
