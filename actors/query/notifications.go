package query

import (
	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// Notification classes.
const (
	classPost    = 'p' // a decision about the user's post
	classComment = 'c' // a decision about the user's comment
	classReply   = 'r' // a reply to the user's post or comment
	classTicket  = 't' // an update to the user's ticket
	classMention = 'm' // a post or comment that mentions the user
	classMerge   = 'g' // a topic of the user's that was merged
	classMove    = 'v' // a topic of the user's that was moved
	classLike    = 'l' // a post or comment of the user's that others like
	classMessage = 'x' // the rules' messages about a post or comment of the user's
	classThread  = 'f' // a comment in a followed thread; never stored
	classSpace   = 'a' // a post or comment in a followed space; never stored
	classReview  = 'h' // a ticket for held content in a followed space; never stored
)

// trimEvery is the number of notifications that are written for a user between checks of the list's length.
const trimEvery = 256

// A note identifies a notification, apart from its time.
type note struct {
	user    domain.ID
	class   byte
	subject domain.ID
	post    domain.ID
}

func appendNoticeKey(b []byte, user domain.ID, at place) []byte {
	return at.append(append(append(b, kindNotice), user[:]...))
}

// outcomeNoticeTime returns the time in ms of the author's notification about the item's outcome, or 0 if there is
// none.
func (s itemSummary) outcomeNoticeTime() int64 {
	if !s.present || s.status == domain.Pending {
		return 0
	}
	return s.reviewed
}

// notifiesAuthor reports whether a change of the item to now changes one of its author's notifications about it.
func (s itemSummary) notifiesAuthor(now itemSummary) bool {
	return s.outcomeNoticeTime() != now.outcomeNoticeTime() || s.messaged != now.messaged
}

// replyNoticeTime returns the time in ms of the notification about a reply that was written at the given time, or 0 if
// there is none.
func (s itemSummary) replyNoticeTime(written int64) int64 {
	if !s.visible {
		return 0
	}
	return max(written, s.reviewed)
}

// noticeItem updates an author's notifications about the outcome of their item, and about the rules' messages.
func (c *change) noticeItem(b *pebble.Batch, n note, before, now itemSummary) error {
	messages := note{user: n.user, class: classMessage, subject: messageSubject(n.subject), post: n.post}
	if err := c.updateNotice(b, messages, before.messaged, now.messaged); err != nil {
		return err
	}
	return c.updateNotice(b, n, before.outcomeNoticeTime(), now.outcomeNoticeTime())
}

func (c *change) noticeReply(b *pebble.Batch, n note, written int64, before, now itemSummary) error {
	return c.updateNotice(b, n, before.replyNoticeTime(written), now.replyNoticeTime(written))
}

// updateNotice creates, moves or deletes a notification, given its old and new times. A time of 0 means that the
// notification does not exist.
func (c *change) updateNotice(b *pebble.Batch, n note, before, now int64) error {
	if before == now {
		return nil
	}
	if before != 0 {
		c.key = appendNoticeKey(c.key[:0], n.user, place{before, n.subject})
		if err := b.Delete(c.key, nil); err != nil {
			return err
		}
	}
	if now == 0 {
		return nil
	}
	if err := c.trimNotices(b, n.user, n.subject); err != nil {
		return err
	}

	c.key = appendNoticeKey(c.key[:0], n.user, place{now, n.subject})
	c.buf = append(append(c.buf[:0], n.class), n.post[:]...)
	return b.Set(c.key, c.buf, nil)
}

// trimNotices deletes all but a user's newest notifications, once per trimEvery writes. For a user who is not in the
// cache, the count starts at a pseudorandom value, so that the rate does not depend on the number of users.
func (c *change) trimNotices(b *pebble.Batch, user, subject domain.ID) error {
	n, known, _ := c.p.noticed.get(user)
	if !known {
		n = int(domain.Hash64(user[:], subject[:]) % trimEvery)
	}
	c.p.noticed.put(user, (n+1)%trimEvery, 1)
	if n != 0 || c.trimmed[user] {
		return nil
	}

	c.trimmed[user] = true
	prefix := appendNoticeKey(nil, user, place{})[:17]
	it, err := c.p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: prefixEnd(prefix)})
	if err != nil {
		return err
	}
	defer it.Close()

	ok := it.Last()
	for i := 1; ok && i < domain.MaxNotices; i++ {
		ok = it.Prev()
	}

	if !ok {
		return it.Error()
	}

	oldest := append([]byte(nil), it.Key()...)
	if !it.Prev() {
		return it.Error()
	}
	return b.DeleteRange(prefix, oldest, nil)
}

// ticketNotice returns the time in ms of a ticket's notification, or 0 if there is none. The outcome of an appeal is
// reported by the item's notification instead.
func ticketNotice(t *domain.Ticket) int64 {
	if t == nil {
		return 0
	}
	if kind, at := t.Notice(); kind != 0 {
		return at.UnixMilli()
	}
	return 0
}

// noticeTicket updates the notifications of a ticket's recipients, including those who were added or removed.
func (c *change) noticeTicket(b *pebble.Batch, s *ticketState) error {
	was := map[domain.ID]bool{}
	is := s.now.NoticeRecipients()
	if s.before != nil {
		was = s.before.NoticeRecipients()
	}
	before := ticketNotice(s.before)
	now := ticketNotice(s.now)
	move := func(user domain.ID) error {
		n := note{user: user, class: classTicket, subject: s.now.ID}
		from := before
		to := now
		if !was[user] {
			from = 0
		}
		if !is[user] {
			to = 0
		}
		return c.updateNotice(b, n, from, to)
	}
	for user := range was {
		if err := move(user); err != nil {
			return err
		}
	}

	for user := range is {
		if !was[user] {
			if err := move(user); err != nil {
				return err
			}
		}
	}
	return nil
}

// putMark advances the time up to which a user has read their notifications.
func (c *change) putMark(d *domain.NoticesRead) error {
	have, known := c.marks[d.User]
	if !known {
		var err error
		if have, err = c.p.mark(d.User); err != nil {
			return err
		}
	}
	if ms := d.UpTo.UnixMilli(); ms > have {
		c.marks[d.User] = ms
	}
	return nil
}

func (c *change) writeMarks(b *pebble.Batch) error {
	for user, ms := range c.marks {
		if err := b.Set(idKey(kindRead, user), appendMS(nil, ms), nil); err != nil {
			return err
		}
	}
	return nil
}

// mark returns the time in ms up to which a user has read their notifications.
func (p *Projection) mark(user domain.ID) (int64, error) {
	v, ok, err := p.get(idKey(kindRead, user))
	if err != nil || !ok {
		return 0, err
	}
	if len(v) != 8 {
		return 0, errFormat
	}
	return readMS(v), nil
}
