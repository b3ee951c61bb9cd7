package models

import (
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

// maxOutage is how long the request for published content waits for its endpoint.
const maxOutage = 24 * time.Hour

// external reports whether the lane's endpoint is another server. The local model has no outage that waiting would end.
func (l *lane) external() bool {
	return l.endpoint != nil && l.endpoint.Format != domain.ModelFormatLocal
}

// canWait reports whether a request stays queued during an outage.
func (l *lane) canWait(r *moderation.ModelRequest) bool { return l.external() && !r.Urgent() }

// suspended reports whether the endpoint gets only an occasional call.
func (l *lane) suspended() bool { return l.breaker.open || l.pause.delay == maxPause }

// needsProbe reports whether a failure has to be confirmed before it affects other requests.
func (l *lane) needsProbe(failed *modelclient.Error, now time.Time) bool {
	switch {
	case failed.Unpaid():
		return false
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

// willRetry reports whether a request stays queued after a call.
func (l *lane) willRetry(r *moderation.ModelRequest, c *call) bool {
	if c.endpointErr != nil {
		return l.canWait(r) || (l.external() && details(c.endpointErr).Temporary())
	}
	return l.external() && details(c.textErr).Temporary() && l.retries[r.Decision].delay < maxRetryDelay
}

// observe updates the status, the breaker and the backoffs after a call. t.mu must be held.
func (t *term) observe(l *lane, r *moderation.ModelRequest, c *call) {
	now := t.Now()
	a := &c.answer
	missed := a.Failure != "" || (l.external() && a.Verdict == domain.ModelUnknown && !a.Refused)
	if missed {
		l.usage.LastError = a.Rationale
		l.usage.LastErrorAt = now
	} else {
		l.usage.LastAnswer = now
	}
	if c.endpointErr != nil {
		t.observeOutage(l, details(c.endpointErr), now)
		return
	}

	if l.willRetry(r, c) {
		l.retries[r.Decision] = l.retries[r.Decision].extended(now, details(c.textErr).RetryAfter, maxRetryDelay)
	}
	if l.breaker.open {
		t.Log.Info("external model responds again", "endpoint", l.name)
	}
	l.breaker.succeeded()
	l.pause.delay = 0
}

// observeOutage counts a failure of the endpoint. The calls that meet the same temporary failure count once, so a short
// overload does not open the breaker. A rate limit never does.
func (t *term) observeOutage(l *lane, failed *modelclient.Error, now time.Time) {
	limited := failed.Kind == modelclient.RateLimited
	if limited || (l.external() && failed.Temporary() && !l.breaker.open) {
		if l.pause.waiting(now) {
			return
		}
		l.pause = l.pause.extended(now, failed.RetryAfter, maxPause)
		t.Log.Warn("external model is busy or unreachable; pausing calls", "endpoint", l.name,
			"pause", l.pause.until.Sub(now), "error", failed.Message)
	}
	if !limited {
		l.breaker.failed(now)
	}
}
