package hooks

import (
	"testing"
	"time"

	"ticketing/domain"
)

func TestFutureDatedEventsExpire(t *testing.T) {
	const year = 365 * 24 * time.Hour
	d := newHarness(t)
	w := d.hook()
	d.pass(year)
	d.hear(decided(domain.Held), cleanupBatch+10)

	for _, step := range []time.Duration{-year, 25 * time.Hour, domain.WebhookEventLife} {
		if d.read(w.ID).First != 1 {
			t.Fatal("events expired early")
		}
		d.pass(step)
		for ask[bool](d, domain.OK, opHear, &hear{Meta: d.meta()}) {
		}
	}
	if w = d.read(w.ID); w.First != w.Last+1 {
		t.Errorf("events %d to %d remain", w.First, w.Last)
	}
}
