package account

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	maxMails    = 256 // queued, being sent, or waiting here for another try
	mailWorkers = 2
	mailTimeout = 30 * time.Second
	keepTimeout = 5 * time.Second
	// mailTurn is for how long a mail is left to the node that took it up.
	mailTurn = time.Minute
	// mailsEvery is how often a node looks for mails that others have left.
	mailsEvery = 20 * time.Second
)

// mailDelays are the times before the second try, the third, …: greylisting lets a mail in after some minutes, and a
// mail server that is down comes back within hours.
var mailDelays = []time.Duration{10 * time.Second, time.Minute, 5 * time.Minute, 20 * time.Minute,
	time.Hour, 4 * time.Hour, 12 * time.Hour}

// mailKeeper keeps mails that wait, for all nodes.
type mailKeeper interface {
	KeepMail(ctx context.Context, c domain.KeepMail) error
	Mails(ctx context.Context, by time.Time) ([]domain.Mail, error)
}

// Outbox sends mail off the requests' path. The cluster keeps what is not sent yet: when this node ends, it or another
// one goes on. What the cluster does not take is tried again from here, as long as the node runs.
type Outbox struct {
	log  *slog.Logger
	now  func() time.Time
	kept mailKeeper // nil: nothing is kept
	// send sends a mail. It calls begin when the mail system is there, and goes no further if that fails. Unavailable
	// is worth another try.
	send   func(ctx context.Context, m *domain.Mail, begin func() error) error
	name   func(address string) string // for the log
	Delays []time.Duration             // nobody changes it after start
	queue  chan *domain.Mail
	look   chan struct{} // has room for one
	cancel context.CancelFunc
	done   sync.WaitGroup

	capacity int    // emails that this node holds at once, at most maxMails
	onEmpty  func() // called with mu held when the last one is done; may be nil

	mu       sync.Mutex
	held     int // mails that are queued, being sent, or waiting here
	waiting  int // of these: for another try
	stopping bool
	idle     chan struct{} // closed when stopping, and nothing is queued or being sent
}

func newOutbox(log *slog.Logger, now func() time.Time) *Outbox {
	return &Outbox{log: log, now: now, Delays: mailDelays, queue: make(chan *domain.Mail, maxMails),
		look: make(chan struct{}, 1), idle: make(chan struct{}), capacity: maxMails}
}

// start runs the workers until stop.
func (o *Outbox) start() {
	ctx, cancel := context.WithCancel(context.Background())
	o.mu.Lock()
	defer o.mu.Unlock()
	o.cancel = cancel
	for range mailWorkers {
		o.done.Go(func() {
			for {
				select {
				case <-ctx.Done():
					return
				case m := <-o.queue:
					o.run(ctx, m)
				}
			}
		})
	}
	if o.kept != nil {
		o.done.Go(func() { o.watch(ctx) })
	}
}

// add sends a mail as soon as there is time. When it returns, the mail outlives this node, if the cluster can keep it.
func (o *Outbox) add(m domain.Mail) {
	if m.ID.IsZero() {
		m.ID = o.newID()
	}
	o.keep(&m)
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.stopping || o.held >= o.capacity {
		if m.Change == 0 {
			o.lost(&m, "the email queue is full")
		}
		return // if it is kept, its turn comes
	}
	o.held++
	o.queue <- &m
}

func (o *Outbox) newID() domain.ID { return domain.NewID(0, o.now(), edge.Entropy()) }

// keep has the cluster keep a mail that it does not know.
func (o *Outbox) keep(m *domain.Mail) {
	if o.kept == nil || m.Change > 0 {
		return
	}
	m.Next = o.now().Add(mailTurn)
	if err := o.change(m, false); err != nil {
		m.Change = 0
		o.log.Debug("failed to persist email; queued on this node only", "mail", m.Kind, "error", err.Error())
	}
}

// change tells the cluster how it stands with a mail. An error says that this node has nothing to do with it any more.
func (o *Outbox) change(m *domain.Mail, done bool) error {
	ctx, cancel := context.WithTimeout(context.Background(), keepTimeout)
	defer cancel()
	m.Change++
	return o.kept.KeepMail(ctx, domain.KeepMail{Mail: *m, Done: done})
}

// lost says that somebody does not get a mail.
func (o *Outbox) lost(m *domain.Mail, why string) {
	o.log.Warn("email dropped", "mail", m.Kind, "account", o.recipient(m), "asked", m.ID.Time(), "tries", m.Tries,
		"error", why)
}

// recipient identifies an email's recipient in the log. A notification has no address until it is sent.
func (o *Outbox) recipient(m *domain.Mail) string {
	if m.To == "" {
		return m.User.String()
	}
	return o.name(m.To)
}

// errLeft says that another node takes care of a mail, or will.
var errLeft = errors.New("another node is handling the email")

// run tries to send a mail, and sees to what comes after.
func (o *Outbox) run(ctx context.Context, m *domain.Mail) {
	wait := o.settle(m, o.try(ctx, m))
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case wait == 0:
	case o.stopping:
		o.lost(m, "the server is shutting down")
	default:
		o.waiting++
		time.AfterFunc(wait, func() { o.again(m) })
		return
	}
	o.held--
	if o.held == 0 && o.onEmpty != nil {
		o.onEmpty()
	}
	o.rest()
}

// try sends a mail. Before the mail system gets it, the cluster knows, so that nobody gets it twice. A panic does not
// end the process.
func (o *Outbox) try(ctx context.Context, m *domain.Mail) (err error) {
	ctx, cancel := context.WithTimeout(ctx, mailTimeout)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			err = domain.Errorf(domain.Internal, "panic: %v", p)
		}
	}()
	return o.send(ctx, m, func() error {
		if m.Change == 0 {
			return nil
		}
		m.Handed, m.Next = true, o.now().Add(mailTurn)
		if o.change(m, false) != nil {
			return errLeft
		}
		return nil
	})
}

// settle sees to what follows a try. A mail that waits on this node only is tried again after the time that is
// returned.
func (o *Outbox) settle(m *domain.Mail, err error) (wait time.Duration) {
	if errors.Is(err, errLeft) {
		return 0
	}
	passing := domain.KindOf(err) == domain.Unavailable && m.Tries < len(o.Delays)
	if passing {
		wait = o.Delays[m.Tries]
		m.Next = o.now().Add(wait)
		m.Handed = false
	}
	m.Tries++
	switch {
	case passing && m.Next.Before(m.Until):
		o.log.Info("email delivery failed; will retry", "mail", m.Kind, "account", o.recipient(m), "in", wait.String(),
			"error", err.Error())
		if m.Change == 0 {
			return max(wait, 1)
		}
		if o.change(m, false) == nil {
			time.AfterFunc(wait, o.wake)
		}
		return 0
	case err != nil:
		o.lost(m, err.Error())
	}
	if m.Change > 0 {
		_ = o.change(m, true)
	}
	return 0
}

// again queues a mail that has waited here.
func (o *Outbox) again(m *domain.Mail) {
	o.keep(m)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.waiting--
	if o.stopping {
		if m.Change == 0 {
			o.lost(m, "the server is shutting down")
		}
		o.held--
		return
	}
	o.queue <- m
}

// rest tells stop that nothing is left to do. held: mu
func (o *Outbox) rest() {
	if o.stopping && o.held == o.waiting {
		select {
		case <-o.idle:
		default:
			close(o.idle)
		}
	}
}

// stop lets what is queued have its try until ctx ends. Mails that only this node knows are lost if they wait for
// another.
func (o *Outbox) stop(ctx context.Context) {
	o.mu.Lock()
	if o.cancel == nil || o.stopping {
		o.mu.Unlock()
		return
	}
	o.stopping = true
	if o.waiting > 0 {
		o.log.Warn("dropping queued emails: the server is shutting down", "mails", o.waiting)
	}
	o.rest()
	o.mu.Unlock()
	select {
	case <-o.idle:
	case <-ctx.Done():
	}
	o.cancel()
	o.done.Wait()
	for len(o.queue) > 0 {
		if m := <-o.queue; m.Change == 0 {
			o.lost(m, "the server is shutting down")
		}
	}
}
