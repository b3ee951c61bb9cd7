package shard

import (
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// A Spec declares a service's handlers, subscriptions and hooks. Each shard has its own Spec, so the functions may
// close over state that only this shard's actor accesses.
type Spec struct {
	Service       string
	Handlers      []Handler
	Subscriptions []Subscription
	// Gain, if set, runs when the replica becomes the leader, before any request is evaluated. The shard does not lead
	// until Gain succeeds.
	Gain func(v *View) error
	// Lose, if set, runs when the shard steps down. Anything that Gain or the handlers have cached is then stale.
	Lose func()
	// Tidy, if set, is called periodically to delete some expired records. It reports whether its pass is incomplete.
	Tidy func(tx *Tx) (more bool)
	// KeepExpired, if set, runs when the clock is set back, before any further request. It must end every grant of access
	// whose deadline has passed but that Tidy has not reached yet, because the deadline lies ahead again.
	KeepExpired func(tx *Tx, passed func(deadline time.Time) bool)
	// HasDeletedData, if set, reports whether the stored reply to an idempotency key has data that was deleted since.
	// The cleanup removes such a reply before it expires, and a retry of its command is then refused.
	HasDeletedData func(v *View, reply EncodedReply) bool
	// Export, if set, emits the whole state as the events that create it, to bootstrap a [Projection].
	Export func(v *View, emit func(domain.EventData) error) error
	// Redact, if set, removes secrets from a state value before it is written to a [Snapshot], which leaves the
	// cluster.
	Redact func(k Key, value []byte) ([]byte, error)
	// Eraser, if set, adds the operations that erase external content, and the index that they search.
	Eraser *Eraser
	// Codec, if set, converts every value that the service stores or reads.
	Codec Codec
	// Indexes are kept up to date with every write. The service must also register [BackfillHandler].
	Indexes []Index
}

// A Codec lets a service store values in a more compact form than its handlers work with.
type Codec interface {
	// Compact returns the form in which [Tx.Put] stores a value, which it must not modify. The result is encoded before
	// the next call. Compact may read and write other keys.
	Compact(tx *Tx, value any) any
	// Expand reverses Compact on a value that was just decoded. It must be safe for concurrent use.
	Expand(v *View, value any) error
}

// A Handler implements one command or query. Its code is part of the wire protocol, and must never be reused within a
// service.
type Handler struct {
	code        uint16
	eval        func(tx *Tx, c any) (any, error)
	newCommand  func() any
	decodeReply func([]byte) (any, error)
	write       bool
	essential   bool
	unique      func(c any) bool // set by Creation
	made        func(v *View, c any) (any, bool)
}

// commander is the constraint for a pointer to a command, which embeds [domain.Meta].
type commander[C any] interface {
	*C
	CommandMeta() *domain.Meta
}

// Command returns a handler for an operation that may write. If fn fails, its writes are discarded and the caller gets
// the error. The reply is stored for deduplication under the command's ID, so it must not contain secrets.
func Command[C, R any, P commander[C]](code uint16, fn func(tx *Tx, c P) (R, error)) Handler {
	return Handler{
		code:        code,
		write:       true,
		eval:        func(tx *Tx, c any) (any, error) { return fn(tx, c.(P)) },
		newCommand:  func() any { return P(new(C)) },
		decodeReply: decodeAs[R],
	}
}

// Creation is like [Command], for a command that creates an item. If the command's ID is generated, and unique reports
// that no other command can have this item's ID, no dedupe record is stored. Instead, made must reconstruct the reply
// from the state for at least [domain.GeneratedTTL].
func Creation[C, R any, P commander[C]](code uint16, fn func(tx *Tx, c P) (R, error), unique func(c P) bool,
	made func(v *View, c P) (R, bool)) Handler {
	h := Command(code, fn)
	h.unique = func(c any) bool { return unique(c.(P)) }
	h.made = func(v *View, c any) (any, bool) { return made(v, c.(P)) }
	return h
}

// Essential marks a small command that is accepted even when the disk is too full for other commands.
func Essential(h Handler) Handler {
	h.essential = true
	return h
}

// Query returns a handler for a read-only operation.
func Query[Q, R any](code uint16, fn func(v *View, q *Q) (R, error)) Handler {
	return Handler{
		code:        code,
		eval:        func(tx *Tx, q any) (any, error) { return fn(&tx.View, q.(*Q)) },
		newCommand:  func() any { return new(Q) },
		decodeReply: decodeAs[R],
	}
}

func decodeAs[R any](b []byte) (any, error) {
	var r R
	err := wire.Unmarshal(b, &r)
	return r, err
}

// A Route maps an event to a slot of the consumer. It may use only the header, because Data is not decoded yet.
type Route func(ev *domain.Event) domain.Slot

// BySubject routes an event to the slot of the item that it is about.
func BySubject(ev *domain.Event) domain.Slot { return ev.Subject.Slot() }

// ByAuthor routes an event to the slot of its subject's author.
func ByAuthor(ev *domain.Event) domain.Slot { return ev.Author.Slot() }

// A Subscription declares which of a producer's events a service consumes.
type Subscription struct {
	Producer string
	Route    Route
	On       map[domain.EventType]EventHandler
	// Shards is the producer's number of shards. Zero means the same number as the consumer's.
	Shards int
	// Wants, if set, further filters events by their headers.
	Wants func(ev *domain.Event) bool
	// Background lists the event types whose effects readers do not wait for. See [Actor.Effects].
	Background []domain.EventType
}

// producers returns the producer's number of shards, given the consumer's.
func (s *Subscription) producers(own int) int {
	if s.Shards > 0 {
		return s.Shards
	}
	return own
}

// take runs the consumer's handler for an event.
func (s *Subscription) take(tx *Tx, ev *domain.Event) error {
	h := s.On[ev.Type]
	if h == nil {
		return fmt.Errorf("event %d of %s is of type %d, which this version does not know", ev.Seq, s.Producer, ev.Type)
	}
	return h(tx, ev)
}

// An EventHandler applies an event. An error discards its writes. After a few failed retries, the event becomes a dead
// letter.
type EventHandler func(tx *Tx, ev *domain.Event) error

// On returns a handler for events whose data is an *E.
func On[E any](fn func(tx *Tx, ev *domain.Event, data *E) error) EventHandler {
	return func(tx *Tx, ev *domain.Event) error {
		data, ok := ev.Data.(*E)
		if !ok {
			return fmt.Errorf("event %d of type %v carries %T", ev.Seq, ev.Type, ev.Data)
		}
		return fn(tx, ev, data)
	}
}

// Wanted reports whether an event should be delivered to the given one of the consumer's n shards.
func (s *Subscription) Wanted(ev *domain.Event, shard, n int) bool { return s.wants(ev, shard, n) }

// wants implements Wanted. An event of an unknown type is delivered, and so becomes a dead letter, because only a newer
// version can tell whether it matters.
func (s *Subscription) wants(ev *domain.Event, shard, n int) bool {
	if s.Route(ev).Shard(n) != shard {
		return false
	}
	return (s.On[ev.Type] != nil || !ev.Type.Known()) && (s.Wants == nil || s.Wants(ev))
}
