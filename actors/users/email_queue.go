package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableMail holds queued emails: ID → Mail. The queue is small and is kept in one slot, so that the sender polls only
// one shard.
const (
	tableMail = 'm'
	mailSlot  = domain.Slot(0)
	maxMails  = 1000 // per response
)

func mailKey(id domain.ID) shard.Key { return shard.KeyAt(tableMail, mailSlot, id[:]) }

// Mailed reports whether a key belongs to an email queue. A restore drops these keys.
func Mailed(k shard.Key) bool {
	switch k.Table() {
	case tableMail, tableNotificationMail, tableDue, tableNotifiedUpTo:
		return true
	}
	return false
}

type byTime struct {
	At time.Time `cbor:"1,keyasint"`
}

// updateMail updates or deletes a queued email by compare-and-set. It returns Conflict if another node changed the
// email first.
func (s *service) updateMail(tx *shard.Tx, c *domain.KeepMail) (struct{}, error) {
	var have domain.Mail
	stored := tx.Get(queueKey(&c.Mail), &have)
	if c.Mail.Change != have.Change+1 {
		return struct{}{}, domain.Errorf(domain.Conflict, "Another node is handling this email.")
	}
	if stored {
		deleteMail(tx, &have)
	}
	if !c.Done {
		putMail(tx, &c.Mail)
	}
	return struct{}{}, nil
}

func (s *service) mails(v *shard.View, q *byTime) (all []domain.Mail, err error) {
	v.Scan(shard.KeyAt(tableMail, mailSlot), func(_ shard.Key, decode func(any)) bool {
		var m domain.Mail
		decode(&m)
		if !m.Next.After(q.At) {
			all = append(all, m)
		}
		return len(all) < maxMails
	})
	return all, nil
}

// KeepMail implements domain.UserService.
func (c Client) KeepMail(ctx context.Context, cmd domain.KeepMail) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, mailSlot, opKeepMail, &cmd)
	return err
}

// Mails implements domain.UserService.
func (c Client) Mails(ctx context.Context, by time.Time) ([]domain.Mail, error) {
	return system.Query[[]domain.Mail](ctx, c.sys, Name, mailSlot, opMails, &byTime{by})
}
