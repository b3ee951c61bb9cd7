// Package webhook delivers queued webhook events and retries failed deliveries. Each webhook has its own worker, so a
// slow or unreachable endpoint does not delay the others. Events about the same item are sent in order, and other
// events a few at a time.
package webhook

import (
	"context"
	"log/slog"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

const (
	leadEvery = 250 * time.Millisecond // how often the sender looks whether it is its turn
	lookEvery = 10 * time.Second       // how often it looks at the webhooks without news
	askLimit  = 10 * time.Second       // for an answer of the service
	dropStep  = 1000                   // events that are not sent between two lines in the log
)

// A Spool holds what is to be sent.
type Spool interface {
	Webhooks(ctx context.Context) ([]domain.Webhook, error)
	WebhookEvents(ctx context.Context, q domain.ListWebhookEvents) ([]domain.WebhookEntry, error)
	// Report takes down what became of tries.
	Report(ctx context.Context, r domain.DeliveryReport) (domain.ReportTaken, error)
}

// Options are what a sender needs.
type Options struct {
	Spool  Spool
	Leads  func() bool    // whether it is this node's turn
	Secret func() []byte  // the cluster's, from which webhooks have theirs
	Site   func() string  // where people find the server; empty: it is not known yet, and nothing is sent
	Allow  []netip.Prefix // networks that may be called though they are not public
	Now    func() time.Time
	Log    *slog.Logger
	// Statement puts a statement of reasons into words. If it is nil, events have none.
	Statement func(*domain.Statement) *api.Statement
	// Off tells operators that nothing arrived for so long that a webhook is off.
	Off func(ctx context.Context, w *domain.Webhook)
}

// Sender sends while it is this node's turn.
type Sender struct {
	Options
	client *http.Client
	news   chan struct{} // has room for one
	known  atomic.Pointer[[]domain.Webhook]
}

// Known are the webhooks as this node saw them last; none while it is another's turn.
func (s *Sender) Known() []domain.Webhook {
	if k := s.known.Load(); k != nil {
		return *k
	}
	return nil
}

// New makes a sender. Run starts it.
func New(o Options) *Sender {
	return &Sender{Options: o, client: newClient(o.Allow), news: make(chan struct{}, 1)}
}

// News says that there may be something to send. It does not block.
func (s *Sender) News() {
	select {
	case s.news <- struct{}{}:
	default:
	}
}

// Run sends until ctx ends.
func (s *Sender) Run(ctx context.Context) {
	defer s.client.CloseIdleConnections()
	t := time.NewTicker(leadEvery)
	defer t.Stop()
	workers := crew{}
	defer workers.stop()
	var looked time.Time
	for {
		fresh := false
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-s.news:
			fresh = true
		}
		if !s.Leads() || s.Site() == "" {
			workers.stop()
			s.known.Store(nil)
			looked = time.Time{}
			continue
		}
		if fresh || time.Since(looked) >= lookEvery {
			looked = time.Now()
			s.look(ctx, workers)
		}
	}
}

// look has a worker for every webhook that is on and has an address.
func (s *Sender) look(ctx context.Context, workers crew) {
	asking, cancel := context.WithTimeout(ctx, askLimit)
	defer cancel()
	hooks, err := s.Spool.Webhooks(asking)
	if err != nil {
		s.Log.Debug("failed to load webhooks", "error", err)
		return
	}
	s.complain(hooks)
	s.known.Store(&hooks)
	on := map[domain.ID]bool{}
	for i := range hooks {
		h := &hooks[i]
		if !h.OffSince.IsZero() || h.URL == "" {
			continue
		}
		on[h.ID] = true
		if w := workers[h.ID]; w != nil && w.round == h.Round {
			w.tell(*h)
			continue
		}
		workers.end(h.ID)
		workers[h.ID] = s.start(ctx, *h)
	}
	for id := range workers {
		if !on[id] {
			workers.end(id)
		}
	}
}

// complain logs what operators should know: a receiver that takes nothing, and events that are not sent.
func (s *Sender) complain(hooks []domain.Webhook) {
	before := map[domain.ID]*domain.Webhook{}
	for i, known := 0, s.Known(); i < len(known); i++ {
		before[known[i].ID] = &known[i]
	}
	for i := range hooks {
		h := &hooks[i]
		old := before[hooks[i].ID]
		if old == nil {
			continue
		}
		log := s.Log.With("webhook", h.ID, "url", h.URL)
		switch {
		case old.OffSince.IsZero() && !h.OffSince.IsZero():
			log.Warn("webhook disabled", "why", h.OffReason)
		case old.Dropped == 0 && h.Dropped > 0, h.Dropped/dropStep > old.Dropped/dropStep:
			log.Error("webhook backlog is full; dropping the oldest events", "dropped", h.Dropped)
		case old.FailingAt.IsZero() && !h.FailingAt.IsZero():
			log.Warn("webhook deliveries are failing", "error", h.Failure)
		case !old.FailingAt.IsZero() && h.FailingAt.IsZero():
			log.Info("webhook deliveries recovered")
		}
	}
}

// crew are the workers, by their webhooks.
type crew map[domain.ID]*handle

// handle is how the sender speaks with a worker.
type handle struct {
	round  uint32 // of the webhook: what is sent again is another worker's
	news   chan domain.Webhook
	cancel context.CancelFunc
	done   sync.WaitGroup
}

func (s *Sender) start(ctx context.Context, h domain.Webhook) *handle {
	ctx, cancel := context.WithCancel(ctx)
	w := &handle{round: h.Round, news: make(chan domain.Webhook, 1), cancel: cancel}
	w.done.Go(func() { newWorker(s, h).run(ctx, w.news) })
	return w
}

// tell hands the worker the newest state, in the place of one that it has not looked at.
func (w *handle) tell(h domain.Webhook) {
	select {
	case <-w.news:
	default:
	}
	w.news <- h
}

// end stops a worker and waits for it: what it had begun to send is broken off, and sent again.
func (c crew) end(id domain.ID) {
	if w := c[id]; w != nil {
		w.cancel()
		w.done.Wait()
		delete(c, id)
	}
}

func (c crew) stop() {
	for _, w := range c {
		w.cancel()
	}
	for id := range c {
		c.end(id)
	}
}
