package webhook

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

const (
	atOnce    = 8   // deliveries to one receiver
	window    = 256 // events that a worker looks at together
	downAfter = 3   // failures in a row, after which one event at a time tries whether the receiver is back
	firstWait = 5 * time.Second
	downWait  = 5 * time.Minute // between such tries at most
	eventWait = time.Hour       // between two tries of one event that is refused while others arrive
)

// worker sends the events of one webhook. It is one goroutine's.
type worker struct {
	*Sender
	hook   domain.Webhook
	jobs   []*job // not settled, by their numbers
	read   uint64 // events up to this one were looked at
	landed chan landing
	flying int

	failures int       // in a row, where those that were in flight together are one
	failed   time.Time // when the last of them was counted
	rest     time.Time // nothing is tried before
	results  []domain.Delivered
}

// job is an event that waits or is being sent.
type job struct {
	domain.WebhookEntry
	flying bool
	next   time.Time // not before
	tried  time.Time // the last time
}

// landing is what became of a try.
type landing struct {
	job     *job
	attempt domain.Attempt
	after   time.Duration
}

func newWorker(s *Sender, h domain.Webhook) *worker {
	return &worker{Sender: s, hook: h, read: h.Done, landed: make(chan landing, atOnce)}
}

func (w *worker) run(ctx context.Context, news <-chan domain.Webhook) {
	defer func() { // nobody else may hear of them
		for ; w.flying > 0; w.flying-- {
			<-w.landed
		}
	}()
	for ctx.Err() == nil {
		w.fill(ctx)
		t := time.NewTimer(w.launch(ctx))
		select {
		case <-ctx.Done():
		case h := <-news:
			w.heard(h)
		case l := <-w.landed:
			w.land(l)
			for len(w.landed) > 0 {
				w.land(<-w.landed)
			}
			w.report(ctx)
		case <-t.C:
		}
		t.Stop()
	}
}

// heard takes the webhook's newest state over. Who has changed it wants to see at once whether that helps.
func (w *worker) heard(h domain.Webhook) {
	if h.Changed != w.hook.Changed {
		w.failures = 0
		w.rest = time.Time{}
		for _, j := range w.jobs {
			j.next = time.Time{}
		}
	}
	w.hook = h
	w.jobs = slices.DeleteFunc(w.jobs, func(j *job) bool { return j.Number <= h.Done && !j.flying }) // dropped
	w.read = max(w.read, h.Done)
}

// fill looks at more events when there is room.
func (w *worker) fill(ctx context.Context) {
	for len(w.jobs) <= window/2 && w.read < w.hook.Last && ctx.Err() == nil {
		asking, cancel := context.WithTimeout(ctx, askLimit)
		entries, err := w.Spool.WebhookEvents(asking,
			domain.ListWebhookEvents{ID: w.hook.ID, From: w.read, Limit: window - len(w.jobs)})
		cancel()
		if err != nil || len(entries) == 0 {
			return // the next news, or the next look
		}
		for i := range entries {
			e := &entries[i]
			w.read = e.Number
			if e.Delivery.State == domain.DeliveryWaiting {
				w.jobs = append(w.jobs, &job{WebhookEntry: *e, next: w.notBefore(&e.Delivery)})
			}
		}
	}
}

// notBefore is when an event is tried that another worker tried before: as that one planned, unless somebody has
// changed the webhook since.
func (w *worker) notBefore(d *domain.Delivery) time.Time {
	if n := len(d.Attempts); n > 0 && d.Attempts[n-1].At.Before(w.hook.ChangedAt) {
		return time.Time{}
	}
	return d.Next
}

// launch begins what may be sent now, and returns how long there is nothing more to begin.
func (w *worker) launch(ctx context.Context) time.Duration {
	now := w.Now()
	wait := lookEvery
	if d := w.rest.Sub(now); d > 0 {
		return d
	}
	heads := w.heads()
	if w.failures >= downAfter {
		if w.flying == 0 && len(heads) > 0 {
			w.fly(ctx, slices.MinFunc(heads, func(a, b *job) int { return a.tried.Compare(b.tried) }))
		}
		return wait
	}
	for _, j := range heads {
		if d := j.next.Sub(now); d > 0 {
			wait = min(wait, d)
		} else if w.flying < atOnce {
			w.fly(ctx, j)
		}
	}
	return wait
}

// heads are the first events of their items, without those that are being sent.
func (w *worker) heads() (heads []*job) {
	seen := make(map[string]bool, len(w.jobs))
	for _, j := range w.jobs {
		topic := j.Event.Topic()
		if !seen[topic] && !j.flying {
			heads = append(heads, j)
		}
		seen[topic] = true
	}
	return heads
}

// fly sends an event.
func (w *worker) fly(ctx context.Context, j *job) {
	now := w.Now()
	j.flying = true
	j.tried = now
	w.flying++
	cluster := w.Secret()
	e, to, keys := api.NewCloudEvent(&j.Event, w.Site(), cluster), w.hook.URL, w.hook.Secrets(cluster, now)
	if w.Statement != nil {
		e.Data.Statement = w.Statement(j.Event.Statement)
	}
	go func() {
		l := landing{job: j, attempt: domain.Attempt{At: now.UTC().Truncate(time.Millisecond)}}
		began := time.Now()
		req, err := request(ctx, to, &e, keys, now)
		if err == nil {
			l.attempt.Status, l.after, err = send(w.client, req)
		}
		if err != nil {
			l.attempt.Error = err.Error()
		}
		l.attempt.Millis = uint32(time.Since(began).Milliseconds())
		w.landed <- l
	}()
}

// land sees to what follows a try.
func (w *worker) land(l landing) {
	j := l.job
	now := w.Now()
	j.flying = false
	w.flying--
	r := domain.Delivered{Number: j.Number, Attempt: l.attempt}
	if l.attempt.Error == "" {
		w.failures = 0
		w.rest = time.Time{}
		w.remove(j.Number)
		w.results = append(w.results, r)
		return
	}
	if !j.tried.Before(w.failed) { // it began after the last one was known
		w.failures = w.failures + 1
		w.failed = now
	}
	j.Delivery.Tries++
	j.next = now.Add(backOff(j.Delivery.Tries, eventWait))
	if w.failures >= downAfter { // the receiver is at fault, not the event
		w.rest = now.Add(backOff(w.failures-downAfter+1, downWait))
		j.next = time.Time{}
	}
	if l.after > 0 {
		w.rest = now.Add(max(l.after, w.rest.Sub(now)))
	}
	r.Next = j.next
	if w.rest.After(r.Next) {
		r.Next = w.rest
	}
	r.Next = r.Next.UTC().Truncate(time.Millisecond)
	w.results = append(w.results, r)
}

func (w *worker) remove(number uint64) {
	w.jobs = slices.DeleteFunc(w.jobs, func(j *job) bool { return j.Number == number })
}

// backOff is how long to wait after so many failures: twice as long each time, up to a limit, and never quite the same.
func backOff(failures int, limit time.Duration) time.Duration {
	d := min(firstWait<<min(failures-1, 20), limit)
	return d - d/10 + rand.N(d/5)
}

// report has the service take down what became of tries, for as long as it takes: what is not taken down is sent again.
func (w *worker) report(ctx context.Context) {
	for ctx.Err() == nil {
		asking, cancel := context.WithTimeout(ctx, askLimit)
		taken, err := w.Spool.Report(asking,
			domain.DeliveryReport{ID: w.hook.ID, Round: w.hook.Round, Results: w.results})
		cancel()
		if err == nil {
			w.results = nil
			for _, n := range taken.Refused {
				w.remove(n)
			}
			if taken.Off != nil {
				w.rest = w.Now().Add(downWait) // the sender stops this worker when it sees the new state
				w.Off(ctx, taken.Off)
			}
			return
		}
		w.Log.Debug("failed to record webhook deliveries; retrying", "webhook", w.hook.ID, "error", err)
		select {
		case <-ctx.Done():
		case <-time.After(leadEvery):
		}
	}
}
