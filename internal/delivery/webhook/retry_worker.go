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
	maxInFlight = 8   // concurrent deliveries per webhook
	window      = 256 // events that a worker holds in memory
	downAfter   = 3   // consecutive failures after which the worker probes with one event at a time
	firstWait   = 5 * time.Second
	downWait    = 5 * time.Minute // the maximum delay between probes
	eventWait   = time.Hour       // the maximum delay between attempts for an event that fails while others succeed
)

// worker delivers the events of one webhook. Only its own goroutine may use it.
type worker struct {
	*Sender
	hook     domain.Webhook
	jobs     []*job // pending events, ordered by number
	read     uint64 // the number of the last event that was read from the spool
	finished chan attemptResult
	inFlight int
	jitter   *rand.Rand

	failures    int       // consecutive failures; attempts that were in flight together count as one
	failed      time.Time // when the last failure was counted
	pausedUntil time.Time // no attempt starts before this time
	results     []domain.Delivered
}

// job is an event that is pending or in flight.
type job struct {
	domain.WebhookEntry
	inFlight bool
	next     time.Time // the earliest time of the next attempt
	tried    time.Time // the start of the latest attempt
}

// attemptResult is the result of one delivery attempt.
type attemptResult struct {
	job     *job
	attempt domain.Attempt
	after   time.Duration
}

func newWorker(s *Sender, h domain.Webhook) *worker {
	return &worker{
		Sender:   s,
		hook:     h,
		read:     h.Done,
		finished: make(chan attemptResult, maxInFlight),
		jitter:   newJitter(&h),
	}
}

func (w *worker) run(ctx context.Context, news <-chan domain.Webhook) {
	defer func() { // wait for the attempts in flight, so that none outlives the worker
		for ; w.inFlight > 0; w.inFlight-- {
			<-w.finished
		}
	}()
	for ctx.Err() == nil {
		w.fill(ctx)
		t := time.NewTimer(w.startDue(ctx))
		select {
		case <-ctx.Done():
		case h := <-news:
			w.update(h)
		case l := <-w.finished:
			w.finishAttempt(l)
			for len(w.finished) > 0 {
				w.finishAttempt(<-w.finished)
			}
			w.report(ctx)
		case <-t.C:
		}
		t.Stop()
	}
}

// update applies the webhook's latest state. A change of its settings resets the backoff, so that the operator sees
// immediately whether it helped.
func (w *worker) update(h domain.Webhook) {
	if h.Changed != w.hook.Changed {
		w.failures = 0
		w.pausedUntil = time.Time{}
		for _, j := range w.jobs {
			j.next = time.Time{}
		}
	}
	w.hook = h
	w.jobs = slices.DeleteFunc(w.jobs, func(j *job) bool { return j.Number <= h.Done && !j.inFlight }) // dropped
	w.read = max(w.read, h.Done)
}

// fill loads more events from the spool when the window is at most half full.
func (w *worker) fill(ctx context.Context) {
	for len(w.jobs) <= window/2 && w.read < w.hook.Last && ctx.Err() == nil {
		asking, cancel := context.WithTimeout(ctx, spoolTimeout)
		entries, err := w.Spool.SpooledEvents(asking,
			domain.ListWebhookEvents{ID: w.hook.ID, From: w.read, Limit: window - len(w.jobs)})
		cancel()
		if err != nil || len(entries) == 0 {
			return // retry at the next update or poll
		}
		for i := range entries {
			e := &entries[i]
			w.read = e.Number
			if e.Delivery.State == domain.DeliveryWaiting {
				w.jobs = append(w.jobs, &job{WebhookEntry: *e, next: notBefore(&w.hook, &e.Delivery, w.Now())})
			}
		}
	}
}

// notBefore returns the retry time that a previous worker scheduled for an event. It returns the zero time if the
// webhook has changed since the last attempt, or if the clock has been set back.
func notBefore(hook *domain.Webhook, d *domain.Delivery, now time.Time) time.Time {
	if n := len(d.Attempts); n > 0 {
		if last := d.Attempts[n-1].At; last.Before(hook.ChangedAt) || domain.FutureDated(last, now) {
			return time.Time{}
		}
	}
	if !d.Next.After(now) {
		return d.Next
	}
	return now.Add(d.Next.Sub(now)) // on the monotonic clock
}

// startDue starts the attempts that are due, and returns how long to wait before checking again.
func (w *worker) startDue(ctx context.Context) time.Duration {
	now := w.Now()
	wait := pollInterval
	if d := w.pausedUntil.Sub(now); d > 0 {
		return d
	}
	heads := w.heads()
	if w.failures >= downAfter {
		if w.inFlight == 0 && len(heads) > 0 {
			w.startAttempt(ctx, slices.MinFunc(heads, func(a, b *job) int { return a.tried.Compare(b.tried) }))
		}
		return wait
	}
	for _, j := range heads {
		if d := j.next.Sub(now); d > 0 {
			wait = min(wait, d)
		} else if w.inFlight < maxInFlight {
			w.startAttempt(ctx, j)
		}
	}
	return wait
}

// heads returns the oldest pending event of each item, unless that event is in flight.
func (w *worker) heads() (heads []*job) {
	seen := make(map[string]bool, len(w.jobs))
	for _, j := range w.jobs {
		topic := j.Event.Topic()
		if !seen[topic] && !j.inFlight {
			heads = append(heads, j)
		}
		seen[topic] = true
	}
	return heads
}

// startAttempt sends an event in a new goroutine.
func (w *worker) startAttempt(ctx context.Context, j *job) {
	now := w.Now()
	j.inFlight = true
	j.tried = now
	w.inFlight++
	cluster := w.Secret()
	e := api.NewCloudEvent(&j.Event, w.Site(), cluster)
	to := w.hook.URL
	keys := w.hook.Secrets(cluster, now)
	if w.Statement != nil {
		e.Data.Statement = w.Statement(j.Event.Statement)
	}
	go func() {
		l := attemptResult{job: j, attempt: domain.Attempt{At: now.UTC().Truncate(time.Millisecond)}}
		began := time.Now()
		req, err := request(ctx, to, &e, keys, now)
		if err == nil {
			l.attempt.Status, l.after, err = send(w.client, req)
		}
		if err != nil {
			l.attempt.Error = err.Error()
		}
		l.attempt.Millis = uint32(time.Since(began).Milliseconds())
		w.finished <- l
	}()
}

// finishAttempt records an attempt's result, and schedules a retry if it failed.
func (w *worker) finishAttempt(l attemptResult) {
	j := l.job
	now := w.Now()
	j.inFlight = false
	w.inFlight--
	r := domain.Delivered{Number: j.Number, Attempt: l.attempt}
	if l.attempt.Error == "" {
		w.failures = 0
		w.pausedUntil = time.Time{}
		w.remove(j.Number)
		w.results = append(w.results, r)
		return
	}
	if !j.tried.Before(w.failed) { // the attempt started after the last counted failure
		w.failures++
		w.failed = now
	}
	j.Delivery.Tries++
	j.next = now.Add(backOff(w.jitter, j.Delivery.Tries, eventWait))
	if w.failures >= downAfter { // the endpoint is down, so the event is not the cause
		w.pausedUntil = now.Add(backOff(w.jitter, w.failures-downAfter+1, downWait))
		j.next = time.Time{}
	}
	if l.after > 0 {
		w.pausedUntil = now.Add(max(l.after, w.pausedUntil.Sub(now)))
	}
	r.Next = j.next
	if w.pausedUntil.After(r.Next) {
		r.Next = w.pausedUntil
	}
	r.Next = r.Next.UTC().Truncate(time.Millisecond)
	w.results = append(w.results, r)
}

func (w *worker) remove(number uint64) {
	w.jobs = slices.DeleteFunc(w.jobs, func(j *job) bool { return j.Number == number })
}

// newJitter returns a worker's source of jitter. It differs between webhooks, and repeats in tests.
func newJitter(h *domain.Webhook) *rand.Rand {
	return rand.New(rand.NewPCG(domain.Hash64(h.ID[:]), h.Last))
}

// backOff returns the delay after a number of failures. It doubles up to limit, and has 10% of jitter.
func backOff(jitter *rand.Rand, failures int, limit time.Duration) time.Duration {
	d := min(firstWait<<min(failures-1, 20), limit)
	return d - d/10 + time.Duration(jitter.Int64N(int64(d/5)))
}

// report saves the results of the finished attempts.
func (w *worker) report(ctx context.Context) {
	taken := w.saveResults(ctx, &w.hook, w.results)
	w.results = nil
	for _, n := range taken.Refused {
		w.remove(n)
	}

	if taken.Off != nil {
		w.pausedUntil = w.Now().Add(downWait) // the sender stops this worker when it sees the new state
		w.Off(ctx, taken.Off)
	}
}
