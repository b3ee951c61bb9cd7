package hooks

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

var (
	operator = domain.Principal{ID: domain.ID{0, 1, 1}, Name: "Olga", Roles: domain.RoleOperator}
	item     = domain.ID{0, 3, 3}
)

func (d *harness) hook(events ...string) domain.Webhook {
	d.t.Helper()
	url, m := "https://example.org/hooks", d.meta()
	return ask[domain.Webhook](d, domain.OK, opSet, &domain.SetWebhook{Meta: m, By: operator,
		ID: domain.NewID(0, m.At, d.n), New: true, URL: &url, Events: &events})
}

// spaceHook makes a webhook for the texts of a space, by a key of that space.
func (d *harness) spaceHook(space, url string) domain.Webhook {
	d.t.Helper()
	m, by := d.meta(), operator
	by.Space = space
	return ask[domain.Webhook](d, domain.OK, opSet, &domain.SetWebhook{Meta: m, By: by, Space: space,
		ID: domain.NewID(0, m.At, d.n), New: true, URL: &url})
}

func (d *harness) read(id domain.ID) domain.Webhook {
	d.t.Helper()
	for _, w := range ask[[]domain.Webhook](d, domain.OK, opList, &nothing{}) {
		if w.ID == id {
			return w
		}
	}
	d.t.Fatal("the webhook is gone")
	return domain.Webhook{}
}

func (d *harness) events(id domain.ID) []domain.WebhookEntry {
	d.t.Helper()
	return ask[[]domain.WebhookEntry](d, domain.OK, opEvents, &domain.ListWebhookEvents{ID: id, Limit: 100})
}

// tried reports a try of an event; why is empty if it arrived.
func (d *harness) tried(w domain.Webhook, n uint64, why string) domain.ReportTaken {
	d.t.Helper()
	m := d.meta()
	return ask[domain.ReportTaken](
		d,
		domain.OK,
		opReport,
		&domain.DeliveryReport{Meta: m, ID: w.ID, Round: w.Round,
			Results: []domain.Delivered{{Number: n, Attempt: domain.Attempt{At: m.At, Error: why}}}},
	)
}

func decided(s domain.Status) *domain.Moderated {
	return &domain.Moderated{
		Decision: domain.Decision{ID: domain.ID{0, 3, 9}, Kind: domain.KindPost, Subject: item,
			Author: domain.ID{0, 2, 2}, Rev: 1, Status: s, Reason: "Why."},
	}
}

func step(from, to domain.VersionState) *domain.PluginChanged {
	return &domain.PluginChanged{Change: domain.VersionChange{Name: "links", From: from, To: to}}
}

// Each webhook gets what it asks for, with nothing in it that is private.
func TestEventsAreTold(t *testing.T) {
	d := newHarness(t)
	all, held := d.hook(), d.hook(domain.HookItemHeld)
	edited := decided(domain.Approved)
	edited.Decision.Editor = &domain.Author{ID: operator.ID, Name: "Olga"}
	edited.Decision.Rules = []domain.RuleOutcome{
		{Rule: "a", Action: domain.ActionFlag, Labels: []string{"spam", "ad"}, LabelScores: []uint16{10, 20}},
		{Rule: "b", Labels: []string{"spam"}},
	}
	suspended := domain.User{ID: domain.ID{0, 2, 2}, Email: "ann@example.org", Name: "Ann",
		Suspension: domain.Suspension{Until: d.at.Add(time.Hour), Reason: "Insults."}}
	renamed, restored := suspended, suspended
	renamed.Name, restored.Suspension = "Anna", domain.Suspension{}
	for _, e := range []domain.EventData{
		decided(domain.Held), decided(domain.Rejected), edited,
		&domain.Disputed{Kind: domain.TicketReport, Item: domain.KindPost, Subject: item, Rev: 1},
		&domain.Disputed{Kind: domain.TicketAppeal, Item: domain.KindPost, Subject: item, Rev: 1},
		&domain.UserChanged{User: suspended}, &domain.UserChanged{User: renamed},
		&domain.UserChanged{User: restored},
		&domain.UserChanged{User: restored},
		step("", domain.VersionUploaded), step(domain.VersionProbed, domain.VersionActive),
		step(domain.VersionActive, domain.VersionQuarantined),
	} {
		d.hear(e, 1)
	}
	want := []string{
		domain.HookItemHeld,
		domain.HookItemDecided,
		domain.HookItemEdited,
		domain.HookItemDecided,
		domain.HookItemReported,
		domain.HookItemAppealed,
		domain.HookAccountSuspended,
		domain.HookAccountRestored,
		domain.HookRuleChanged,
		domain.HookRuleQuarantined,
	}
	got := d.events(all.ID)
	ids := map[domain.ID]bool{}
	for i, e := range got {
		if i >= len(want) || e.Event.Type != want[i] || e.Number != uint64(i+1) ||
			e.Delivery.State != domain.DeliveryWaiting ||
			ids[e.Event.ID] {
			t.Fatalf("event %d: %+v", i, e)
		}
		ids[e.Event.ID] = true
	}
	if len(got) != len(want) || len(d.events(held.ID)) != 1 {
		t.Errorf("%d and %d events", len(got), len(d.events(held.ID)))
	}
	if e := got[3].Event; e.Action != domain.ActionFlag || len(e.Labels) != 2 ||
		e.Labels[0] != (domain.Scored{Name: "spam", Score: domain.FullScore}) {
		t.Errorf("%+v", e)
	}
}

// An event is given up only if others arrive for days, and a webhook only if none does. What is off keeps its events.
func TestPatience(t *testing.T) {
	d := newHarness(t)
	w := d.hook()
	d.hear(decided(domain.Held), 3)
	d.tried(w, 1, "no")
	d.pass(time.Hour)
	d.tried(w, 2, "")
	if got := d.read(w.ID); got.Done != 0 || got.Delivered != 1 || !got.FailingAt.IsZero() {
		t.Errorf("%+v", got)
	}
	d.pass(domain.WebhookTries - 2*time.Hour)
	if taken := d.tried(w, 1, "no"); len(taken.Refused) != 0 {
		t.Error("given up too soon")
	}
	d.pass(2 * time.Hour)
	if taken := d.tried(w, 1, "no"); len(taken.Refused) != 1 || taken.Refused[0] != 1 {
		t.Errorf("%+v", taken)
	}
	if got := d.read(w.ID); got.Done != 2 || got.Refused != 1 || got.Waiting() != 1 {
		t.Errorf("%+v", got)
	}
	since := d.read(w.ID).FailingAt
	d.pass(since.Add(domain.WebhookPatience - time.Minute).Sub(d.now()))
	if taken := d.tried(w, 3, "no"); taken.Off != nil {
		t.Error("off too soon")
	}
	d.pass(time.Hour)
	if taken := d.tried(w, 3, "no"); taken.Off == nil || taken.Off.ID != w.ID {
		t.Errorf("%+v", taken)
	}
	if taken := d.tried(w, 3, "no"); taken.Off != nil {
		t.Error("told twice")
	}
	d.hear(decided(domain.Held), 1)
	on := true
	w = ask[domain.Webhook](
		d,
		domain.OK,
		opSet,
		&domain.SetWebhook{Meta: d.meta(), By: operator, ID: w.ID, On: &on},
	)
	if w.Waiting() != 2 || !w.OffSince.IsZero() || !w.FailingAt.IsZero() {
		t.Errorf("%+v", w)
	}
}

// A webhook of a space hears of its texts alone, and without an address its events are kept, not sent. A key for
// another space cannot touch it.
func TestWebhookOfSpace(t *testing.T) {
	d := newHarness(t)
	all, game, chat := d.hook(), d.spaceHook("game", "https://example.org/"), d.spaceHook("chat", "")
	for _, space := range []string{"game", "chat", "chat"} {
		m := decided(domain.Held)
		m.Text = &domain.OutsideText{Space: space, Key: "7", Text: "Private.", Writer: "kim"}
		m.Decision.Space = space
		d.hear(m, 1)
	}
	d.hear(decided(domain.Held), 1)
	if n := len(d.events(all.ID)); n != 4 {
		t.Errorf("the server's has %d events", n)
	}
	got := d.events(chat.ID)
	if len(got) != 2 || got[0].Event.Outside.Space != "chat" || got[1].Delivery.State != domain.DeliveryKept {
		t.Errorf("%+v", got)
	}
	if w := d.read(game.ID); w.Waiting() != 1 || w.Space != "game" || len(d.events(w.ID)) != 1 {
		t.Errorf("%+v", w)
	}
	if w := d.read(chat.ID); w.Waiting() != 0 || w.Last != 2 {
		t.Errorf("%+v", w)
	}
	key := operator
	key.Space = "chat"
	ask[any](d, domain.Forbidden, opDelete, &domain.WebhookCommand{Meta: d.meta(), By: key, ID: game.ID})
	ask[any](d, domain.Forbidden, opSet, &domain.SetWebhook{Meta: d.meta(), By: key, ID: item, New: true})
	ask[any](d, domain.Invalid, opSet, &domain.SetWebhook{Meta: d.meta(), By: key, ID: chat.ID,
		Events: &[]string{domain.HookRuleChanged}})
	replay := &domain.ReplayWebhook{WebhookCommand: domain.WebhookCommand{Meta: d.meta(), By: key, ID: chat.ID}}
	ask[any](d, domain.Conflict, opReplay, replay)
	url := "https://example.org/chat"
	ask[any](d, domain.OK, opSet, &domain.SetWebhook{Meta: d.meta(), By: key, ID: chat.ID, URL: &url})
	replay.Meta = d.meta()
	if w := ask[domain.Webhook](d, domain.OK, opReplay, replay); w.Waiting() != 2 {
		t.Errorf("with an address %d of them wait", w.Waiting())
	}
}

// Only operators change webhooks, and nonsense is refused with what is wrong.
func TestWebhooksAreGuarded(t *testing.T) {
	d := newHarness(t)
	w := d.hook()
	moderator := domain.Principal{ID: domain.ID{0, 1, 5}, Roles: domain.RoleModerator}
	ask[any](d, domain.Forbidden, opDelete, &domain.WebhookCommand{Meta: d.meta(), By: moderator, ID: w.ID})
	ask[any](d, domain.NotFound, opTest, &domain.WebhookCommand{Meta: d.meta(), By: operator, ID: item})
	for _, url := range []string{"example.org", "ftp://example.org/", "https://u:p@example.org/", "https:///x",
		"https://example.org/#x", "http://a b/"} {
		ask[any](d, domain.Invalid, opSet, &domain.SetWebhook{Meta: d.meta(), By: operator, ID: w.ID, URL: &url})
	}
	ask[any](
		d,
		domain.Invalid,
		opSet,
		&domain.SetWebhook{Meta: d.meta(), By: operator, ID: w.ID, Events: &[]string{"item.eaten"}},
	)
	for range domain.MaxWebhooks - 1 {
		d.hook()
	}
	url := "https://example.org/"
	ask[any](
		d,
		domain.Conflict,
		opSet,
		&domain.SetWebhook{Meta: d.meta(), By: operator, ID: item, New: true, URL: &url},
	)
}

func TestLimitOfASpaceDoesNotRevealOtherWebhooks(t *testing.T) {
	d := newHarness(t)
	url := "https://example.org/"
	d.spaceHook("golf", url)
	for range domain.MaxWebhooks {
		d.hook()
	}

	r := &shard.Request{Code: opSet, Reply: make(chan shard.Reply, 1),
		Cmd: &domain.SetWebhook{Meta: d.meta(), By: operator, ID: item, New: true, URL: &url}}
	d.box.Send(r)
	if err := (<-r.Reply).Err; err == nil || !strings.Contains(err.Error(), "limit of 20 webhooks") {
		t.Errorf("got %v, want the limit of one space", err)
	}
}
