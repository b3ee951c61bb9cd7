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
	maxMails     = 256 // queued, being sent, or awaiting a retry on this node
	mailWorkers  = 2
	mailTimeout  = 30 * time.Second
	storeTimeout = 5 * time.Second
	// mailLease is how long an email is reserved for the node that claimed it.
	mailLease = time.Minute
	// mailPollInterval is how often a node looks for emails that other nodes have abandoned.
	mailPollInterval = 20 * time.Second
)

// mailDelays are the delays before each retry. They cover greylisting, which lasts minutes, and a full mailbox. Retries
// during an outage of the mail server do not count.
var mailDelays = []time.Duration{10 * time.Second, time.Minute, 5 * time.Minute, 20 * time.Minute,
	time.Hour, 4 * time.Hour, 12 * time.Hour}

// mailStore stores pending emails for the whole cluster.
type mailStore interface {
	KeepMail(ctx context.Context, c domain.KeepMail) error
	Mails(ctx context.Context, by time.Time) ([]domain.Mail, error)
}

// Outbox sends email in the background. Unsent emails are stored in the cluster, so that any node can continue after
// this one stops. Only a cluster whose format predates the queue sends emails from memory.
type Outbox struct {
	log    *slog.Logger
	now    func() time.Time
	store  mailStore            // nil: emails are only held in memory
	health domain.HealthService // detects outages
	// send delivers an email. It calls begin once the mail server is reachable, and aborts if begin fails. Unavailable
	// errors are retried.
	send   func(ctx context.Context, m *domain.Mail, begin func() error) error
	name   func(address string) string // identifies a recipient in the log
	Delays []time.Duration             // read-only after start
	queue  chan *domain.Mail
	wakeup chan struct{} // capacity 1
	cancel context.CancelFunc
	done   sync.WaitGroup

	capacity int    // emails that this node holds at once, at most maxMails
	onEmpty  func() // called with mu held when the last one is done; may be nil

	mu       sync.Mutex
	held     int       // emails that are queued, being sent, or awaiting a retry on this node
	waiting  int       // held emails that await a retry
	failedAt time.Time // of the last attempt that can be retried
	stopping bool
	idle     chan struct{} // closed when stopping, and nothing is queued or being sent
}

func newOutbox(log *slog.Logger, now func() time.Time) *Outbox {
	return &Outbox{
		log:      log,
		now:      now,
		Delays:   mailDelays,
		queue:    make(chan *domain.Mail, maxMails),
		wakeup:   make(chan struct{}, 1),
		idle:     make(chan struct{}),
		capacity: maxMails,
	}
}

// start launches the workers, which run until stop is called.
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
	if o.store != nil {
		o.done.Go(func() { o.watch(ctx) })
	}
}

func (o *Outbox) newID() domain.ID { return domain.NewID(0, o.now(), edge.Entropy()) }

// saveState stores an email's delivery state in the cluster. After an error, this node no longer owns the stored email.
func (o *Outbox) saveState(m *domain.Mail, done bool) error {
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	m.Change++
	return o.store.KeepMail(ctx, domain.KeepMail{Mail: *m, Done: done})
}

// logDropped logs that an email will not be delivered.
func (o *Outbox) logDropped(m *domain.Mail, why string) {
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

// errLeaseLost means that another node is handling the email, or will claim it later.
var errLeaseLost = errors.New("another node is handling the email")

// run makes one delivery attempt, and then schedules a local retry or releases the email's slot.
func (o *Outbox) run(ctx context.Context, m *domain.Mail) {
	_, outageBefore := o.outage()
	err := o.try(ctx, m)
	_, outageAfter := o.outage()
	if outageBefore && outageAfter && m.Change > 0 && m.Tries > 0 {
		m.Tries-- // this retry does not count
	}
	wait := o.recordAttempt(m, err)

	o.mu.Lock()
	defer o.mu.Unlock()
	if domain.KindOf(err) == domain.Unavailable {
		o.failedAt = o.now()
	}
	switch {
	case wait == 0:
	case o.stopping:
		o.logDropped(m, "the server is shutting down")
	default:
		o.waiting++
		time.AfterFunc(wait, func() { o.requeue(m) })
		return
	}
	o.held--
	if o.held == 0 && o.onEmpty != nil {
		o.onEmpty()
	}
	o.signalIfIdle()
}

// try sends an email. It records the handover in the cluster before the mail server gets the email, which prevents
// duplicates. A panic is returned as an error.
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
		m.Handed = true
		m.Next = o.now().Add(mailLease)
		m.Change++
		// An unknown outcome costs the email, so this write gets enough time to outlast a failover.
		if o.store.KeepMail(ctx, domain.KeepMail{Mail: *m}) != nil {
			return errLeaseLost
		}
		return nil
	})
}

// recordAttempt reschedules or finishes an email after a delivery attempt. It returns the retry delay for an email that
// exists only on this node, and otherwise 0.
func (o *Outbox) recordAttempt(m *domain.Mail, err error) (wait time.Duration) {
	if errors.Is(err, errLeaseLost) {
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
		if m.Change > 0 && o.saveState(m, false) == nil {
			time.AfterFunc(wait, o.wake)
		}
		// This is logged after the write, because only a stored retry survives this node.
		o.log.Info("email delivery failed; will retry", "mail", m.Kind, "account", o.recipient(m), "in", wait.String(),
			"error", err.Error())
		if m.Change == 0 {
			return max(wait, 1)
		}
		return 0
	case err != nil:
		o.logDropped(m, err.Error())
	}
	if m.Change > 0 {
		_ = o.saveState(m, true)
	}
	return 0
}

// requeue queues an email whose local retry delay has passed.
func (o *Outbox) requeue(m *domain.Mail) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.waiting--
	if o.stopping {
		o.logDropped(m, "the server is shutting down")
		o.held--
		return
	}
	o.queue <- m
}

// signalIfIdle wakes stop once nothing is queued or being sent. The caller must hold mu.
func (o *Outbox) signalIfIdle() {
	if o.stopping && o.held == o.waiting {
		select {
		case <-o.idle:
		default:
			close(o.idle)
		}
	}
}

// stop gives the queued emails one attempt, until ctx is done. Emails that exist only on this node and await a retry
// are lost.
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
	o.signalIfIdle()
	o.mu.Unlock()
	select {
	case <-o.idle:
	case <-ctx.Done():
	}
	o.cancel()
	o.done.Wait()
	for len(o.queue) > 0 {
		if m := <-o.queue; m.Change == 0 {
			o.logDropped(m, "the server is shutting down")
		}
	}
}
