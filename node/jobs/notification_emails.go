package jobs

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
	"ticketing/runtime/system"
)

const (
	// EmailConsumer is the name under which the email job polls event logs.
	EmailConsumer = "emails"
	emailPollWait = 30 * time.Second
	emailRetry    = time.Second
	// emailCheckpoint is how often the position in a log is saved. The next leader repeats the events since then.
	emailCheckpoint = 10 * time.Second
	maxEmailDelay   = 24 * time.Hour
)

// CausesEmail reports whether an event can lead to a notification email, or end a guest's wait for one.
func CausesEmail(ev *domain.Event) bool {
	switch ev.Type {
	case domain.EvPostModerated, domain.EvPostEdited, domain.EvCommentModerated, domain.EvCommentEdited,
		domain.EvTicketOpened, domain.EvTicketChanged, domain.EvTicketDecided, domain.EvSanctionChanged,
		domain.EvThreadMerged, domain.EvThreadMoved, domain.EvCommentDeleted:
		return true
	}
	return false
}

// NotificationEmails returns a job for each event log. It turns events into emails while this node leads the shard that
// holds the email queue.
func (r *Runner) NotificationEmails() []Job {
	var all []Job
	started := r.Now()
	for _, service := range []string{posts.Name, comments.Name, tickets.Name} {
		for i := range r.System.Shards(service) {
			feed := &emailFeed{r: r, service: service, index: i, started: started}
			all = append(all, Job{
				Name:  "notification emails for " + system.Name(service, i),
				Every: emailRetry,
				Retry: emailRetry,
				Ready: feed.leads,
				Step:  feed.step,

				Continuous: true,
			})
		}
	}
	return all
}

// emailFeed reads one event log. It is not a registered consumer, so it never keeps a log from being trimmed.
type emailFeed struct {
	r       *Runner
	service string
	index   int
	started time.Time // when the node started
}

func (f *emailFeed) leads() bool { return f.r.leadsEmailQueue() }

func (r *Runner) leadsEmailQueue() bool {
	queue := r.System.Shard(users.Name, 0).Local()
	return queue != nil && queue.Leading() && !r.CatchingUp()
}

func (f *emailFeed) step(ctx context.Context) (more bool, err error) {
	if err := f.follow(ctx); !errors.Is(err, shard.ErrNoLog) {
		return false, err
	}
	return false, nil
}

func (f *emailFeed) follow(ctx context.Context) error {
	at, err := f.resume(ctx)
	consumer := shard.Consumer{Service: EmailConsumer, Want: CausesEmail}
	var saved domain.Position
	var savedAt time.Time
	for err == nil && f.leads() {
		if done := f.position(at); done != saved && f.r.Now().Sub(savedAt) >= emailCheckpoint {
			if err := f.r.Users.QueueNotifications(ctx, domain.QueueNotifications{Done: done}); err != nil {
				return err
			}
			saved, savedAt = done, f.r.Now()
		}
		var events []domain.Event
		events, at, err = f.r.Feeds.Poll(ctx, f.service, f.index, consumer, at, at.Seq, emailPollWait)
		if err != nil || len(events) == 0 || !f.leads() {
			continue
		}
		last := shard.Cursor{Epoch: at.Epoch, Seq: events[len(events)-1].Seq}
		if err = f.r.ReadModel.Wait(ctx, f.position(last)); err == nil {
			err = f.r.Gateway.QueueEmails(ctx, events)
		}
	}
	return err
}

func (f *emailFeed) position(c shard.Cursor) domain.Position {
	return c.In(f.service, f.index)
}

// resume returns the saved position. Without one for this log, as after an upgrade or a restore, it skips everything
// that happened before the node started. It also skips events that were trimmed or are older than maxEmailDelay.
func (f *emailFeed) resume(ctx context.Context) (shard.Cursor, error) {
	done, err := f.r.Users.NotifiedUpTo(ctx, f.service, f.index)
	if err != nil {
		return shard.Cursor{}, err
	}
	oldest, head, err := f.r.Feeds.Window(ctx, f.service, f.index, f.r.Now().Add(-maxEmailDelay))
	if err != nil {
		return shard.Cursor{}, err
	}
	if done.Service != "" && done.Epoch == head.Epoch {
		return shard.Cursor{Epoch: done.Epoch, Seq: max(done.Seq, oldest.Seq)}, nil
	}
	from, _, err := f.r.Feeds.Window(ctx, f.service, f.index, f.started)
	return from, err
}
