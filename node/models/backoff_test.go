package models

import (
	"testing"
	"time"

	"ticketing/internal/models/modelclient"
)

func TestBackoffDoubles(t *testing.T) {
	var b backoff
	now := time.Unix(1e9, 0)
	for _, want := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60} {
		if b = b.extended(now, 0, maxPause); b.until.Sub(now) != want*time.Second {
			t.Errorf("waits for %v, want %d s", b.until.Sub(now), want)
		}
	}
	if b = b.extended(now, time.Hour, maxPause); b.until.Sub(now) != time.Hour {
		t.Errorf("waits for %v although the endpoint asked for an hour", b.until.Sub(now))
	}
}

func TestShortRetryAfterNeedsNoProbeOnceAMinute(t *testing.T) {
	var l lane
	began := time.Unix(1e9, 0)
	for _, tc := range []struct {
		at, retryAfter time.Duration // in seconds
		want           bool
	}{{0, 0, true}, {0, 11, true}, {0, 10, false}, {59, 10, true}, {61, 10, false}} {
		limited := &modelclient.Error{Kind: modelclient.RateLimited, RetryAfter: tc.retryAfter * time.Second}
		if got := l.needsProbe(limited, began.Add(tc.at*time.Second)); got != tc.want {
			t.Errorf("%+v: got %v", tc, got)
		}
	}
}
