package node

import (
	"context"
	"errors"
	"time"

	"ticketing/actors/comments"
	"ticketing/actors/posts"
	"ticketing/actors/tickets"
	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	emailConsumer = "emails"
	emailPollWait = 30 * time.Second
	emailRetry    = time.Second
	// emailCheckpoint is how often the position in a log is saved. The next leader repeats the events since then.
	emailCheckpoint = 10 * time.Second
	maxEmailDelay   = 24 * time.Hour
)

// causesEmail reports whether an event can lead to a notification email.
func causesEmail(ev *domain.Event) bool {
	switch ev.Type {
	case domain.EvPostModerated, domain.EvPostEdited, domain.EvCommentModerated, domain.EvCommentEdited,
		domain.EvTicketOpened, domain.EvTicketChanged, domain.EvTicketDecided, domain.EvSanctionChanged,
		domain.EvThreadMerged:
		return true
	}
	return false
}

// dispatchEmails turns events into notification emails while this node leads the shard that holds the email queue.
// A node without SMTP does nothing.
func (n *Node) dispatchEmails(running context.Context) {
	if n.mail == nil {
		return
	}
	started := n.opts.Now()
	for _, service := range []string{posts.Name, comments.Name, tickets.Name} {
		for i := range n.sys.Shards(service) {
			feed := &emailFeed{n: n, service: service, index: i, started: started}
			n.running.Go(func() { feed.run(running) })
		}
	}
}

// emailFeed reads one event log. It is not a registered consumer, so it never keeps a log from being trimmed.
type emailFeed struct {
	n       *Node
	service string
	index   int
	started time.Time // when the node started
}

func (f *emailFeed) leads() bool {
	queue := f.n.sys.Shard(users.Name, 0).Local()
	return queue != nil && queue.Leading() && f.n.Format() >= domain.Format6 && !f.n.catchingUp()
}

func (f *emailFeed) run(ctx context.Context) {
	for ctx.Err() == nil {
		if f.leads() {
			err := f.follow(ctx)
			passing := errors.Is(err, shard.ErrNoLog) || domain.KindOf(err) == domain.Unavailable || ctx.Err() != nil
			if err != nil && !passing {
				f.n.log.Error("failed to queue notification emails", "producer", f.service, "shard", f.index,
					"error", err)
			}
		}
		f.n.pause(ctx, emailRetry)
	}
}

func (f *emailFeed) follow(ctx context.Context) error {
	at, err := f.resume(ctx)
	consumer := shard.Consumer{Service: emailConsumer, Want: causesEmail}
	var saved domain.Position
	var savedAt time.Time
	for err == nil && f.leads() {
		if done := f.position(at); done != saved && f.n.opts.Now().Sub(savedAt) >= emailCheckpoint {
			if err := f.n.users.QueueNotifications(ctx, domain.QueueNotifications{Done: done}); err != nil {
				return err
			}
			saved, savedAt = done, f.n.opts.Now()
		}
		var events []domain.Event
		events, at, err = feeds{f.n}.Poll(ctx, f.service, f.index, consumer, at, at.Seq, emailPollWait)
		if err != nil || len(events) == 0 || !f.leads() {
			continue
		}
		last := shard.Cursor{Epoch: at.Epoch, Seq: events[len(events)-1].Seq}
		if err = f.n.lists.Wait(ctx, f.position(last)); err == nil {
			err = f.n.gateway.QueueEmails(ctx, events)
		}
	}
	return err
}

func (f *emailFeed) position(c shard.Cursor) domain.Position {
	return domain.Position{Service: f.service, Shard: f.index, Epoch: c.Epoch, Seq: c.Seq}
}

// resume returns the saved position. Without one for this log, as after an upgrade or a restore, it skips everything
// that happened before the node started. It also skips events that were trimmed or are older than maxEmailDelay.
func (f *emailFeed) resume(ctx context.Context) (shard.Cursor, error) {
	done, err := f.n.users.NotifiedUpTo(ctx, f.service, f.index)
	if err != nil {
		return shard.Cursor{}, err
	}
	oldest, head, err := feeds{f.n}.Window(ctx, f.service, f.index, f.n.opts.Now().Add(-maxEmailDelay))
	if err != nil {
		return shard.Cursor{}, err
	}
	if done.Service != "" && done.Epoch == head.Epoch {
		return shard.Cursor{Epoch: done.Epoch, Seq: max(done.Seq, oldest.Seq)}, nil
	}
	from, _, err := feeds{f.n}.Window(ctx, f.service, f.index, f.started)
	return from, err
}
