package domain

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Limits of webhooks.
const (
	MaxWebhooks       = 20                  // for the server, and for each space
	MaxWebhooksAll    = 500                 // in total
	MaxWebhookURL     = 2_000               // bytes
	MaxWebhookEvents  = 100_000             // stored events per webhook, sent or not
	MaxWebhookWaiting = 50_000              // unsent events per webhook
	WebhookEventLife  = 30 * 24 * time.Hour // the maximum retention of an event
	WebhookOverlap    = 24 * time.Hour      // how long the previous secret also signs after a rotation
	WebhookPatience   = 5 * 24 * time.Hour  // how long all deliveries may fail before a webhook is disabled
	WebhookTries      = 3 * 24 * time.Hour  // how long an event is retried while other deliveries succeed
	MaxWebhookSecrets = 10                  // secrets that sign one delivery
	MaxAttempts       = 10                  // recent attempts stored per delivery
)

// Webhook is a subscription that sends events to a URL. If URL is empty, the events are only stored, for a client to
// poll.
type Webhook struct {
	ID  ID     `cbor:"1,keyasint" json:"id"`
	URL string `cbor:"2,keyasint" json:"url"`
	// Space restricts the events to one space. Empty means the whole server.
	Space string `cbor:"3,keyasint,omitempty" json:"space,omitempty"`
	// Events lists the subscribed event types. Empty means all, except those of [IsOptInEvent].
	Events    []string  `cbor:"4,keyasint,omitempty" json:"events"`
	CreatedAt time.Time `cbor:"5,keyasint" json:"createdAt"`
	// OffSince is when the webhook was disabled, and OffReason is the reason. Events are still stored while it is
	// disabled.
	OffSince  time.Time `cbor:"6,keyasint,omitzero" json:"offSince,omitzero"`
	OffReason string    `cbor:"7,keyasint,omitempty" json:"offReason,omitempty"`
	Key       uint32    `cbor:"8,keyasint" json:"-"` // the number of the current secret
	// OverlapUntil is the time until which deliveries are also signed with the previous secret.
	OverlapUntil time.Time `cbor:"9,keyasint,omitzero" json:"oldSecretUntil,omitzero"`
	Changed      uint64    `cbor:"10,keyasint" json:"-"` // the number of updates, tests and replays
	WebhookSpool `cbor:"11,keyasint,omitzero"`
	// ChangedAt is when Changed last increased. Attempts that failed before then no longer delay a retry.
	ChangedAt time.Time `cbor:"12,keyasint,omitzero" json:"-"`
	// OlderUntil continues OverlapUntil: until when the secrets Key-2, Key-3… sign.
	OlderUntil []time.Time `cbor:"13,keyasint,omitempty" json:"-"`
	// NeedsSecret means that the secret was lost in a restore. Nothing is sent until it is rotated. A chat webhook
	// has lost its URL, and needs a new one.
	NeedsSecret bool `cbor:"14,keyasint,omitempty" json:"needsSecret,omitzero"`
	// Deletions means that an empty Events also includes the types beyond [IsOriginalEvent]. It is set for webhooks
	// created from then on, so that an upgrade sends no new type of event to an existing receiver.
	Deletions bool `cbor:"15,keyasint,omitempty" json:"-"`
	// Format is set for a chat webhook, whose URL is a credential. SealedURL then holds the encrypted URL, and URL has
	// only the scheme and the host.
	Format    ChatFormat `cbor:"16,keyasint,omitempty" json:"format,omitempty"`
	SealedURL []byte     `cbor:"17,keyasint,omitempty" json:"-"`

	Custody Custody `cbor:"1260,keyasint,omitzero" json:"-"`
}

// WebhookSpool is the state of a webhook's event queue. Events are numbered consecutively from 1.
type WebhookSpool struct {
	First uint64 `cbor:"1,keyasint" json:"-"` // the oldest stored event
	Last  uint64 `cbor:"2,keyasint" json:"-"` // the newest event
	// Done is the event up to which nothing remains to be sent.
	Done      uint64 `cbor:"3,keyasint" json:"-"`
	Round     uint32 `cbor:"4,keyasint,omitempty" json:"-"` // the number of replays
	Delivered uint64 `cbor:"5,keyasint,omitempty" json:"delivered"`
	// Refused counts the events that were abandoned after [WebhookTries].
	Refused uint64 `cbor:"6,keyasint,omitempty" json:"refused"`
	// Dropped counts the events that were never sent because the queue was full.
	Dropped   uint64    `cbor:"7,keyasint,omitempty" json:"dropped"`
	DroppedAt time.Time `cbor:"8,keyasint,omitzero" json:"droppedAt,omitzero"`
	// ArrivedAt is the time of the last successful delivery.
	ArrivedAt time.Time `cbor:"9,keyasint,omitzero" json:"arrivedAt,omitzero"`
	// FailingAt is when all deliveries started to fail, or zero if they succeed.
	FailingAt time.Time `cbor:"10,keyasint,omitzero" json:"failingAt,omitzero"`
	Failure   string    `cbor:"11,keyasint,omitempty" json:"failure,omitempty"` // the last error, while deliveries fail
}

// Waiting returns the number of events after Done. A few of them may already have been delivered out of order.
func (s *WebhookSpool) Waiting() uint64 { return s.Last - s.Done }

// Secret returns the signing key with the given number. It is derived from the cluster secret, so it need not be
// stored.
func (w *Webhook) Secret(cluster []byte, number uint32) []byte {
	mac := hmac.New(sha256.New, cluster)
	mac.Write([]byte("webhook\x00"))
	mac.Write(binary.BigEndian.AppendUint32(w.ID[:], number))
	return mac.Sum(nil)
}

// Secrets returns all keys that sign deliveries at the given time, newest first.
func (w *Webhook) Secrets(cluster []byte, at time.Time) [][]byte {
	keys := [][]byte{w.Secret(cluster, w.Key)}
	if w.Key > 1 && at.Before(w.OverlapUntil) {
		keys = append(keys, w.Secret(cluster, w.Key-1))
	}
	for i, until := range w.OlderUntil {
		if at.Before(until) {
			keys = append(keys, w.Secret(cluster, w.Key-2-uint32(i)))
		}
	}
	return keys
}

// States of a [Delivery].
const (
	DeliveryWaiting   = "waiting"   // awaiting the first attempt or a retry
	DeliveryDelivered = "delivered" // the receiver accepted the event
	DeliveryRefused   = "refused"   // the receiver accepted other events, but never this one
	DeliveryDropped   = "dropped"   // the queue was full
	DeliveryKept      = "kept"      // stored only, because the webhook has no URL
)

// A Delivery is the delivery status of one webhook event.
type Delivery struct {
	State string    `cbor:"1,keyasint,omitempty" json:"state"`
	Tries int       `cbor:"2,keyasint,omitempty" json:"tries"`
	Since time.Time `cbor:"3,keyasint,omitzero" json:"firstAttemptAt,omitzero"`
	Next  time.Time `cbor:"4,keyasint,omitzero" json:"nextAttemptAt,omitzero"` // the earliest time of the next attempt
	// Attempts holds the most recent attempts, oldest first.
	Attempts []Attempt `cbor:"5,keyasint,omitempty" json:"attempts,omitempty"`
	Round    uint32    `cbor:"6,keyasint,omitempty" json:"-"` // the webhook's Round at the last attempt
}

// An Attempt is one HTTP request to deliver an event.
type Attempt struct {
	At     time.Time `cbor:"1,keyasint" json:"at"`
	Status int       `cbor:"2,keyasint,omitempty" json:"status,omitzero"` // the HTTP status, or 0 without a response
	Error  string    `cbor:"3,keyasint,omitempty" json:"error,omitempty"` // a message for display, or empty on success
	Millis uint32    `cbor:"4,keyasint,omitempty" json:"millis"`          // the request's duration
}

// WebhookEntry is an event of a webhook, with its delivery.
type WebhookEntry struct {
	Number   uint64       `cbor:"1,keyasint"` // the sequence number within the webhook
	Event    WebhookEvent `cbor:"2,keyasint"`
	Delivery Delivery     `cbor:"3,keyasint"`
}

// SetWebhook creates a webhook if New is set, and otherwise updates one. Nil fields are left unchanged.
type SetWebhook struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	ID     ID        `cbor:"3,keyasint"`
	New    bool      `cbor:"4,keyasint,omitempty"`
	URL    *string   `cbor:"5,keyasint,omitempty"`
	Events *[]string `cbor:"6,keyasint,omitempty"`
	On     *bool     `cbor:"7,keyasint,omitempty"`
	Space  string    `cbor:"8,keyasint,omitempty"` // only for a new webhook; cannot be changed
	// Format applies only to a new webhook. SealedURL must accompany the URL of a chat webhook; see [Webhook.Format].
	Format    ChatFormat `cbor:"9,keyasint,omitempty"`
	SealedURL *[]byte    `cbor:"10,keyasint,omitempty"`
	// Holder is the person behind By, which can be an API key. It is zero if that key's holder is unknown.
	Holder ID `cbor:"1260,keyasint,omitzero"`
}

// WebhookCommand identifies the webhook to rotate, delete, test or replay.
type WebhookCommand struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	// Holder is as in [SetWebhook]. Only a rotation uses it.
	Holder ID `cbor:"1260,keyasint,omitzero"`
}

// ReplayWebhook resends all events from a time (Since) or from an event (Event). One of the two must be set.
type ReplayWebhook struct {
	WebhookCommand `cbor:"1,keyasint"`
	Since          time.Time `cbor:"2,keyasint,omitzero"`
	Event          ID        `cbor:"3,keyasint,omitzero"`
}

// ListWebhookEvents selects a webhook's events after the number From, oldest first. With Newest, it selects those
// before From, newest first, and a From of 0 starts at the latest event.
type ListWebhookEvents struct {
	ID     ID     `cbor:"1,keyasint"`
	From   uint64 `cbor:"2,keyasint,omitempty"`
	Newest bool   `cbor:"3,keyasint,omitempty"`
	Limit  int    `cbor:"4,keyasint"`
}

// WebhookService owns webhooks and their events. Changes require an operator, and an API key that is restricted to a
// space can change only that space's webhooks; other callers get Forbidden. Its methods return NotFound for an unknown
// webhook.
type WebhookService interface {
	SetWebhook(ctx context.Context, c SetWebhook) (Webhook, error)
	// RotateWebhook gives a webhook a new secret. The previous secret also signs deliveries for [WebhookOverlap].
	RotateWebhook(ctx context.Context, c WebhookCommand) (Webhook, error)
	// ChangeCredential adopts a webhook, or stops signing with its previous secrets.
	ChangeCredential(ctx context.Context, c ChangeCredential) error
	// DeleteWebhook removes a webhook and its events.
	DeleteWebhook(ctx context.Context, c WebhookCommand) error
	// TestWebhook appends a [HookTest] event to the queue, and triggers the next delivery attempt immediately.
	TestWebhook(ctx context.Context, c WebhookCommand) (WebhookEntry, error)
	ReplayWebhook(ctx context.Context, c ReplayWebhook) (Webhook, error)
	// Webhooks lists all webhooks, oldest first.
	Webhooks(ctx context.Context) ([]Webhook, error)
	WebhookEvents(ctx context.Context, q ListWebhookEvents) ([]WebhookEntry, error)
}

// DeliveryReport is an internal command that records the results of a webhook's delivery attempts.
type DeliveryReport struct {
	Meta    `cbor:"1,keyasint"`
	ID      ID          `cbor:"2,keyasint"`
	Round   uint32      `cbor:"3,keyasint,omitempty"` // the webhook's Round when the attempts were made
	Results []Delivered `cbor:"4,keyasint"`
}

// ReportTaken is the reply to a [DeliveryReport].
type ReportTaken struct {
	Refused []uint64 `cbor:"1,keyasint,omitempty"` // the numbers of the events that are now abandoned
	// Off is set if this report disabled the webhook, so that the caller notifies the operators once.
	Off *Webhook `cbor:"2,keyasint,omitempty"`
}

// Delivered is one attempt in a [DeliveryReport], which may have failed.
type Delivered struct {
	Number  uint64    `cbor:"1,keyasint"`
	Attempt Attempt   `cbor:"2,keyasint"`
	Next    time.Time `cbor:"3,keyasint,omitzero"` // the retry time, if the attempt failed
}

// CheckWebhookURL returns an Invalid error if a webhook's URL is malformed. An empty URL is valid. Whether the server
// may connect to the destination is checked at delivery.
func CheckWebhookURL(address string) error {
	if address == "" {
		return nil // the events are only stored
	}

	u, err := url.Parse(address)
	switch {
	case len(address) > MaxWebhookURL:
		return CodeTooLong.Field("url", "The URL must be at most %d bytes.", MaxWebhookURL)
	case err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Hostname() == "" || !printable(address, false):
		return InvalidField("url", "The URL must start with https:// or http://.")
	case u.User != nil:
		return InvalidField("url", "The URL must not contain a username or password. Deliveries are signed instead.")
	case strings.Contains(address, "#"):
		return InvalidField("url", "The URL must not contain a fragment (#).")
	}
	return nil
}

// CheckWebhookEvents returns an Invalid error if an event type is unknown, is repeated, or is not available to a
// space's webhook. space is empty for a server-wide webhook.
func CheckWebhookEvents(events []string, space string) error {
	types := WebhookEventTypes()
	for i, e := range events {
		switch {
		case !slices.Contains(types, e):
			return InvalidField("events", "Unknown event %q. Valid events are %s.", e, strings.Join(types, ", "))
		case slices.Contains(events[:i], e):
			return InvalidField("events", "Event %s is listed more than once.", e)
		case space != "" && !IsSpaceEvent(e):
			return InvalidField("events",
				"Event %s is about the whole server, so a webhook for a space cannot subscribe to it.", e)
		}
	}
	return nil
}
