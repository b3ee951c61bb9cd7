package hooks

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Queued events copy reasons, which can quote a post or comment, or describe an account. tableAbout finds those events
// when the content or the account is deleted. The erasure index finds external content.

// aboutKey returns the key of an event's row in tableAbout, or nil if it needs none. event is the event's own key.
func aboutKey(e *domain.WebhookEvent, event shard.Key) shard.Key {
	about := cmp.Or(e.Sanction, e.Subject, e.Author)
	if about.IsZero() || e.Outside != nil || (e.Reason == "" && e.Messages == nil && e.Sanction.IsZero()) {
		return nil
	}
	return at(tableAbout, about[:], event[len(at(tableEvent)):])
}

// eachEventAbout calls fn with the key of every indexed event about an item, a sanction or an account, and removes the
// event from the index.
func eachEventAbout(tx *shard.Tx, about domain.ID, fn func(*shard.Tx, shard.Key)) {
	prefix := at(tableAbout, about[:])
	tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		fn(tx, slices.Concat(at(tableEvent), k[len(prefix):]))
		tx.Delete(k)
		return true
	})
}

// originalErased removes the reasons from the events about the erased revisions of a post or comment.
func originalErased(tx *shard.Tx, _ *domain.Event, erased *domain.OriginalErased) error {
	prefix := at(tableAbout, erased.Subject[:])
	tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		var e domain.WebhookEvent
		event := slices.Concat(at(tableEvent), k[len(prefix):])
		if tx.Get(event, &e) && e.Rev < erased.Rev {
			removeReason(tx, event)
			tx.Delete(k)
		}
		return true
	})
	return nil
}

// removeReason keeps an event, but without its reason and messages.
func removeReason(tx *shard.Tx, k shard.Key) {
	var e domain.WebhookEvent
	if !tx.Get(k, &e) {
		return
	}
	e.Reason = ""
	e.Messages = nil
	if e.Statement != nil {
		e.Statement.Reason = ""
	}
	tx.Put(k, &e)
}
