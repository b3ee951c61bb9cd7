package hooks

import (
	"bytes"
	"net/http"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// answered reports a failed delivery that started at a time and got an HTTP status.
func (d *harness) answered(w domain.Webhook, at time.Time, status int) domain.ReportTaken {
	d.t.Helper()
	return ask[domain.ReportTaken](d, domain.OK, opReport, &domain.DeliveryReport{Meta: d.meta(), ID: w.ID,
		Results: []domain.Delivered{{Number: 1, Attempt: domain.Attempt{At: at, Status: status, Error: "No."}}}})
}

func (d *harness) enable(id domain.ID, want domain.Kind) {
	d.t.Helper()
	ask[domain.Webhook](d, want, opSet, &domain.SetWebhook{Meta: d.meta(), By: operator, ID: id, On: new(true)})
}

func (d *harness) rotate(id domain.ID, want domain.Kind) domain.Webhook {
	d.t.Helper()
	return ask[domain.Webhook](d, want, opRotate, &domain.WebhookCommand{Meta: d.meta(), By: operator, ID: id})
}

func TestGoneDisablesTheWebhook(t *testing.T) {
	d := newHarness(t)
	w, before := d.hook(), d.now()
	d.hear(decided(domain.Approved), 1)
	if d.answered(w, d.now(), http.StatusNotFound).Off != nil {
		t.Error("404 disables the webhook")
	}
	if d.answered(w, d.now(), http.StatusGone).Off == nil || d.read(w.ID).OffSince.IsZero() {
		t.Fatal("410 does not disable the webhook")
	}
	if state := d.events(w.ID)[0].Delivery.State; state != domain.DeliveryWaiting {
		t.Errorf("the event is %s", state)
	}
	d.pass(time.Second)
	d.enable(w.ID, domain.OK)
	if d.answered(w, before, http.StatusGone).Off != nil {
		t.Error("a response from before the webhook was changed disables it")
	}
}

func TestNotFoundDisablesOnlyDiscord(t *testing.T) {
	d := newHarness(t)
	slack := d.chat("")
	discord := ask[domain.Webhook](d, domain.OK, opSet, &domain.SetWebhook{Meta: d.meta(), By: operator,
		ID: d.chat("").ID, URL: new("https://discord.com"), SealedURL: new([]byte("sealed"))})
	d.hear(&domain.TicketAlert{Ticket: item, Opened: true}, 1)

	if d.answered(slack, d.now(), http.StatusNotFound).Off != nil {
		t.Error("404 disables a webhook of another service")
	}
	if off := d.answered(discord, d.now(), http.StatusNotFound).Off; off == nil || off.OffReason != "No." {
		t.Errorf("got %+v", off)
	}
}

func TestEverySecretSignsForADayAfterItsRotation(t *testing.T) {
	d := newHarness(t)
	w := d.hook()
	signing := func(want ...uint32) {
		t.Helper()
		now := d.read(w.ID)
		same := func(secret []byte, number uint32) bool { return bytes.Equal(secret, w.Secret(nil, number)) }
		if got := now.Secrets(nil, d.now()); !slices.EqualFunc(got, want, same) {
			t.Errorf("%d secrets sign, want the numbers %v", len(got), want)
		}
	}
	for range 3 {
		d.pass(time.Hour)
		d.rotate(w.ID, domain.OK)
	}
	signing(4, 3, 2, 1)
	d.pass(22 * time.Hour)
	signing(4, 3, 2)
	d.pass(2 * time.Hour)
	signing(4)
	for range 9 {
		d.rotate(w.ID, domain.OK)
	}
	d.rotate(w.ID, domain.Conflict)
	signing(13, 12, 11, 10, 9, 8, 7, 6, 5, 4)
}

// A webhook that 916abab created for all events gets deletions only if it names them.
func TestDeletionsAreOptInForExistingWebhooks(t *testing.T) {
	for want, i := range map[string]interest{
		"no, existing": {}, "no, other types": {Deletions: true, Events: []string{domain.HookItemHeld}},
		"yes, named": {Events: []string{domain.HookItemDeleted}}, "yes, new": {Deletions: true},
	} {
		if got := i.in(domain.HookItemDeleted); got != (want[0] == 'y') {
			t.Errorf("%t, want %s", got, want)
		}
	}
}

// opRestore rewrites a webhook as a restore without keys does.
const opRestore = 98

func restoreWithoutKeys(tx *shard.Tx, c *domain.WebhookCommand) (w domain.Webhook, err error) {
	key := webhookKey(c.ID)
	tx.Get(key, &w)
	value, err := RestoreValue(key, wire.Marshal(&w), tx.At())
	if err == nil {
		value, err = LoseSecret(key, value)
	}
	if err == nil {
		err = wire.Unmarshal(value, &w)
	}
	tx.Put(key, &w)
	return w, err
}

func TestLostSecretMustBeRotatedFirst(t *testing.T) {
	d := newHarness(t)
	sent, polled := d.hook(), d.spaceHook("game", "")
	for _, id := range []domain.ID{sent.ID, polled.ID} {
		ask[domain.Webhook](d, domain.OK, opRestore, &domain.WebhookCommand{Meta: d.meta(), ID: id})
	}
	d.enable(polled.ID, domain.OK)
	d.enable(sent.ID, domain.Conflict)
	if w := d.rotate(sent.ID, domain.OK); w.NeedsSecret || len(w.Secrets(nil, d.now())) != 1 {
		t.Errorf("after the rotation: %+v", w)
	}
	d.enable(sent.ID, domain.OK)
}
