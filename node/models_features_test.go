package node

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

func TestStoredItemsLearnTheModelsOutcomeByWebhook(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 2), hideWhileWaiting)
	hooks := f.Services().Webhooks
	hook, err := hooks.SetWebhook(t.Context(), domain.SetWebhook{By: ruleOperator, New: true, ID: domain.ID{0, 0, 1}})
	f.check(err)
	for _, text := range []string{"Good game", fakemodel.Trigger} {
		if action := f.judgeMany(1, text); action != domain.ActionHold {
			t.Errorf("the verdict about a waiting item is %v", action)
		}
	}
	var events []string
	eventually(t, "both outcomes are announced", func() bool {
		entries, err := hooks.WebhookEvents(t.Context(), domain.ListWebhookEvents{ID: hook.ID, Limit: 20})
		f.check(err)
		events = nil
		for _, e := range entries {
			if e.Event.Outside != nil {
				events = append(events, e.Event.Type+" "+e.Event.Action.String())
			}
		}
		return len(events) >= 2
	})
	if slices.Sort(events); !slices.Equal(events, []string{"item.decided allow", "item.held hold"}) {
		t.Errorf("the events are %q", events)
	}
}

func TestModelChecksTheRevisionThatReadersSee(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), func(*domain.ModelSettings) {})
	resume := f.stall()
	harmless, taunt := f.submit(1, "Good morning")[0], f.submit(1, "You like "+fakemodel.Trigger)[0]
	for _, id := range []domain.ID{harmless, taunt} {
		f.wantStatus(id, domain.Approved)
		f.check(second(f.Services().Comments.EditComment(t.Context(), domain.EditComment{Meta: meta(f.random), ID: id,
			By: domain.Principal{ID: f.users[0].ID}, Text: "See bit.ly/x", IfMatch: domain.AnyMatch})))
		f.wantStatus(id, domain.Held)
	}
	resume()
	eventually(t, "the harmless revision has its answer", func() bool { return len(f.decisions(harmless)) == 3 })
	eventually(t, "the violation is hidden", func() bool { return !f.stored(taunt).Visible() })
	if c := f.stored(harmless); c.ShownRev != 1 || c.Status != domain.Held {
		t.Errorf("the harmless comment is %+v", c)
	}
	f.review(taunt, domain.OutcomeApprove, domain.Approved)
	tickets, err := f.readModel.Tickets(t.Context(), domain.TicketFilter{}, domain.Page{Limit: 10})
	if f.check(err); slices.ContainsFunc(tickets.Tickets, func(t domain.Ticket) bool { return t.Rev != 2 }) {
		t.Errorf("the tickets are %+v, want only those of the edits", tickets.Tickets)
	}
}

func TestModelDoesNotReleaseARaid(t *testing.T) {
	t.Parallel()
	m := newModelForum(t, openShards(t, vfs.NewMem(), 2), hideWhileWaiting)
	f := &raidedForum{forum: m.forum}
	resume := m.stall()
	var ids []domain.ID
	for i := range domain.RaidTextAuthors {
		c := f.draft(raidCopy(i))
		f.check(second(f.Services().Comments.CreateComment(t.Context(), c)))
		waitIdle(t, f.Node)
		if len(f.decisions(c.ID)) == 0 {
			t.Fatalf("copy %d has no decision", i)
		}
		ids = append(ids, c.ID)
	}
	for _, id := range ids {
		f.wantStatus(id, domain.Held)
	}
	resume()
	eventually(t, "the requests of the first copies are dropped", func() bool {
		return m.endpoint().Status.Results[domain.ModelDropped] == domain.RaidTextAuthors-1
	})
	f.expect(domain.Held, ids...)
	f.onlyRaid(len(ids))
}

func TestAskModelChecksTheDraft(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), func(*domain.ModelSettings) {})
	models, item := f.Services().Models, &domain.Item{Title: "A title", Text: fakemodel.Trigger}
	draft := domain.ModelDraft{Name: modelName, Settings: f.endpoint().ModelSettings}
	answer, err := models.AskModel(t.Context(), draft, item)
	f.check(err)
	if r := f.fake.Requests()[0]; answer.Verdict != domain.ModelViolation || r.Key != modelKey ||
		r.Text != "A title\n"+fakemodel.Trigger {
		t.Errorf("the request %+v got the answer %+v", r, answer)
	}
	other := fakemodel.Start(t)
	draft.Settings.URL = other.URL
	_, err = models.AskModel(t.Context(), draft, item)
	if domain.KindOf(err) != domain.Invalid || len(other.Requests()) > 0 {
		t.Errorf("the stored key goes to another server: %v", err)
	}
	draft.Secret = new("two\nlines")
	if _, err := models.AskModel(t.Context(), draft, item); domain.KindOf(err) != domain.Invalid {
		t.Errorf("a key with a line break: %v", err)
	}
	err = f.change(func(s *domain.ModelSettings) { s.Spaces = []string{"nowhere"} })
	if domain.KindOf(err) != domain.Invalid {
		t.Errorf("a space that does not exist: %v", err)
	}
}

// Outside development mode, the address guard blocks even the test's own loopback server, unless models.allow lists it.
func TestModelCallsPassTheAddressGuard(t *testing.T) {
	t.Parallel()
	n, fake, loopback := openShards(t, vfs.NewMem(), 1), fakemodel.Start(t), []string{"127.0.0.1/32"}
	ask := func(webhooks, models []string) domain.ModelAnswer {
		cfg, draft := smallConfig(1), domain.ModelDraft{Settings: domain.DefaultModelSettings()}
		cfg.Dev, cfg.WebhooksAllow, cfg.ModelsAllow, draft.Settings.URL = false, webhooks, models, fake.URL
		dispatcher, err := (&Node{cfg: cfg, moderation: n.moderation}).newModelDispatcher()
		if err != nil {
			t.Fatal(err)
		}
		answer, err := dispatcher.Service.AskModel(t.Context(), draft, &domain.Item{Text: "Hello"})
		if networks, _ := cfg.WebhookNetworks(); err != nil || len(networks) != len(webhooks) {
			t.Fatalf("the error is %v, and webhooks may call %v", err, networks)
		}
		return answer
	}
	if a := ask(loopback, nil); a.Failure != domain.ModelFailedError || len(fake.Requests()) > 0 ||
		!strings.Contains(a.Rationale, "models.allow") {
		t.Errorf("with webhooks.allow, the answer is %+v", a)
	}
	if a := ask(nil, loopback); a.Verdict != domain.ModelClean {
		t.Errorf("with models.allow, the answer is %+v", a)
	}
}
