package models

import (
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// A lane is the work for one endpoint. The term's mutex guards it.
type lane struct {
	name     string
	endpoint *moderation.StoredModelEndpoint // nil if it was deleted; never modified
	backlog  []moderation.ModelRequest       // oldest first
	running  int
	breaker  breaker
	usage    domain.ModelStatus // since the last status update

	pause     backoff               // of all calls, while the endpoint is rate limited or overloaded
	trustedAt time.Time             // of the last pause without a probe
	retries   map[domain.ID]backoff // of the requests that failed while the endpoint worked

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
	if e != nil && l.endpoint == nil && e.Status.CircuitOpen { // a restart or a failover does not mend an endpoint
		l.breaker = breaker{failures: breakerThreshold, open: true}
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
	case l.breaker.refuses(now) && !l.canWait(r):
		return domain.ModelFailedCircuitOpen
	case l.overBudget(l.shares[r.Account()].calls, l.callsToday()-l.running): // running calls may be refunded
		return domain.ModelFailedBudget
	case now.Sub(r.At) > maxOutage, !l.canWait(r) && now.Sub(r.At) > time.Duration(e.MaxWaitSeconds)*time.Second:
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
		if l.pause.delay > 0 { // one call at a time finds out whether the endpoint is ready again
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
		probeFirst := l.canWait(&r) && l.breaker.failures > 0
		t.start([]domain.ID{r.Decision}, func() {
			var c call
			if probeFirst {
				c = t.checkEndpoint(e)
			}
			if c.endpointErr == nil {
				c = t.ask(l, e, &r, used)
			}
			if t.complete(l, e, &r, &c) {
				t.finish(l, []domain.ID{r.Decision}, c.answer)
			}
		})
	}
}

// checkEndpoint sends only a probe, so that waiting for the end of an outage uses no budget.
func (t *term) checkEndpoint(e *moderation.StoredModelEndpoint) call {
	secret, err := openSecret(t.Service.ClusterSecret(), e.Name, e.SealedSecret)
	if err != nil {
		return unreadableKey(e.Name, err)
	}
	var c call
	t.Service.probe(t.ctx, &e.ModelEndpoint, secret, &c)
	return c
}

func unreadableKey(endpoint string, err error) call {
	const explanation = "The stored API key cannot be decrypted. Enter the key again."
	return call{endpointErr: err, answer: failure(endpoint, domain.ModelFailedError, explanation)}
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
		c = unreadableKey(e.Name, err)
		c.reserved = true
		return c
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

// complete updates the lane after a call, and starts the next ones. It reports whether the call has ended its request.
func (t *term) complete(l *lane, e *moderation.StoredModelEndpoint, r *moderation.ModelRequest, c *call) bool {
	if t.ctx.Err() != nil {
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	l.release(r, c)
	ended := c.answer.Verdict != "" && !l.willRetry(r, c)
	current := l.endpoint != nil && l.endpoint.Version == e.Version // else the call says nothing about the settings
	if current && (c.reserved || c.endpointErr != nil) {
		t.observe(l, r, c)
	} else if c.answer.Failure == domain.ModelFailedImage {
		l.usage.LastError, l.usage.LastErrorAt = c.answer.Rationale, t.Now()
	}
	if l.running == 0 && l.breaker.drained() {
		t.Log.Warn("external model keeps failing; suspending calls", "endpoint", l.name, "error", c.answer.Rationale)
	}
	t.startCalls(l)
	return ended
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
