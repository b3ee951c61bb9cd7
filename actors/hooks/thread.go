package hooks

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// threadEvents are the webhook event types, by [domain.ThreadAction].
var threadEvents = [...]string{
	domain.LockThread:   domain.HookThreadLocked,
	domain.UnlockThread: domain.HookThreadUnlocked,
	domain.PinThread:    domain.HookThreadPinned,
	domain.UnpinThread:  domain.HookThreadUnpinned,
}

// threadChanged reports that a moderator locked, unlocked, pinned or unpinned a thread.
func (s *service) threadChanged(tx *shard.Tx, ev *domain.Event, c *domain.ThreadChanged) error {
	if c.Imported {
		return nil
	}
	event := threadEvents[c.Action]
	s.publish(tx, &domain.WebhookEvent{
		ID:      eventID(ev, event),
		Type:    event,
		At:      ev.At,
		Kind:    domain.KindPost,
		Subject: c.Post,
		Rev:     c.Rev,
		Author:  c.Author,
		Space:   c.Space,
	})
	return nil
}

// threadMoved reports a move to the webhooks of the server and of both spaces. Neither space learns the other's slug.
func (s *service) threadMoved(tx *shard.Tx, ev *domain.Event, m *domain.ThreadMoved) error {
	if m.From == m.To { // only the category has changed, and receivers expect two different spaces
		return nil
	}

	e := domain.WebhookEvent{
		ID:      eventID(ev, domain.HookThreadMoved),
		Type:    domain.HookThreadMoved,
		At:      ev.At,
		Kind:    domain.KindPost,
		Subject: m.Post,
		Rev:     m.Rev,
		Author:  m.Author,
		Space:   m.To,
		Move:    domain.ThreadMove{From: cmp.Or(m.From, "-"), To: cmp.Or(m.To, "-")},
	}
	s.enqueue(tx, "", &e)
	for _, side := range []domain.ThreadMove{{From: m.From}, {To: m.To}} {
		e.Space = cmp.Or(side.From, side.To)
		e.Move = side
		if e.Space != domain.FirstSpace {
			s.enqueue(tx, e.Space, &e)
		}
	}
	return nil
}
