package domain

import "context"

// EmailCategories is a set of the kinds of notifications that users can get by email. The values are stored, and are
// part of unsubscribe links.
type EmailCategories uint8

const (
	EmailReplies   EmailCategories = 1 << iota // replies to the user's posts and comments
	EmailMentions                              // posts and comments that mention the user
	EmailThreads                               // comments in threads that the user follows
	EmailDecisions                             // moderation decisions about the user's content, and answers to tickets
	EmailTickets                               // urgent tickets, for moderators
	EmailSpaces                                // posts and comments in spaces that the user follows
	EmailHeld                                  // content that is held for review, for moderators

	// EmailAll is the categories that the first release with emails had. Its value is part of unsubscribe links that
	// were already sent.
	EmailAll = EmailReplies | EmailMentions | EmailThreads | EmailDecisions | EmailTickets
	// EmailEvery is every category.
	EmailEvery = EmailAll | EmailSpaces | EmailHeld
)

// EmailSettings says which notifications a user gets by email. A category that is in neither set is off, so the zero
// value sends nothing.
type EmailSettings struct {
	Immediate EmailCategories `cbor:"1,keyasint,omitempty"`
	Daily     EmailCategories `cbor:"2,keyasint,omitempty"`
	Language  string          `cbor:"3,keyasint,omitempty"` // a BCP 47 tag; empty: the site's language
}

// DefaultEmailSettings returns the settings of an account that its owner creates. Imported accounts, and those created
// before format 6, have the zero value.
func DefaultEmailSettings(language string) EmailSettings {
	return EmailSettings{Immediate: EmailAll &^ EmailThreads, Daily: EmailThreads, Language: language}
}

// Enabled returns the categories that are not off.
func (s EmailSettings) Enabled() EmailCategories { return s.Immediate | s.Daily }

// ChangeEmailSettings moves categories to a delivery mode. Other categories stay, and so does an empty Language.
type ChangeEmailSettings struct {
	Meta `cbor:"1,keyasint"`
	User ID              `cbor:"2,keyasint"`
	To   EmailSettings   `cbor:"3,keyasint"`
	Off  EmailCategories `cbor:"4,keyasint,omitempty"`
	// GuestAddress, unless it is zero, is the only [GuestEmail.ID] that the command may delete.
	GuestAddress ID `cbor:"5,keyasint,omitzero"`
}

// NotificationService stores what users want to be notified of.
type NotificationService interface {
	GuestEmailService

	// ChangeFollows is Conflict if the user would follow more than [MaxFollows] threads.
	ChangeFollows(ctx context.Context, c ChangeFollows) (Position, error)
	// ChangeEmailSettings returns the new settings. A deleted account is NotFound.
	// Turning off a guest's replies deletes their [GuestEmail].
	ChangeEmailSettings(ctx context.Context, c ChangeEmailSettings) (EmailSettings, error)
}
