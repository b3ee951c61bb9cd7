package webhook

import (
	"context"
	"testing"
	"time"

	"ticketing/domain"
)

// shelf is a spool with one event.
type shelf struct{ domain.WebhookEntry }

func (s shelf) Webhooks(context.Context) ([]domain.Webhook, error) { return nil, nil }

func (s shelf) SpooledEvents(context.Context, domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	return []domain.WebhookEntry{s.WebhookEntry}, nil
}

func (s shelf) Report(context.Context, domain.DeliveryReport) (r domain.ReportTaken, err error) {
	return r, nil
}

// Whoever takes over from a node that died waits as long as that one planned. If somebody has changed the webhook
// meanwhile, or asked for a test, it tries at once.
func TestNextTryIsInherited(t *testing.T) {
	failed := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	e := domain.WebhookEntry{Number: 1, Delivery: domain.Delivery{State: domain.DeliveryWaiting,
		Next: failed.Add(time.Hour), Attempts: []domain.Attempt{{At: failed, Error: "no"}}}}
	for changed, want := range map[time.Time]time.Time{
		failed.Add(-time.Minute): e.Delivery.Next,
		failed.Add(time.Minute):  {},
	} {
		hook := domain.Webhook{ChangedAt: changed, WebhookSpool: domain.WebhookSpool{First: 1, Last: 1}}
		w := newWorker(&Sender{Options: Options{Spool: shelf{e}, Now: func() time.Time { return failed }}}, hook)
		if w.fill(t.Context()); len(w.jobs) != 1 || !w.jobs[0].next.Equal(want) {
			t.Errorf("changed at %v: the next try is at %v", changed, w.jobs[0].next)
		}
	}
}

func TestFutureDatedAttemptIsRetriedAtOnce(t *testing.T) {
	failed := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	delivery := domain.Delivery{Next: failed.Add(time.Hour), Attempts: []domain.Attempt{{At: failed}}}
	if next := notBefore(&domain.Webhook{}, &delivery, failed.AddDate(-1, 0, 0)); !next.IsZero() {
		t.Errorf("the next try is at %v", next)
	}
}
