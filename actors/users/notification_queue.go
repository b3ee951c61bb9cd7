package users

import (
	"context"
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Tables of the notification email queue, all in mailSlot. They hold IDs and times, but no text and no addresses. Every
// row that names a user or an item expires within domain.NotificationWindow, or domain.MailLife if it is an email.
const (
	tableNotificationMail = 'Q' // mail ID → Mail
	tableDue              = 'D' // Mail.Next(8), mail ID → nothing
	tableNotified         = 'K' // user ID, subject ID, versionOf → when to forget that the user was notified
	tableEmailHistory     = 'L' // user ID → emailHistory
	tableNotifiedUpTo     = 'C' // service, shard(2) → Position
)

const maxDue = 32 // emails in one response

func notificationMailKey(id domain.ID) shard.Key {
	return shard.KeyAt(tableNotificationMail, mailSlot, id[:])
}

func dueKey(m *domain.Mail) shard.Key {
	return shard.KeyAt(tableDue, mailSlot, int64Bytes(m.Next.UnixMilli()), m.ID[:])
}

func int64Bytes(n int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }

func notifiedUpToKey(log *domain.Position) shard.Key {
	key := shard.KeyAt(tableNotifiedUpTo, mailSlot, []byte(log.Service))
	return binary.BigEndian.AppendUint16(key, uint16(log.Shard))
}

// queueKey returns where an email waits, in the queue for its kind.
func queueKey(m *domain.Mail) shard.Key {
	if m.Kind == domain.NotificationMail || m.Kind == domain.DigestMail {
		return notificationMailKey(m.ID)
	}
	return mailKey(m.ID)
}

func putMail(tx *shard.Tx, m *domain.Mail) {
	key := queueKey(m)
	tx.Put(key, m)
	if key.Table() == tableNotificationMail {
		tx.Put(dueKey(m), struct{}{})
	}
}

func deleteMail(tx *shard.Tx, m *domain.Mail) {
	key := queueKey(m)
	tx.Delete(key)
	if key.Table() == tableNotificationMail {
		tx.Delete(dueKey(m))
	}
}

func (s *service) queueNotifications(tx *shard.Tx, c *domain.QueueNotifications) (none struct{}, err error) {
	for i := range c.Notifications {
		n := &c.Notifications[i]
		notified := shard.KeyAt(tableNotified, mailSlot, n.User[:], n.Subject[:], versionOf(n))
		if !tx.Has(notified) && queueNotification(tx, n) {
			tx.Put(notified, tx.At().Add(domain.NotificationWindow))
		}
	}
	if c.Done.Service != "" {
		tx.Put(notifiedUpToKey(&c.Done), c.Done)
	}
	return none, nil
}

// queueNotification reports whether the notification will be part of an email.
func queueNotification(tx *shard.Tx, n *domain.AddressedNotification) bool {
	if n.Daily || !chargeFloodLimits(tx, n) {
		return addToDigest(tx, n)
	}
	putMail(tx, newMail(tx, domain.NotificationMail, n, tx.At().Add(n.Delay)))
	return true
}

func newMail(tx *shard.Tx, kind string, n *domain.AddressedNotification, due time.Time) *domain.Mail {
	id := domain.NewID(mailSlot, tx.At(), domain.Hash64(n.User[:], n.Subject[:], versionOf(n)))
	return &domain.Mail{
		ID:            id,
		Kind:          kind,
		User:          n.User,
		Next:          due,
		Until:         due.Add(domain.MailLife),
		Change:        1,
		Notifications: []domain.EmailNotification{n.EmailNotification},
	}
}

func (s *service) notifiedUpTo(v *shard.View, log *domain.Position) (done domain.Position, err error) {
	v.Get(notifiedUpToKey(log), &done)
	return done, nil
}

func (s *service) dueNotifications(v *shard.View, q *byTime) (due []domain.Mail, err error) {
	v.Scan(shard.KeyAt(tableDue, mailSlot), func(k shard.Key, _ func(any)) bool {
		if int64(binary.BigEndian.Uint64(k[3:])) > q.At.UnixMilli() {
			return false
		}
		var m domain.Mail
		if v.Get(notificationMailKey(domain.ID(k[3+8:])), &m) {
			due = append(due, m)
		}
		return len(due) < maxDue
	})
	return due, nil
}

// expireMail deletes a notification email that no node has sent, for example because SMTP is no longer configured.
func expireMail(tx *shard.Tx, decode func(any)) {
	var m domain.Mail
	decode(&m)
	if tx.At().After(m.Until) {
		deleteMail(tx, &m)
	}
}

// QueueNotifications implements domain.NotificationQueue.
func (c Client) QueueNotifications(ctx context.Context, cmd domain.QueueNotifications) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, mailSlot, opQueueNotifications, &cmd)
	return err
}

// NotifiedUpTo implements domain.NotificationQueue.
func (c Client) NotifiedUpTo(ctx context.Context, service string, shard int) (domain.Position, error) {
	log := &domain.Position{Service: service, Shard: shard}
	return system.Query[domain.Position](ctx, c.sys, Name, mailSlot, opNotifiedUpTo, log)
}

// DueNotifications implements domain.NotificationQueue.
func (c Client) DueNotifications(ctx context.Context, by time.Time) ([]domain.Mail, error) {
	return system.Query[[]domain.Mail](ctx, c.sys, Name, mailSlot, opDueNotifications, &byTime{by})
}

// versionOf tells the notifications about one subject apart. An approval and its messages have the same Version.
func versionOf(n *domain.AddressedNotification) []byte {
	if n.Message {
		return append(int64Bytes(n.Version), 'm')
	}
	return int64Bytes(n.Version)
}
