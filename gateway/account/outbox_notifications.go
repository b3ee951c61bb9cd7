package account

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxNotificationMails is how many notification emails a node claims at once. It is small, so that they are sent within
// mailLease even if the SMTP server is slow.
const maxNotificationMails = 16

// NotificationOutbox sends the emails in the notification queue. It has its own workers, so a backlog of notifications
// never delays a password reset.
type NotificationOutbox struct{ outbox *Outbox }

// NewNotificationOutbox returns an outbox that passes each due email to send. send must call begin before it hands the
// email to the SMTP server, and stop if that fails. An Unavailable error is retried.
func NewNotificationOutbox(e *edge.Edge,
	send func(ctx context.Context, m *domain.Mail, begin func() error) error) NotificationOutbox {
	o := newOutbox(e.Log, e.Now)
	o.store = notificationKeeper{e}
	o.health = e.Services.Checks
	o.send = send
	o.capacity, o.onEmpty = maxNotificationMails, o.wake
	return NotificationOutbox{o}
}

// Start starts the workers.
func (n NotificationOutbox) Start() { n.outbox.start() }

// Stop waits for the claimed emails to be sent, until ctx ends.
func (n NotificationOutbox) Stop(ctx context.Context) { n.outbox.stop(ctx) }

// Wake looks for due emails now.
func (n NotificationOutbox) Wake() { n.outbox.wake() }

type notificationKeeper struct{ *edge.Edge }

func (k notificationKeeper) KeepMail(ctx context.Context, c domain.KeepMail) error {
	return k.Services.Users.KeepMail(ctx, c)
}

func (k notificationKeeper) Mails(ctx context.Context, by time.Time) ([]domain.Mail, error) {
	return k.Services.NotificationQueue.DueNotifications(ctx, by)
}
