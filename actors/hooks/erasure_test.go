package hooks

import (
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Erased events are neither listed nor waited for, also after a replay.
func TestErasedEventsAreSkipped(t *testing.T) {
	d := newHarness(t)
	w := d.hook()
	erased, other := decided(domain.Held), decided(domain.Held)
	other.Decision.Author = domain.ID{0, 4, 4}
	for _, e := range []*domain.Moderated{erased, other, erased} {
		d.hear(e, 1)
	}
	scan := shard.StateScan(domain.Erasures{{Author: erased.Decision.Author}})
	found := ask[shard.FoundKeys](d, domain.OK, shard.OpFindErasable, &scan)
	ask[struct{}](d, domain.OK, shard.OpErase,
		&shard.EraseRecords{Meta: d.meta(), Erasures: scan.Erasures, Keys: found.Keys})
	for range 2 {
		w = d.read(w.ID)
		if events := d.events(w.ID); len(events) != 1 || events[0].Number != 2 || w.Done != 1 {
			t.Fatalf("done up to %d: %+v", w.Done, events)
		}
		ask[domain.ReportTaken](d, domain.OK, opReport, &domain.DeliveryReport{Meta: d.meta(), ID: w.ID, Round: w.Round,
			Results: []domain.Delivered{{Number: 2, Attempt: domain.Attempt{At: d.now(), Status: 200}}}})
		if w = d.read(w.ID); w.Waiting() != 0 {
			t.Fatalf("%d events wait", w.Waiting())
		}
		ask[domain.Webhook](d, domain.OK, opReplay,
			&domain.ReplayWebhook{WebhookCommand: domain.WebhookCommand{Meta: d.meta(), By: operator, ID: w.ID}})
	}
}
