package hooks

import (
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// eventID derives a webhook event's ID from its source event, so that a redelivered source event yields the same ID.
func eventID(ev *domain.Event, what string) domain.ID {
	from := binary.BigEndian.AppendUint64(nil, ev.Seq)
	return domain.NewID(0, ev.At, domain.Hash64([]byte(what), ev.Subject[:], ev.Author[:], from))
}

// moderated queues the webhook event for a decision, preceded by an edit event if a moderator wrote the revision.
func (s *service) moderated(tx *shard.Tx, ev *domain.Event, m *domain.Moderated) error {
	d := &m.Decision
	waitsForModel := d.Status == domain.Pending && d.Ticket.IsZero() && !m.Undone // the next event has the outcome
	if waitsForModel || m.Imported || (!tx.Has(interestsKey("")) && !tx.Has(interestsKey(d.Space))) {
		return nil
	}

	e := domain.WebhookEvent{
		At:      ev.At,
		Kind:    d.Kind,
		Subject: d.Subject,
		Rev:     d.Rev,
		Post:    d.Post,
		Author:  d.Author,
		Outside: externalRef(m.Text),
		Space:   d.Space,
	}
	if d.Editor != nil && d.Ticket.IsZero() {
		edited := e
		edited.Type = domain.HookItemEdited
		edited.ID = eventID(ev, edited.Type)
		s.publish(tx, &edited)
	}

	v := d.Verdict()
	e.Type = domain.HookItemDecided
	e.Action = v.Action
	e.Reason = v.Reason
	e.Labels = v.Labels
	e.Messages = m.Messages
	if e.Action == domain.ActionHold {
		e.Type = domain.HookItemHeld
	}
	e.Human = d.Ordered()
	e.ID = eventID(ev, e.Type)
	e.Decision = d.ID
	e.Undone = m.Undone
	e.Caller = d.Origin() == domain.OriginCaller && !m.Undone
	e.Statement = d.Statement()
	s.publish(tx, &e)
	return nil
}

// externalRef returns the identifiers and the type of external content, without its text.
func externalRef(t *domain.OutsideText) *domain.OutsideText {
	if t == nil {
		return nil
	}
	return &domain.OutsideText{Space: t.Space, Key: t.Key, Writer: t.Writer, Link: t.Link, Type: t.Type}
}

func (s *service) disputed(tx *shard.Tx, ev *domain.Event, d *domain.Disputed) error {
	e := domain.WebhookEvent{
		Type:    domain.HookItemReported,
		At:      ev.At,
		Kind:    d.Item,
		Subject: d.Subject,
		Rev:     d.Rev,
		Post:    d.Post,
		Author:  d.Author,
		Outside: externalRef(d.Text),
		Space:   d.Space,
	}
	if d.Kind == domain.TicketAppeal {
		e.Type = domain.HookItemAppealed
	}
	e.ID = eventID(ev, e.Type)
	s.publish(tx, &e)
	return nil
}

func (s *service) noticeDecided(tx *shard.Tx, ev *domain.Event, n *domain.LegalNoticeDecided) error {
	d := &n.About
	s.publish(tx, &domain.WebhookEvent{
		ID:      eventID(ev, domain.HookNoticeDecided),
		Type:    domain.HookNoticeDecided,
		At:      ev.At,
		Kind:    d.Item,
		Subject: d.Subject,
		Rev:     d.Rev,
		Post:    d.Post,
		Author:  d.Author,
		Outside: d.Text,
		Space:   d.Space,
		Notice:  n.Result,
		Undone:  n.Result.Outcome == "",
	})
	return nil
}

// withdrawn reports that an author deleted a post or comment. The end of external content's retention is no deletion,
// and events from before format 6 lack the revision and the space.
func (s *service) withdrawn(tx *shard.Tx, ev *domain.Event, w *domain.Withdrawn) error {
	if w.HadReasons {
		eachEventAbout(tx, w.Subject, removeReason)
	}
	if w.Kind != domain.KindText && w.Rev > 0 && !w.ImportUndone && !w.Imported {
		s.publish(tx, &domain.WebhookEvent{
			ID:      eventID(ev, domain.HookItemDeleted),
			Type:    domain.HookItemDeleted,
			At:      ev.At,
			Kind:    w.Kind,
			Subject: w.Subject,
			Rev:     w.Rev,
			Post:    w.Post,
			Author:  w.Author,
			Space:   w.Space,
		})
	}
	return nil
}

// userChanged queues webhook events for suspensions. UserChanged carries the whole account after any change, so the
// suspension is compared with the one that was last reported.
func (s *service) userChanged(tx *shard.Tx, ev *domain.Event, c *domain.UserChanged) error {
	if c.User.Removed {
		defer eachEventAbout(tx, c.User.ID, removeReason)
	}
	key := at(tableSuspended, c.User.ID[:])
	var told time.Time
	tx.Get(key, &told)
	now := c.User.Suspension
	e := domain.WebhookEvent{At: ev.At, Author: c.User.ID}
	switch {
	case now.Active(ev.At) && !now.Until.Equal(told):
		tx.Put(key, now.Until)
		e.Type = domain.HookAccountSuspended
		e.Reason = now.Reason
		e.Until = now.Until
	case !now.Active(ev.At) && !told.IsZero():
		tx.Delete(key)
		if !ev.At.Before(told) { // the suspension expired at the time already reported
			return nil
		}
		e.Type = domain.HookAccountRestored
	default:
		return nil
	}

	e.ID = eventID(ev, e.Type)
	if !c.Imported {
		s.publish(tx, &e)
	}
	return nil
}

// pluginChanged queues a webhook event when a version starts or stops running, changes its role or configuration, or is
// quarantined.
func (s *service) pluginChanged(tx *shard.Tx, ev *domain.Event, p *domain.PluginChanged) error {
	c := &p.Change
	e := domain.WebhookEvent{
		Type:    domain.HookRuleChanged,
		At:      ev.At,
		Rule:    c.Name,
		Version: c.Version,
		State:   string(c.To),
		Reason:  c.Why,
		Until:   c.Until,
	}
	switch {
	case c.To == domain.VersionQuarantined || c.GivenUp != "":
		e.Type = domain.HookRuleQuarantined
	case !judges(c.From) && !judges(c.To):
		return nil
	}
	e.ID = eventID(ev, e.Type+c.Name)
	s.publish(tx, &e)
	return nil
}

func judges(s domain.VersionState) bool {
	return s == domain.VersionActive || s == domain.VersionCanary || s == domain.VersionShadow
}
