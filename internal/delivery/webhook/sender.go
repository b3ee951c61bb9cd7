// Package webhook delivers queued webhook events and retries failed deliveries. Each webhook has its own worker, so a
// slow or unreachable endpoint does not delay the others. Events about the same item are sent in order, and other
// events a few at a time. A chat webhook gets messages instead of events, one at a time.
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
	"ticketing/internal/delivery/chat"
)

const (
	leadEvery    = 250 * time.Millisecond // how often the sender checks whether this node is the leader
	pollInterval = 10 * time.Second       // how often it reloads the webhooks without a notification
	spoolTimeout = 10 * time.Second       // for one request to the spool
	dropStep     = 1000                   // dropped events between two log lines
)

// A Spool stores the webhooks and their queued events.
type Spool interface {
	Webhooks(ctx context.Context) ([]domain.Webhook, error)
	SpooledEvents(ctx context.Context, q domain.ListWebhookEvents) ([]domain.WebhookEntry, error)
	// Report saves the results of delivery attempts.
	Report(ctx context.Context, r domain.DeliveryReport) (domain.ReportTaken, error)
}

// Options holds the dependencies of a Sender.
type Options struct {
	Spool  Spool
	Leads  func() bool    // reports whether this node is the leader, which sends the events
	Secret func() []byte  // returns the cluster secret, from which the webhooks' secrets are derived
	Site   func() string  // returns the server's public URL; nothing is sent while it is empty
	Allow  []netip.Prefix // the non-public networks that may be called
	Now    func() time.Time
	Log    *slog.Logger
	// Statement puts a statement of reasons into words. If it is nil, events have none.
	Statement func(*domain.Statement) *api.Statement
	// SpaceName returns a space's name for a chat message, or "" if it cannot be found.
	SpaceName func(ctx context.Context, slug string) string
	// Translate puts chat messages into the language of the staff.
	Translate chat.Translator
	// Paused reports whether a webhook must keep its events for now. If it is nil, none does.
	Paused func(ctx context.Context, w *domain.Webhook) bool
	// Off notifies operators that a webhook was disabled because its deliveries failed for too long.
	Off func(ctx context.Context, w *domain.Webhook)
}

// Sender delivers webhook events while this node is the leader.
type Sender struct {
	Options
	client *http.Client
	news   chan struct{} // has a capacity of one
	known  atomic.Pointer[[]domain.Webhook]
}

// Known returns the webhooks as this node last loaded them, or nil if it is not the leader.
func (s *Sender) Known() []domain.Webhook {
	if k := s.known.Load(); k != nil {
		return *k
	}
	return nil
}

// New returns a sender. Call Run to start it.
func New(o Options) *Sender {
	return &Sender{Options: o, client: newClient(o.Allow), news: make(chan struct{}, 1)}
}

// News notifies the sender that there may be new events. It does not block.
func (s *Sender) News() {
	select {
	case s.news <- struct{}{}:
	default:
	}
}

// Run delivers events until ctx is done.
func (s *Sender) Run(ctx context.Context) {
	defer s.client.CloseIdleConnections()
	t := time.NewTicker(leadEvery)
	defer t.Stop()
	workers := workerSet{}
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
		if fresh || time.Since(looked) >= pollInterval {
			looked = time.Now()
			s.reconcile(ctx, workers)
		}
	}
}

// reconcile reloads the webhooks, and starts or stops workers so that each enabled webhook with a URL has one, unless
// it is paused.
func (s *Sender) reconcile(ctx context.Context, workers workerSet) {
	asking, cancel := context.WithTimeout(ctx, spoolTimeout)
	defer cancel()
	hooks, err := s.Spool.Webhooks(asking)
	if err != nil {
		s.Log.Debug("failed to load webhooks", "error", err)
		return
	}
	s.logChanges(hooks)
	s.known.Store(&hooks)
	on := map[domain.ID]bool{}
	for i := range hooks {
		h := &hooks[i]
		if !h.OffSince.IsZero() || h.URL == "" || (s.Paused != nil && s.Paused(asking, h)) {
			continue
		}
		on[h.ID] = true
		if w := workers[h.ID]; w != nil && w.round == h.Round {
			w.notify(*h)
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

// logChanges logs the webhooks that were disabled, are dropping events, have started to fail, or have recovered.
func (s *Sender) logChanges(hooks []domain.Webhook) {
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

// saveResults stores the results of attempts in the spool. It retries until it succeeds or ctx is done, because an
// event whose result is not saved would be sent again.
func (s *Sender) saveResults(ctx context.Context, h *domain.Webhook, results []domain.Delivered) domain.ReportTaken {
	for ctx.Err() == nil {
		request, cancel := context.WithTimeout(ctx, spoolTimeout)
		taken, err := s.Spool.Report(request, domain.DeliveryReport{ID: h.ID, Round: h.Round, Results: results})
		cancel()
		if err == nil {
			return taken
		}

		s.Log.Debug("failed to record webhook deliveries; retrying", "webhook", h.ID, "error", err)
		select {
		case <-ctx.Done():
		case <-time.After(leadEvery):
		}
	}
	return domain.ReportTaken{}
}

// workerSet holds the running workers by webhook ID.
type workerSet map[domain.ID]*handle

// handle lets the sender update and stop a worker.
type handle struct {
	round  uint32 // the webhook's Round; a replay starts a new round with a new worker
	news   chan domain.Webhook
	cancel context.CancelFunc
	done   sync.WaitGroup
}

func (s *Sender) start(ctx context.Context, h domain.Webhook) *handle {
	ctx, cancel := context.WithCancel(ctx)
	w := &handle{round: h.Round, news: make(chan domain.Webhook, 1), cancel: cancel}
	if h.IsChat() {
		w.done.Go(func() { newChatWorker(s, h).run(ctx, w.news) })
	} else {
		w.done.Go(func() { newWorker(s, h).run(ctx, w.news) })
	}
	return w
}

// notify sends the webhook's latest state to the worker, replacing any state that it has not read yet.
func (w *handle) notify(h domain.Webhook) {
	select {
	case <-w.news:
	default:
	}
	w.news <- h
}

// end stops a worker and waits for it. Deliveries in flight are canceled, and sent again later.
func (c workerSet) end(id domain.ID) {
	if w := c[id]; w != nil {
		w.cancel()
		w.done.Wait()
		delete(c, id)
	}
}

func (c workerSet) stop() {
	for _, w := range c {
		w.cancel()
	}
	for id := range c {
		c.end(id)
	}
}
