package models

import (
	"cmp"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/models/modelclient"
)

// A 429 response with a Retry-After of up to maxTrustedPause pauses all calls without a probe. That happens at most
// once in trustInterval, because the text may have caused the response.
const (
	maxTrustedPause = 10 * time.Second
	trustInterval   = time.Minute
)

// A lane is the work for one endpoint. The term's mutex guards it.
type lane struct {
	name     string
	endpoint *moderation.StoredModelEndpoint // nil if it was deleted; never modified
	backlog  []moderation.ModelRequest       // oldest first
	running  int
	breaker  breaker
	usage    domain.ModelStatus // since the last status update

	pause     backoff               // of all calls, while the endpoint is rate limited
	trustedAt time.Time             // of the last pause without a probe
	retries   map[domain.ID]backoff // of the requests that were rate limited while the endpoint was not

	day    time.Time
	shares map[domain.ID]share // by account
	turn   uint64              // the number of calls so far
}

// lane returns an endpoint's lane, and creates it if needed. t.mu must be held.
func (t *term) lane(name string) *lane {
	if t.lanes[name] == nil {
		t.lanes[name] = &lane{name: name, retries: map[domain.ID]backoff{}, shares: map[domain.ID]share{}}
	}
	return t.lanes[name]
}

// configure takes the endpoint's current settings. A change gives a failing endpoint another chance.
func (l *lane) configure(e *moderation.StoredModelEndpoint) {
	if e == nil || l.endpoint == nil || e.Version != l.endpoint.Version {
		l.breaker = breaker{}
		l.pause = backoff{}
		clear(l.retries)
	}
	if e != nil && !e.Status.Day.Equal(l.day) {
		l.renewShares(e.Status.Day)
	}
	l.endpoint = e
}

func (l *lane) count(result string, n uint64) {
	if n == 0 {
		return
	}
	if l.usage.Results == nil {
		l.usage.Results = map[string]uint64{}
	}
	l.usage.Results[result] += n
}

// failure returns why a request fails without a call, or "".
func (l *lane) failure(r *moderation.ModelRequest, now time.Time) string {
	switch e := l.endpoint; {
	case e == nil || !e.Enabled || !e.Covers(r.Space):
		return domain.ModelFailedDisabled
	case l.breaker.refuses(now):
		return domain.ModelFailedCircuitOpen
	case l.overBudget(l.shares[r.Account()].calls, l.callsToday()-l.running): // running calls may be refunded
		return domain.ModelFailedBudget
	case now.Sub(r.At) > time.Duration(e.MaxWaitSeconds)*time.Second:
		return domain.ModelFailedExpired
	}
	return ""
}

// refill replaces a lane's backlog, fails the requests that cannot be sent, and starts calls. t.mu must be held.
func (t *term) refill(l *lane, requests []moderation.ModelRequest) {
	type batch struct {
		shard int
		cause string
	}
	refused := map[batch][]domain.ID{}
	now := t.Now()
	l.backlog = l.backlog[:0]
	for _, r := range requests {
		switch cause := l.failure(&r, now); {
		case t.active[r.Decision]:
		case cause == "":
			l.backlog = append(l.backlog, r)
		default:
			key := batch{r.Decision.Slot().Shard(t.shards.Shards()), cause}
			refused[key] = append(refused[key], r.Decision)
		}
	}
	for key, decisions := range refused {
		t.start(decisions, func() { t.finish(l, decisions, failure(l.name, key.cause, "")) })
	}
	slices.SortStableFunc(l.backlog, func(a, b moderation.ModelRequest) int { return a.At.Compare(b.At) })
	t.startCalls(l)
}

// start runs work in a goroutine, and keeps other goroutines away from its requests. t.mu must be held.
func (t *term) start(decisions []domain.ID, work func()) {
	for _, id := range decisions {
		t.active[id] = true
	}
	t.tasks.Go(func() {
		work()
		t.mu.Lock()
		defer t.mu.Unlock()
		for _, id := range decisions {
			delete(t.active, id)
		}
	})
}

// startCalls takes requests from the backlog while the limits allow it. t.mu must be held.
func (t *term) startCalls(l *lane) {
	now := t.Now()
	for l.endpoint != nil && t.ctx.Err() == nil && !l.pause.waiting(now) {
		free := l.breaker.capacity(now, l.endpoint.Concurrency) - l.running
		if l.pause.delay > 0 { // one call at a time finds out whether the rate limit has ended
			free = min(free, 1-l.running)
		}
		if free <= 0 {
			return
		}
		i := l.next(now, free)
		if i < 0 {
			return
		}
		r := l.backlog[i]
		e := l.endpoint
		l.backlog = slices.Delete(l.backlog, i, i+1)
		used := l.acquire(r.Account())
		t.start([]domain.ID{r.Decision}, func() {
			c := t.ask(l, e, &r, used)
			if t.complete(l, e, &r, &c) {
				t.finish(l, []domain.ID{r.Decision}, c.answer)
			}
		})
	}
}

// ask makes the call for a request whose account has already made used calls today.
func (t *term) ask(l *lane, e *moderation.StoredModelEndpoint, r *moderation.ModelRequest, used int) (c call) {
	item, err := t.shards.ModelInput(t.ctx, r)
	if domain.KindOf(err) == domain.NotFound { // the shard drops it, whatever the answer is
		return call{answer: failure(e.Name, domain.ModelFailedExpired, "")}
	}
	var in input
	if err == nil {
		if in, err = t.Service.inputOf(t.ctx, &e.ModelEndpoint, &item); err != nil {
			return call{answer: imageFailure(e.Name, err)} // costs no budget, and says nothing about the endpoint
		}
		c.reserved, err = t.shards.ReserveModelCall(t.ctx, &e.ModelEndpoint, used)
	}
	if domain.KindOf(err) != domain.Conflict {
		t.warn("preparing a call", err)
	}
	if !c.reserved { // a later round fails the request if the budget is still used up
		return c
	}
	in.RuleScore = float64(r.LimitedScore) / domain.FullScore
	secret, err := openSecret(t.Service.ClusterSecret(), e.Name, e.SealedSecret)
	if err != nil {
		return call{
			reserved:    true,
			endpointErr: err,
			answer: failure(e.Name, domain.ModelFailedError,
				"The stored API key cannot be decrypted. Enter the key again."),
		}
	}
	in.AllowSwearing = r.AllowSwearing
	in.AllowsAds = func() bool { return t.Service.allowsAds(t.ctx, r.Space) }
	reported := item.Signals != nil && item.Signals.Reports > 0
	in.Embed, in.Estimate = r.Embed, moderation.AllowsEstimate(r.Trigger) && !reported
	in.Crisis = r.Crisis
	began := time.Now()
	c = t.Service.send(t.ctx, &e.ModelEndpoint, secret, in)
	c.reserved = true
	t.Called(e.Name, time.Since(began))
	t.mu.Lock()
	probe := c.endpointErr != nil && l.needsProbe(details(c.endpointErr), t.Now())
	t.mu.Unlock()
	if probe {
		t.Service.probe(t.ctx, &e.ModelEndpoint, secret, &c)
	}
	return c
}

// needsProbe reports whether a failure has to be confirmed before it affects other requests.
func (l *lane) needsProbe(failed *modelclient.Error, now time.Time) bool {
	switch {
	case failed.Kind != modelclient.RateLimited:
		return true
	case l.pause.waiting(now):
		return false
	case failed.RetryAfter > 0 && failed.RetryAfter <= maxTrustedPause && now.Sub(l.trustedAt) > trustInterval:
		l.trustedAt = now
		return false
	}
	return true
}

// complete updates the lane after a call, and starts the next ones. It reports whether the call has ended its request.
func (t *term) complete(l *lane, e *moderation.StoredModelEndpoint, r *moderation.ModelRequest, c *call) bool {
	if t.ctx.Err() != nil {
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	l.release(r.Account(), c)
	if c.reserved && l.endpoint != nil && l.endpoint.Version == e.Version { // else it says nothing about the settings
		t.observe(l, r, c)
	} else if c.answer.Failure == domain.ModelFailedImage {
		l.usage.LastError, l.usage.LastErrorAt = c.answer.Rationale, t.Now()
	}
	if l.running == 0 && l.breaker.drained() {
		t.Log.Warn("external model keeps failing; suspending calls", "endpoint", l.name, "error", c.answer.Rationale)
	}
	t.startCalls(l)
	return c.answer.Verdict != "" && details(cmp.Or(c.endpointErr, c.textErr)).Kind != modelclient.RateLimited
}

// observe updates the status, the breaker and the backoffs after a call. t.mu must be held.
func (t *term) observe(l *lane, r *moderation.ModelRequest, c *call) {
	now := t.Now()
	if c.answer.Failure == "" {
		l.usage.LastAnswer = now
	} else {
		l.usage.LastError = c.answer.Rationale
		l.usage.LastErrorAt = now
	}
	if failed := details(c.textErr); failed.Kind == modelclient.RateLimited {
		l.retries[r.Decision] = l.retries[r.Decision].extended(now, failed.RetryAfter)
	}
	switch failed := details(c.endpointErr); {
	case c.endpointErr == nil:
		if l.breaker.open {
			t.Log.Info("external model responds again", "endpoint", l.name)
		}
		l.breaker.succeeded()
		l.pause.delay = 0
	case failed.Kind != modelclient.RateLimited:
		l.breaker.failed(now)
	case !l.pause.waiting(now):
		l.pause = l.pause.extended(now, failed.RetryAfter)
		t.Log.Warn("external model is rate limited; pausing calls", "endpoint", l.name, "pause", l.pause.until.Sub(now),
			"error", failed.Message)
	}
}

// finish commits one answer for requests of one shard. After an error they stay queued.
func (t *term) finish(l *lane, decisions []domain.ID, answer domain.ModelAnswer) {
	if answer.Failure != "" {
		answer.Rationale = "" // it may name hosts, which is for operators
	}
	done, err := t.shards.FinishModelRequests(t.ctx, decisions, answer)
	t.warn("storing an answer", err)
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, id := range decisions {
		delete(l.retries, id)
	}
	l.count(answer.Result(), done.Applied)
	l.count(domain.ModelDropped, done.Dropped)
}
