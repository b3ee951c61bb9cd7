package hooks

import (
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

func (d *harness) chat(space string, events ...string) domain.Webhook {
	d.t.Helper()
	m := d.meta()
	return ask[domain.Webhook](d, domain.OK, opSet, &domain.SetWebhook{Meta: m, By: operator, Space: space,
		ID: domain.NewID(0, m.At, d.n), New: true, Format: domain.ChatSlack, Events: &events,
		URL: new("https://chat.example.org"), SealedURL: new([]byte("sealed"))})
}

func (d *harness) announce(m domain.Meta, wantReached int) {
	d.t.Helper()
	cmd := &domain.AnnounceProblem{Meta: m, Check: "email", Message: "Email fails."}
	if reached := ask[int](d, domain.OK, opAnnounce, cmd); reached != wantReached {
		d.t.Errorf("reached %d chats, want %d", reached, wantReached)
	}
}

func (d *harness) wantTypes(w domain.Webhook, want ...string) {
	d.t.Helper()
	var got []string
	for _, e := range d.events(w.ID) {
		got = append(got, e.Event.Type)
	}
	if !slices.Equal(got, want) {
		d.t.Errorf("got %v, want %v", got, want)
	}
}

func TestTicketEventsNeedASubscription(t *testing.T) {
	const opened, urgent = domain.HookTicketOpened, domain.HookTicketUrgent
	d := newHarness(t)
	everything := d.hook()
	subscribed := d.hook(opened, urgent)
	allTickets := d.chat("")
	urgentOnly := d.chat("", urgent)
	shop := d.chat("shop")

	d.hear(&domain.TicketAlert{Ticket: item, Opened: true, Priority: domain.PriorityLow, Space: "shop"}, 1)
	d.hear(&domain.TicketAlert{Ticket: item, Priority: domain.PriorityUrgent, Space: "shop"}, 1)
	d.hear(&domain.TicketAlert{Ticket: item, Opened: true, Priority: domain.PriorityUrgent, Space: "game"}, 1)
	d.hear(decided(domain.Held), 1)

	d.wantTypes(everything, domain.HookItemHeld)
	d.wantTypes(subscribed, opened, urgent, opened, urgent)
	d.wantTypes(allTickets, opened, urgent, opened, urgent)
	d.wantTypes(urgentOnly, urgent, urgent)
	d.wantTypes(shop, opened, urgent)
}

func TestProblemsReachServerWideChats(t *testing.T) {
	const problem = domain.HookServerProblem
	d := newHarness(t)
	everything := d.hook()
	subscribed := d.hook(problem)
	first := d.chat("")
	second := d.chat("", domain.HookTicketUrgent)
	shop := d.chat("shop")

	m := d.meta()
	d.announce(m, 2)
	d.announce(m, 2)
	d.tried(first, 1, "The endpoint responded with 500.")
	d.announce(d.meta(), 1)
	for _, w := range []domain.Webhook{subscribed, first, second} {
		d.wantTypes(w, problem, problem)
	}

	ask[domain.Webhook](d, domain.OK, opSet,
		&domain.SetWebhook{Meta: d.meta(), By: operator, ID: second.ID, On: new(false)})
	for range 3 {
		d.announce(d.meta(), 0)
		d.pass(time.Hour)
	}
	d.wantTypes(first, problem, problem)
	d.wantTypes(subscribed, problem, problem, problem)

	d.enable(second.ID, domain.OK)
	d.announce(d.meta(), 1)
	d.wantTypes(second, problem, problem, problem)
	d.wantTypes(subscribed, problem, problem, problem)
	d.wantTypes(everything)
	d.wantTypes(shop)
}

func TestProblemIsNotDroppedWithABacklog(t *testing.T) {
	d := newHarness(t)
	w := d.chat("")
	d.announce(d.meta(), 1)
	for range 10 {
		d.hear(&domain.TicketAlert{Ticket: item, Opened: true}, domain.MaxWebhookWaiting/10)
	}

	newest := ask[[]domain.WebhookEntry](d, domain.OK, opEvents,
		&domain.ListWebhookEvents{ID: w.ID, Newest: true, Limit: 1})[0]
	if newest.Event.Problem == nil || newest.Delivery.State != domain.DeliveryWaiting {
		t.Errorf("the newest event is %+v", newest)
	}
}

func TestLostChatURLMustBeEnteredAgain(t *testing.T) {
	d := newHarness(t)
	id := d.chat("").ID
	w := ask[domain.Webhook](d, domain.OK, opRestore, &domain.WebhookCommand{Meta: d.meta(), ID: id})
	if !w.NeedsSecret {
		t.Fatalf("after the restore: %+v", w)
	}

	d.rotate(id, domain.Conflict)
	d.enable(id, domain.Conflict)
	cmd := domain.SetWebhook{Meta: d.meta(), By: operator, ID: id, URL: new("https://chat.example.org/token")}
	ask[domain.Webhook](d, domain.Invalid, opSet, &cmd)

	cmd.Meta = d.meta()
	cmd.URL = new("https://chat.example.org")
	cmd.SealedURL = new([]byte("sealed again"))
	ask[domain.Webhook](d, domain.OK, opSet, &cmd)
	d.enable(id, domain.OK)
}

func TestOnlyChatsGetRetriesAndAllClears(t *testing.T) {
	const problem = domain.HookServerProblem
	d := newHarness(t)
	subscribed := d.hook(problem)
	chat := d.chat("")
	ask[int](d, domain.OK, opAnnounce, &domain.AnnounceProblem{Meta: d.meta(), Message: "Email fails.", Retry: true})
	d.tried(chat, 1, "The endpoint responded with 500.")

	for _, retry := range []bool{false, true} {
		allClear := domain.AnnounceProblem{Meta: d.meta(), Message: "Email works.", Solved: true, Retry: retry}
		ask[int](d, domain.OK, opAnnounce, &allClear)
	}
	d.wantTypes(subscribed)
	d.wantTypes(chat, problem, problem)
}
