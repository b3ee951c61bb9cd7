package query

import (
	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// Classes of notices.
const (
	classPost    = 'p' // a post of the user's
	classComment = 'c' // a comment of the user's
	classReply   = 'r' // an answer to something of the user's
	classTicket  = 't' // a ticket of the user's
	classMention = 'm' // a post or comment that mentions the user
	classMerge   = 'g' // a topic of the user's that was merged
	classMove    = 'v' // a topic of the user's that was moved
	classLike    = 'l' // a post or comment of the user's that others like
	classThread  = 'f' // a comment in a followed thread; never stored
	classSpace   = 'a' // a post or comment in a followed space; never stored
	classReview  = 'h' // a ticket for held content in a followed space; never stored
)

// trimEvery is how many notices are written to a user between two looks at how many there are.
const trimEvery = 256

// A note is a notice without its time.
type note struct {
	user    domain.ID
	class   byte
	subject domain.ID
	post    domain.ID
}

func appendNoticeKey(b []byte, user domain.ID, at place) []byte {
	return at.append(append(append(b, kindNotice), user[:]...))
}

// told is when an item's author is told of its outcome, in ms; 0: never.
func (s standing) told() int64 {
	if !s.present || s.status == domain.Pending {
		return 0
	}
	return s.reviewed
}

// answered is when somebody is told of a reply that was written at the given time; 0: never.
func (s standing) answered(written int64) int64 {
	if !s.visible {
		return 0
	}
	return max(written, s.reviewed)
}

func (c *change) noticeItem(b *pebble.Batch, n note, before, now standing) error {
	return c.notice(b, n, before.told(), now.told())
}

func (c *change) noticeReply(b *pebble.Batch, n note, written int64, before, now standing) error {
	return c.notice(b, n, before.answered(written), now.answered(written))
}

// notice moves a notice from one time to another; 0 means that there is none.
func (c *change) notice(b *pebble.Batch, n note, before, now int64) error {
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

// trimNotices removes what is older than a user's newest notices, before every 256th. For a user who is not in the
// cache, the count starts at a pseudorandom value, so that the rate is the same however many users there are.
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
	it, err := c.p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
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

// ticketNotice is when the people of a ticket are told of it, in ms; 0: never. An appeal's outcome reaches
// its author with the item.
func ticketNotice(t *domain.Ticket) int64 {
	if t == nil {
		return 0
	}
	if kind, at := t.Notice(); kind != 0 {
		return at.UnixMilli()
	}
	return 0
}

// noticeTicket moves the notices of a ticket's people, of whom some may have come or gone.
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
		return c.notice(b, n, from, to)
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

// putMark merges up to when a user has read.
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

// mark returns up to when a user has read their notices, in ms.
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
