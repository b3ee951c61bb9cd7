package moderation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
)

const testEndpoint = "second"

var modelOperator = domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator}

// newModelWorld has a plugin "scorer" whose scores are in the endpoint's band: it flags "unsure" and holds "rude". The
// plugin "words" holds "banned" and rejects "vile".
func newModelWorld(t *testing.T, change func(*domain.ModelSettings), more ...domain.Rule) *world {
	w := newWorld(t, hosttest.ApproveAll)
	w.rules(append(modelWorldRules(), more...)...)
	w.saveModel(change)
	return w
}

func modelWorldRules() []domain.Rule {
	scorer, words := wordRule("scorer", "", ""), wordRule("words", "", "")
	scorer.Config = []byte(`{"match":[{"action":"flag","words":["unsure"]},{"action":"hold","words":["rude"]}]}`)
	words.Config = []byte(`{"match":[{"action":"hold","words":["banned"]},{"action":"reject","words":["vile"]}]}`)
	return []domain.Rule{scorer, words}
}

func conditionsRule(list string) domain.Rule {
	all := rules.Builtin()
	builtin := all[slices.IndexFunc(all, func(r rules.Rule) bool { return r.Name == domain.ConditionsRule })]
	return rule(builtin.Name, builtin.Module, `{"rules":[`+list+`]}`)
}

func (w *world) saveModel(change func(*domain.ModelSettings)) domain.ModelEndpoint {
	w.t.Helper()
	config := ok(w.ModelConfig(w.t.Context()))
	cmd := SaveModel{By: modelOperator, New: config.Endpoint(testEndpoint) == nil, IfMatch: domain.AnyMatch}
	e := &cmd.Endpoint
	e.Name, e.ModelSettings = testEndpoint, domain.DefaultModelSettings()
	e.Enabled, e.ScoreBands = true, []domain.ScoreBand{{Plugin: "scorer", Min: 1, Max: 100}}
	if change != nil {
		change(&e.ModelSettings)
	}
	saved := ok(w.SaveModel(w.t.Context(), cmd))
	config = ok(w.ModelConfig(w.t.Context()))
	for i := range worldShards {
		ok(0, w.TakeModelRoutes(w.t.Context(), i, &config))
	}
	return saved
}

func (w *world) queue(author domain.ID) ModelQueue {
	return ok(w.PollModelQueues(w.t.Context(), author.Slot().Shard(worldShards))).Queues[testEndpoint]
}

// trigger returns why a decision is queued, or "" if it is not.
func (w *world) trigger(d domain.Decision) string {
	for _, r := range w.queue(d.Author).Oldest {
		if r.Decision == d.ID {
			return r.Trigger
		}
	}
	return ""
}

// report files the n-th report about a decision's revision, and returns when the service has handled it.
func (w *world) report(d domain.Decision, n int) domain.Ticket {
	t := domain.Ticket{ID: domain.NewID(d.Author.Slot(), w.at, 7), Kind: domain.TicketReport, State: domain.TicketOpen,
		Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author, Reporters: make([]domain.ID, n)}
	w.emitTicketEvent(&domain.TicketOpened{Ticket: t})
	return t
}

// emitTicketEvent emits an event about an author of shard 0, and waits for the effect of a later one.
func (w *world) emitTicketEvent(e domain.EventData) {
	w.emit("tickets", e)
	w.review(w.comment(w.author(0), "vile"), domain.TicketAppeal, domain.OutcomeReject, "")
}

func TestModelRouting(t *testing.T) {
	w := newModelWorld(t, nil, conditionsRule(`{"name":"foreign","action":"flag","label":"unsupported_language",
		"when":{"field":"text","op":"contains","value":"hola"}}`))
	for _, tc := range []struct {
		text, trigger string
		announced     domain.Status
	}{
		{"hello", "", domain.Approved},
		{"unsure", domain.ModelTriggerScore, domain.Approved},
		{"rude", domain.ModelTriggerScore, domain.Pending},
		{"hola", domain.ModelTriggerLanguage, domain.Approved},
		{"rude and banned", "", domain.Held},
		{"unsure and banned", "", domain.Held},
		{"unsure and vile", "", domain.Rejected},
	} {
		d := w.comment(w.author(1), tc.text)
		if trigger, announced := w.trigger(d), w.announced(&d); trigger != tc.trigger || announced != tc.announced {
			t.Errorf("%q: trigger %q and status %v, want %q and %v",
				tc.text, trigger, announced, tc.trigger, tc.announced)
		}
	}
	if w.trigger(w.post(w.author(0), "unsure", "Hello")) == "" {
		t.Error("a post is not sent")
	}
	if w.trigger(w.edit(w.comment(w.author(0), "hello"), "unsure")) == "" {
		t.Error("an edit is not sent")
	}
	w.saveModel(func(s *domain.ModelSettings) { s.Enabled = false })
	if w.trigger(w.comment(w.author(0), "unsure")) != "" {
		t.Error("content is sent to a disabled endpoint")
	}
}

func TestOnlyChosenSpacesAreSentToAModel(t *testing.T) {
	everything := func(s *domain.ModelSettings) { s.SamplePercent = 100 }
	w := newModelWorld(t, everything)
	if w.trigger(ok(w.judgeOne(outsideText("1", true)))) != "" {
		t.Error("content of another space is sent by default")
	}
	w.saveModel(func(s *domain.ModelSettings) { everything(s); s.DefaultSpace, s.Spaces = false, []string{"game"} })
	if w.trigger(w.comment(w.author(0), "hello")) != "" {
		t.Error("content of the default space is sent")
	}
	stored := ok(w.judgeOne(outsideText("2", true)))
	ok(w.judgeOne(outsideText("3", false)))
	if q := w.queue(stored.Author); w.trigger(stored) != domain.ModelTriggerSample || q.Length != 1 {
		t.Errorf("the queue is %+v, want only the stored item", q)
	}
}

func TestModelSampleIsDeterministic(t *testing.T) {
	sample := func() (picked []int) {
		route := modelRoute{testEndpoint, domain.ModelSettings{DefaultSpace: true, SamplePercent: 10}}
		for i := range 2_000 {
			item := domain.Item{ID: domain.NewID(0, noon, uint64(i))}
			if route.trigger(&domain.Decision{}, &item) != "" {
				picked = append(picked, i)
			}
		}
		return picked
	}
	if picked := sample(); len(picked) < 160 || len(picked) > 240 || !slices.Equal(picked, sample()) {
		t.Errorf("a sample of 10 %% picked %d of 2,000 items, or other ones the second time", len(picked))
	}
}

func TestModelQueueIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	w := newModelWorld(t, func(s *domain.ModelSettings) {
		s.QueueLimit, s.HideWhileWaiting, s.OnFailure = 2*worldShards, true, domain.ModelFailureHold
	})
	var d domain.Decision
	for i := range 3 {
		d = w.comment(w.author(0), fmt.Sprint("unsure ", i))
	}
	if q := w.queue(d.Author); q.Length != 2 || q.Overflow != 1 {
		t.Errorf("the queue is %+v", q)
	}
	if w.announced(&d) != domain.Held || d.Model.Failure != domain.ModelFailedQueueFull || !w.replay(d.ID).Same {
		t.Errorf("content that found no room: %+v", d)
	}
}

func TestOneAuthorCannotFillTheModelQueue(t *testing.T) {
	w := newModelWorld(t, func(s *domain.ModelSettings) { s.QueueLimit = 6 * worldShards })
	flooder := w.author(0)
	for i := range 8 {
		w.comment(flooder, fmt.Sprint("unsure ", i))
	}
	if other := w.comment(w.author(0), "unsure"); w.trigger(other) == "" || w.queue(flooder.ID).Length != 4 {
		t.Errorf("the queue is %+v", w.queue(flooder.ID))
	}
}

func TestQueueHeadHasEveryAccount(t *testing.T) {
	queue := make([]ModelRequest, 3*modelPollLimit)
	queue[len(queue)-1].Sender = domain.ID{0, 0, 1}
	if head := queueHead(queue); len(head) != modelPollLimit || head[1].Sender.IsZero() {
		t.Errorf("%d requests, of which the second is %+v", len(head), head[1])
	}
}

func TestQueueHeadHasUrgentRequestsBehindABacklog(t *testing.T) {
	queue := make([]ModelRequest, 3*modelPollLimit)
	queue[len(queue)-1].Waiting = true
	if head := queueHead(queue); len(head) != modelPollLimit+1 || !head[0].Waiting {
		t.Errorf("%d requests, of which the first is %+v", len(head), head[0])
	}
}

func TestModelQueueSurvivesLostEntries(t *testing.T) {
	w := newModelWorld(t, nil)
	first := w.comment(w.author(0), "rude")
	w.lost.Store(1)
	second := w.comment(w.author(0), "rude")
	w.lost.Store(1)
	w.answer(first, clean)
	if q := w.queue(first.Author); q.Length != 1 || q.Oldest[0].Decision != second.ID {
		t.Errorf("the queue is %+v", q)
	}
	w.wantDecisions(first, 2, domain.Approved)
}

func TestModelBudgetIsDaily(t *testing.T) {
	w := newModelWorld(t, nil)
	old := w.saveModel(nil)
	e := w.saveModel(func(s *domain.ModelSettings) { s.DailyBudget = 2 })
	if _, err := w.ReserveModelCall(t.Context(), &old, 0); domain.KindOf(err) != domain.Conflict {
		t.Errorf("a call under replaced settings: %v", err)
	}
	for day := range 2 {
		for i, want := range []bool{true, true, false} {
			if granted := ok(w.ReserveModelCall(t.Context(), &e, 0)); granted != want {
				t.Errorf("call %d on day %d: granted is %v", i, day, granted)
			}
		}
		w.later(24 * time.Hour)
	}
}

func TestModelEndpointChanges(t *testing.T) {
	w := newModelWorld(t, nil)
	stored := ok(w.ModelConfig(t.Context())).Endpoints[0]
	for want, cmd := range map[domain.Kind]SaveModel{
		domain.Forbidden:    {By: domain.Principal{Roles: domain.RoleModerator}, Endpoint: stored},
		domain.Conflict:     {By: modelOperator, Endpoint: stored, New: true},
		domain.Precondition: {By: modelOperator, Endpoint: stored, IfMatch: stored.Version + 1},
		domain.NotFound:     {By: modelOperator, IfMatch: domain.AnyMatch},
	} {
		if _, err := w.SaveModel(t.Context(), cmd); domain.KindOf(err) != want {
			t.Errorf("got %v, want %v", err, want)
		}
	}
	if _, keep, _ := RestoreValue(modelRoutesKey(), nil, nil); keep {
		t.Error("a restore keeps the routes")
	}
}
