package models

import (
	"errors"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/modelclient"
)

// minRateLimitPause is how long calls pause after a 429 response that asks for less, or for nothing.
const minRateLimitPause = time.Second

// A lane is the work for one endpoint. The term's mutex guards it.
type lane struct {
	name     string
	endpoint *moderation.StoredModelEndpoint // nil if it was deleted; never modified
	backlog  []moderation.ModelRequest       // oldest first
	running  int
	breaker  breaker
	resumeAt time.Time          // after a rate limit
	usage    domain.ModelStatus // since the last status update
}

// lane returns an endpoint's lane, and creates it if needed. held: mu
func (t *term) lane(name string) *lane {
	if t.lanes[name] == nil {
		t.lanes[name] = &lane{name: name}
	}
	return t.lanes[name]
}

// configure takes the endpoint's current settings. A change gives a failing endpoint another chance.
func (l *lane) configure(e *moderation.StoredModelEndpoint) {
	if e == nil || l.endpoint == nil || e.Version != l.endpoint.Version {
		l.breaker, l.resumeAt = breaker{}, time.Time{}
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

// refusal returns why a request fails without a call, or "".
func (l *lane) refusal(r *moderation.ModelRequest, now time.Time) string {
	switch e := l.endpoint; {
	case e == nil || !e.Enabled || !e.Covers(r.Space):
		return domain.ModelFailedDisabled
	case l.breaker.refuses(now):
		return domain.ModelFailedCircuitOpen
	case e.Status.CallsToday >= e.DailyBudget:
		return domain.ModelFailedBudget
	case now.Sub(r.At) > time.Duration(e.MaxWaitSeconds)*time.Second:
		return domain.ModelFailedExpired
	}
	return ""
}

// refill replaces a lane's backlog, fails the requests that cannot be sent, and starts calls. held: mu
func (t *term) refill(l *lane, requests []moderation.ModelRequest) {
	type batch struct {
		shard int
		cause string
	}
	refused, now := map[batch][]domain.ID{}, t.Now()
	l.backlog = l.backlog[:0]
	for _, r := range requests {
		switch cause := l.refusal(&r, now); {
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

// start runs work in a goroutine, and keeps other goroutines away from its requests. held: mu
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

// startCalls takes requests from the backlog while the limits allow it. held: mu
func (t *term) startCalls(l *lane) {
	now := t.Now()
	for len(l.backlog) > 0 && t.ctx.Err() == nil && !now.Before(l.resumeAt) &&
		l.running < l.breaker.capacity(now, l.endpoint.Concurrency) {
		r, e := l.backlog[0], l.endpoint
		if l.backlog = l.backlog[1:]; l.refusal(&r, now) != "" { // the next round fails it
			continue
		}
		l.running++
		t.start([]domain.ID{r.Decision}, func() {
			answer, ok := t.ask(l, e, &r)
			t.mu.Lock()
			l.running--
			t.startCalls(l)
			t.mu.Unlock()
			if ok {
				t.finish(l, []domain.ID{r.Decision}, answer)
			}
		})
	}
}

// ask makes the call for a request. ok is false if the request has to stay queued for a later round.
func (t *term) ask(l *lane, e *moderation.StoredModelEndpoint,
	r *moderation.ModelRequest) (a domain.ModelAnswer, ok bool) {
	item, err := t.shards.ModelInput(t.ctx, r)
	if domain.KindOf(err) == domain.NotFound { // the shard drops it, whatever the answer is
		return failure(e.Name, domain.ModelFailedExpired, ""), true
	}
	granted := false
	if err == nil {
		granted, err = t.shards.ReserveModelCall(t.ctx, &e.ModelEndpoint)
	}
	if err != nil {
		if domain.KindOf(err) != domain.Conflict {
			t.warn("preparing a call", err)
		}
		return a, false
	}
	if !granted {
		return failure(e.Name, domain.ModelFailedBudget, ""), true
	}
	secret, err := openSecret(t.Service.ClusterSecret(), e.Name, e.SealedSecret)
	if err != nil {
		a = failure(e.Name, domain.ModelFailedError, "The stored API key cannot be decrypted. Enter the key again.")
	} else {
		began := time.Now()
		a, err = t.Service.call(t.ctx, &e.ModelEndpoint, secret, &item)
		t.Called(e.Name, time.Since(began))
	}
	return a, t.ctx.Err() == nil && !t.observe(l, e, &a, err)
}

// observe updates the breaker and the status after a call, and reports whether the endpoint asked for a retry.
func (t *term) observe(l *lane, e *moderation.StoredModelEndpoint, a *domain.ModelAnswer, err error) (retry bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now, wasOpen := t.Now(), l.breaker.open()
	if err == nil {
		l.usage.LastAnswer = now
	} else {
		l.usage.LastError, l.usage.LastErrorAt = a.Rationale, now
	}
	failed, _ := errors.AsType[*modelclient.Error](err)
	retry = failed != nil && failed.Kind == modelclient.RateLimited
	switch {
	case l.endpoint == nil || l.endpoint.Version != e.Version: // says nothing about the current settings
	case retry:
		l.resumeAt = now.Add(max(failed.RetryAfter, minRateLimitPause))
	case err != nil:
		if l.breaker.failed(now); l.breaker.open() && !wasOpen {
			t.Log.Warn("external model keeps failing; suspending calls", "endpoint", e.Name, "error", a.Rationale)
		}
	default:
		if l.breaker.succeeded(); wasOpen {
			t.Log.Info("external model responds again", "endpoint", e.Name)
		}
	}
	return retry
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
	l.count(answer.Result(), done.Applied)
	l.count(domain.ModelDropped, done.Dropped)
}
