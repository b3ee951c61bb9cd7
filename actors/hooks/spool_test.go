package hooks

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

// A receiver that is gone for long costs a bounded number of events, and says so; what is sent again has what is kept.
func TestSpoolIsBounded(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "spools 100,000 events")
	d := newHarness(t)
	w := d.hook()
	const more = 100
	for range (domain.MaxWebhookEvents + more) / more {
		d.hear(decided(domain.Held), more)
	}
	w = d.read(w.ID)
	if w.Waiting() != domain.MaxWebhookWaiting ||
		w.Dropped != domain.MaxWebhookEvents+more-domain.MaxWebhookWaiting ||
		w.First != more+1 {
		t.Fatalf("%d wait, %d were dropped, the first is %d", w.Waiting(), w.Dropped, w.First)
	}
	first := d.events(w.ID)[0]
	if first.Number != w.First || first.Delivery.State != domain.DeliveryDropped {
		t.Errorf("%+v", first)
	}
	w = ask[domain.Webhook](d, domain.OK, opReplay, &domain.ReplayWebhook{Event: first.Event.ID,
		WebhookCommand: domain.WebhookCommand{Meta: d.meta(), By: operator, ID: w.ID}})
	if w.Waiting() != domain.MaxWebhookEvents || d.events(w.ID)[0].Delivery.State != domain.DeliveryWaiting {
		t.Errorf("%d wait", w.Waiting())
	}
	d.pass(domain.WebhookEventLife)
	for ask[bool](d, domain.OK, opHear, &hear{Meta: d.meta()}) {
	}
	if w = d.read(w.ID); w.First != w.Last+1 || w.Waiting() != 0 || len(d.events(w.ID)) != 0 {
		t.Errorf("%+v", w)
	}
}
