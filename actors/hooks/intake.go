package hooks

import (
	"encoding/binary"
	"time"

	"ticketing"
	"ticketing/runtime/shard"
)

// eventID names what a webhook tells of an event of a service. It is the same when that is delivered once more.
func eventID(ev *ticketing.Event, what string) ticketing.ID {
	from := binary.BigEndian.AppendUint64(nil, ev.Seq)
	return ticketing.NewID(0, ev.At, ticketing.Hash64([]byte(what), ev.Subject[:], ev.Author[:], from))
}

// moderated tells of a decision, and of a moderator who wrote the text that it is about.
func (s *service) moderated(tx *shard.Tx, ev *ticketing.Event, m *ticketing.Moderated) error {
	d := &m.Decision
	e := ticketing.WebhookEvent{At: ev.At, Kind: d.Kind, Subject: d.Subject, Rev: d.Rev, Post: d.Post, Author: d.Author,
		Outside: named(m.Text), Space: d.Space}
	if d.Editor != nil && d.Ticket.IsZero() {
		edited := e
		edited.Type = ticketing.HookItemEdited
		edited.ID = eventID(ev, edited.Type)
		s.tell(tx, &edited)
	}
	v := d.Verdict()
	e.Type, e.Action, e.Reason, e.Labels = ticketing.HookItemDecided, v.Action, v.Reason, v.Labels
	if e.Action == ticketing.ActionHold {
		e.Type = ticketing.HookItemHeld
	}
	e.ID, e.Decision, e.Human, e.Undone = eventID(ev, e.Type), d.ID, !d.By.IsZero(), m.Undone
	s.tell(tx, &e)
	return nil
}

// named is what another system calls its text, without the text.
func named(t *ticketing.OutsideText) *ticketing.OutsideText {
	if t == nil {
		return nil
	}
	return &ticketing.OutsideText{Space: t.Space, Key: t.Key, Writer: t.Writer, Link: t.Link}
}

func (s *service) disputed(tx *shard.Tx, ev *ticketing.Event, d *ticketing.Disputed) error {
	e := ticketing.WebhookEvent{Type: ticketing.HookItemReported, At: ev.At, Kind: d.Item, Subject: d.Subject, Rev: d.Rev,
		Post: d.Post, Author: d.Author, Outside: named(d.Text), Space: d.Space}
	if d.Kind == ticketing.TicketAppeal {
		e.Type = ticketing.HookItemAppealed
	}
	e.ID = eventID(ev, e.Type)
	s.tell(tx, &e)
	return nil
}

// withdrawn reports that an author deleted a post or comment. The end of external content's retention is no deletion,
// and events from before Format6 lack the revision and the space.
func (s *service) withdrawn(tx *shard.Tx, ev *ticketing.Event, w *ticketing.Withdrawn) error {
	if w.Kind != ticketing.KindText && w.Rev > 0 {
		s.tell(tx, &ticketing.WebhookEvent{ID: eventID(ev, ticketing.HookItemDeleted), Type: ticketing.HookItemDeleted,
			At: ev.At, Kind: w.Kind, Subject: w.Subject, Rev: w.Rev, Post: w.Post, Author: w.Author, Space: w.Space})
	}
	return nil
}

// userChanged tells of suspensions. The event says what an account is like after any change of it, so it is compared
// with what receivers were told.
func (s *service) userChanged(tx *shard.Tx, ev *ticketing.Event, c *ticketing.UserChanged) error {
	key := at(tableSuspended, c.User.ID[:])
	var told time.Time
	tx.Get(key, &told)
	now := c.User.Suspension
	e := ticketing.WebhookEvent{At: ev.At, Author: c.User.ID}
	switch {
	case now.Active(ev.At) && !now.Until.Equal(told):
		tx.Put(key, now.Until)
		e.Type, e.Reason, e.Until = ticketing.HookAccountSuspended, now.Reason, now.Until
	case !now.Active(ev.At) && !told.IsZero():
		tx.Delete(key)
		if !ev.At.Before(told) { // it has ended by itself, as was told
			return nil
		}
		e.Type = ticketing.HookAccountRestored
	default:
		return nil
	}
	e.ID = eventID(ev, e.Type)
	s.tell(tx, &e)
	return nil
}

// pluginChanged tells of versions that begin or cease to judge, or do so otherwise than before.
func (s *service) pluginChanged(tx *shard.Tx, ev *ticketing.Event, p *ticketing.PluginChanged) error {
	c := &p.Change
	e := ticketing.WebhookEvent{Type: ticketing.HookRuleChanged, At: ev.At, Rule: c.Name, Version: c.Version,
		State: string(c.To), Reason: c.Why, Until: c.Until}
	switch {
	case c.To == ticketing.VersionQuarantined || c.GivenUp != "":
		e.Type = ticketing.HookRuleQuarantined
	case !judges(c.From) && !judges(c.To):
		return nil
	}
	e.ID = eventID(ev, e.Type+c.Name)
	s.tell(tx, &e)
	return nil
}

func judges(s ticketing.VersionState) bool {
	return s == ticketing.VersionActive || s == ticketing.VersionCanary || s == ticketing.VersionShadow
}
