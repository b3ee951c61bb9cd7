package domain

import (
	"context"
	"time"
)

// Kinds of [Mail] that carry notifications. They wait in a queue of their own, and never delay account emails.
const (
	NotificationMail = "notification"
	DigestMail       = "digest"
)

// NotificationWindow is how long the queue remembers a notification, in order to ignore repetitions of it.
const NotificationWindow = 7 * 24 * time.Hour

// EmailNotification is one thing to tell a user by email. It has no text: the sender reads the subject again, and
// checks that the recipient may still see it.
type EmailNotification struct {
	Categories EmailCategories `cbor:"1,keyasint"` // every reason for the notification
	Kind       ItemKind        `cbor:"2,keyasint"`
	Subject    ID              `cbor:"3,keyasint"`          // a post, comment or ticket
	Post       ID              `cbor:"4,keyasint,omitzero"` // the thread of a post or comment
	Author     ID              `cbor:"5,keyasint,omitzero"` // who caused it, for flood limits; zero: moderation
	// Version tells apart several notifications about one subject: the time of a decision, in Unix milliseconds.
	Version int64 `cbor:"6,keyasint,omitempty"`
	// Move says that the notification is about the move of a post at the time in Version.
	Move bool `cbor:"7,keyasint,omitempty"`
	// Message says that it is about the rules' messages that were sent at the time in Version.
	Message bool `cbor:"710,keyasint,omitempty"`
	// SpamExpiry says that it warns of the deletion of unreviewed spam in Space.
	SpamExpiry bool   `cbor:"800,keyasint,omitempty"`
	Space      string `cbor:"801,keyasint,omitempty"`
	// Confirmation asks the guest who wrote Subject to confirm their [GuestEmail]. It has no categories.
	Confirmation bool `cbor:"860,keyasint,omitempty"`
}

// HeldSpamVersion is the [EmailNotification.Version] of a ticket about content that the spam filter has held.
const HeldSpamVersion = 2

// AboutSpam reports whether the notification is about content that the spam filter has held.
func (n *EmailNotification) AboutSpam() bool {
	return n.Kind == KindTicket && n.Version == HeldSpamVersion
}

// AddressedNotification is a notification with its recipient.
type AddressedNotification struct {
	EmailNotification `cbor:"1,keyasint"`
	User              ID   `cbor:"2,keyasint"`
	Daily             bool `cbor:"3,keyasint,omitempty"` // the user wants it in the digest
	// Delay postpones an immediate email.
	Delay time.Duration `cbor:"4,keyasint,omitempty"`
}

// QueueNotifications adds notifications to the email queue, or to their recipients' digests. Repeating a notification
// within [NotificationWindow] has no effect.
type QueueNotifications struct {
	Meta          `cbor:"1,keyasint"`
	Notifications []AddressedNotification `cbor:"2,keyasint,omitempty"`
	// Done, if set, records that all notifications for an event log up to this position are queued.
	Done Position `cbor:"3,keyasint,omitzero"`
}

// NotificationQueue is the durable queue of notification emails. [UserService.KeepMail] records the progress of each
// email.
type NotificationQueue interface {
	QueueNotifications(ctx context.Context, c QueueNotifications) error
	// NotifiedUpTo returns the last [QueueNotifications].Done of an event log, or the zero Position.
	NotifiedUpTo(ctx context.Context, service string, shard int) (Position, error)
	// DueNotifications returns some of the emails that are due at a time, the longest due first.
	DueNotifications(ctx context.Context, by time.Time) ([]Mail, error)
}

// An InlineImage is a file that an email carries for its HTML part.
type InlineImage struct {
	Name    string // a file name with the format's extension; the HTML refers to it as cid:Name
	Content string // the file's bytes
}

// EmailMessage is an email that is ready to send.
type EmailMessage struct {
	To, Subject, Text string
	// HTML, if not empty, is an alternative to Text.
	HTML string
	// Logo, if not zero, is attached to HTML.
	Logo InlineImage
	// Thread, if not zero, is what mail clients group the email by.
	Thread ID
	// Unsubscribe, if not empty, is the URL for one-click unsubscribe (RFC 8058).
	Unsubscribe string
	// Test marks an operator's test email, which is attempted even while logins to the SMTP server are paused.
	Test bool
}
