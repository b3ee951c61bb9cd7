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

// Bounds of webhooks.
const (
	MaxWebhooks       = 20                  // of the server, and of each space
	MaxWebhooksAll    = 500                 // of all together
	MaxWebhookURL     = 2_000               // bytes
	MaxWebhookEvents  = 100_000             // that are kept of one, sent or not
	MaxWebhookWaiting = 50_000              // of these: that wait to be sent
	WebhookEventLife  = 30 * 24 * time.Hour // how long they are kept at most
	WebhookOverlap    = 24 * time.Hour      // how long the secret before the present one signs, too
	WebhookPatience   = 5 * 24 * time.Hour  // for how long nothing may arrive before a webhook is switched off
	WebhookTries      = 3 * 24 * time.Hour  // for how long an event is tried that is refused while others arrive
	MaxWebhookSecrets = 10                  // that sign a delivery at once
	MaxAttempts       = 10                  // that are remembered of a delivery, the newest
)

// Webhook is an address to which events are sent. Without an address they are only kept, for a program that reads them.
type Webhook struct {
	ID  ID     `cbor:"1,keyasint" json:"id"`
	URL string `cbor:"2,keyasint" json:"url"`
	// Space is the one whose texts the events are about; empty: they are the whole server's.
	Space     string    `cbor:"3,keyasint,omitempty" json:"space,omitempty"`
	Events    []string  `cbor:"4,keyasint,omitempty" json:"events"` // their types; empty: all
	CreatedAt time.Time `cbor:"5,keyasint" json:"createdAt"`
	// OffSince is since when nothing is sent, and OffReason says why. Events are kept meanwhile.
	OffSince  time.Time `cbor:"6,keyasint,omitzero" json:"offSince,omitzero"`
	OffReason string    `cbor:"7,keyasint,omitempty" json:"offReason,omitempty"`
	Key       uint32    `cbor:"8,keyasint" json:"-"` // the number of its present secret
	// OverlapUntil is until when deliveries are signed with the secret before, too.
	OverlapUntil time.Time `cbor:"9,keyasint,omitzero" json:"oldSecretUntil,omitzero"`
	Changed      uint64    `cbor:"10,keyasint" json:"-"` // how often somebody has changed or tested it, or sent again
	WebhookSpool `cbor:"11,keyasint,omitzero"`
	// ChangedAt is the last time of that. What failed before is not waited for any more.
	ChangedAt time.Time `cbor:"12,keyasint,omitzero" json:"-"`
	// OlderUntil continues OverlapUntil: until when the secrets Key-2, Key-3… sign.
	OlderUntil []time.Time `cbor:"13,keyasint,omitempty" json:"-"`
	// NeedsSecret means that the secret was lost in a restore. Nothing is sent until it is rotated.
	NeedsSecret bool `cbor:"14,keyasint,omitempty" json:"needsSecret,omitzero"`
	// Deletions means that an empty Events includes the types of Format6. It is set for webhooks created from then on,
	// so that an upgrade sends no new type of event to an existing receiver.
	Deletions bool `cbor:"15,keyasint,omitempty" json:"-"`
}

// WebhookSpool is how it stands with the events of a webhook. They have the numbers 1, 2, 3…
type WebhookSpool struct {
	First     uint64    `cbor:"1,keyasint" json:"-"`           // the oldest one that is kept
	Last      uint64    `cbor:"2,keyasint" json:"-"`           // the newest one
	Done      uint64    `cbor:"3,keyasint" json:"-"`           // up to this one nothing is left to send
	Round     uint32    `cbor:"4,keyasint,omitempty" json:"-"` // how often events were sent again
	Delivered uint64    `cbor:"5,keyasint,omitempty" json:"delivered"`
	Refused   uint64    `cbor:"6,keyasint,omitempty" json:"refused"` // given up after [WebhookTries]
	Dropped   uint64    `cbor:"7,keyasint,omitempty" json:"dropped"` // never sent: too many were waiting
	DroppedAt time.Time `cbor:"8,keyasint,omitzero" json:"droppedAt,omitzero"`
	ArrivedAt time.Time `cbor:"9,keyasint,omitzero" json:"arrivedAt,omitzero"`  // when the receiver took the last one
	FailingAt time.Time `cbor:"10,keyasint,omitzero" json:"failingAt,omitzero"` // since when it takes none; zero: it does
	Failure   string    `cbor:"11,keyasint,omitempty" json:"failure,omitempty"` // of the last try, if it takes none
}

// Waiting is how many events are still to be sent, a few of which may have arrived out of turn.
func (s *WebhookSpool) Waiting() uint64 { return s.Last - s.Done }

// Secret returns a key with which deliveries are signed, by its number. It is made from the cluster's secret: nobody
// has to store it.
func (w *Webhook) Secret(cluster []byte, number uint32) []byte {
	mac := hmac.New(sha256.New, cluster)
	mac.Write([]byte("webhook\x00"))
	mac.Write(binary.BigEndian.AppendUint32(w.ID[:], number))
	return mac.Sum(nil)
}

// Secrets returns all keys with which deliveries are signed at a time, the newest first.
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
	DeliveryWaiting   = "waiting"   // for its first try, or another one
	DeliveryDelivered = "delivered" // the receiver has taken it
	DeliveryRefused   = "refused"   // the receiver took others, but never this one
	DeliveryDropped   = "dropped"   // too many were waiting
	DeliveryKept      = "kept"      // the webhook has no address
)

// A Delivery is how it stands with one event of a webhook.
type Delivery struct {
	State    string    `cbor:"1,keyasint,omitempty" json:"state"`
	Tries    int       `cbor:"2,keyasint,omitempty" json:"tries"`
	Since    time.Time `cbor:"3,keyasint,omitzero" json:"firstAttemptAt,omitzero"`
	Next     time.Time `cbor:"4,keyasint,omitzero" json:"nextAttemptAt,omitzero"` // not before
	Attempts []Attempt `cbor:"5,keyasint,omitempty" json:"attempts,omitempty"`    // the newest ones, oldest first
	Round    uint32    `cbor:"6,keyasint,omitempty" json:"-"`                     // the webhook's, when it was tried
}

// An Attempt is one try to deliver an event.
type Attempt struct {
	At     time.Time `cbor:"1,keyasint" json:"at"`
	Status int       `cbor:"2,keyasint,omitempty" json:"status,omitzero"` // of the answer; 0: there was none
	Error  string    `cbor:"3,keyasint,omitempty" json:"error,omitempty"` // for people; empty: it arrived
	Millis uint32    `cbor:"4,keyasint,omitempty" json:"millis"`          // that it took
}

// WebhookEntry is an event of a webhook, with its delivery.
type WebhookEntry struct {
	Number   uint64       `cbor:"1,keyasint"` // within the webhook
	Event    WebhookEvent `cbor:"2,keyasint"`
	Delivery Delivery     `cbor:"3,keyasint"`
}

// SetWebhook makes a webhook, or changes one. What is nil stays as it is.
type SetWebhook struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	ID     ID        `cbor:"3,keyasint"`
	New    bool      `cbor:"4,keyasint,omitempty"`
	URL    *string   `cbor:"5,keyasint,omitempty"`
	Events *[]string `cbor:"6,keyasint,omitempty"`
	On     *bool     `cbor:"7,keyasint,omitempty"`
	Space  string    `cbor:"8,keyasint,omitempty"` // of a new one; it stays
}

// WebhookCommand asks for something to be done with a webhook.
type WebhookCommand struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// ReplayWebhook sends everything again since a time or an event, one of which is given.
type ReplayWebhook struct {
	WebhookCommand `cbor:"1,keyasint"`
	Since          time.Time `cbor:"2,keyasint,omitzero"`
	Event          ID        `cbor:"3,keyasint,omitzero"`
}

// ListWebhookEvents asks for events of a webhook, those after a number and the oldest first. With Newest they come the
// newest first, and are those before the number, if it is not 0.
type ListWebhookEvents struct {
	ID     ID     `cbor:"1,keyasint"`
	From   uint64 `cbor:"2,keyasint,omitempty"`
	Newest bool   `cbor:"3,keyasint,omitempty"`
	Limit  int    `cbor:"4,keyasint"`
}

// WebhookService owns webhooks and their events. Only operators may change them, and programs whose keys are for a
// space only those of that one, else Forbidden; what there is not is NotFound; and all is Conflict as long as the
// cluster's format does not know webhooks.
type WebhookService interface {
	SetWebhook(ctx context.Context, c SetWebhook) (Webhook, error)
	// RotateWebhook gives a webhook another secret. The one before signs beside it for [WebhookOverlap].
	RotateWebhook(ctx context.Context, c WebhookCommand) (Webhook, error)
	// DeleteWebhook removes a webhook and its events.
	DeleteWebhook(ctx context.Context, c WebhookCommand) error
	// TestWebhook puts an event of the type [HookTest] behind those that wait, and has the next try made at once.
	TestWebhook(ctx context.Context, c WebhookCommand) (WebhookEntry, error)
	ReplayWebhook(ctx context.Context, c ReplayWebhook) (Webhook, error)
	// Webhooks lists all, the oldest first.
	Webhooks(ctx context.Context) ([]Webhook, error)
	WebhookEvents(ctx context.Context, q ListWebhookEvents) ([]WebhookEntry, error)
}

// DeliveryReport says what became of tries to deliver events of a webhook. The server sends it to itself.
type DeliveryReport struct {
	Meta    `cbor:"1,keyasint"`
	ID      ID          `cbor:"2,keyasint"`
	Round   uint32      `cbor:"3,keyasint,omitempty"` // the webhook's, when they were made
	Results []Delivered `cbor:"4,keyasint"`
}

// ReportTaken answers a report.
type ReportTaken struct {
	Refused []uint64 `cbor:"1,keyasint,omitempty"` // numbers of events that are given up by it
	// Off is the webhook, if the report has switched it off: operators are to be told, once.
	Off *Webhook `cbor:"2,keyasint,omitempty"`
}

// Delivered is one try of a report.
type Delivered struct {
	Number  uint64    `cbor:"1,keyasint"`
	Attempt Attempt   `cbor:"2,keyasint"`
	Next    time.Time `cbor:"3,keyasint,omitzero"` // of the next try, if this one failed
}

// CheckWebhookURL reports what is wrong with the address of a webhook, as Invalid. Whether it may be called is decided
// when it is.
func CheckWebhookURL(address string) error {
	if address == "" {
		return nil // its events are only kept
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

// CheckWebhookEvents reports types of events that there are not, or that are never about the texts of a space, as
// Invalid.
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
				"A webhook for a space can subscribe only to item and thread events, and %s is neither.", e)
		}
	}
	return nil
}
