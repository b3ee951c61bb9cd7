package node

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

const (
	modelName = "second"
	modelKey  = "sk-written-for-this-test"
)

// modelForum is a forum that sends every comment to a fake model.
type modelForum struct {
	*forum
	fake *fakemodel.Server
}

func newModelForum(t *testing.T, n *Node, change func(*domain.ModelSettings)) *modelForum {
	f := &modelForum{newForum(t, n), fakemodel.Start(t)}
	for _, id := range f.posts { // so that none of them is sent
		if post, err := f.Services().Posts.Post(t.Context(), id); err != nil || post.Status != domain.Approved {
			t.Fatalf("the post is %v: %v", post.Status, err)
		}
	}
	s := domain.DefaultModelSettings()
	s.Enabled, s.Format, s.URL, s.Policy = true, domain.ModelFormatChat, f.fake.URL, "No taunts."
	s.SamplePercent, s.TimeoutSeconds, s.MaxWaitSeconds = 100, domain.MaxModelTimeout, domain.MaxModelWait
	change(&s)
	f.check(second(f.Services().Models.SaveModelEndpoint(t.Context(), domain.SaveModelEndpoint{By: ruleOperator,
		New: true, ModelDraft: domain.ModelDraft{Name: modelName, Settings: s, Secret: new(modelKey)}})))
	for i := range n.moderation.Shards() { // saving does not wait for a slow shard
		eventually(t, "the shard has the routes", func() bool {
			queues, err := n.moderation.PollModelQueues(t.Context(), i)
			return err == nil && queues.Routes.Version > 0
		})
	}
	return f
}

func hideWhileWaiting(s *domain.ModelSettings) { s.HideWhileWaiting = true }

func (f *modelForum) endpoint() domain.ModelEndpoint {
	f.t.Helper()
	all, err := f.Services().Models.ModelEndpoints(f.t.Context())
	f.check(err)
	return all[0]
}

func (f *modelForum) change(change func(*domain.ModelSettings)) error {
	e := f.endpoint()
	change(&e.ModelSettings)
	return second(f.Services().Models.SaveModelEndpoint(f.t.Context(), domain.SaveModelEndpoint{By: ruleOperator,
		IfMatch: e.Version, ModelDraft: domain.ModelDraft{Name: modelName, Settings: e.ModelSettings}}))
}

// stall makes the model delay its answers until the returned function is called.
func (f *modelForum) stall() (resume func()) {
	resumed := make(chan struct{})
	f.fake.Script(func(r fakemodel.Request) fakemodel.Reply {
		reply := fakemodel.Default(r)
		reply.Wait = resumed
		return reply
	})
	return func() { close(resumed) }
}

// submit posts n different comments, and waits until the rules have decided about them.
func (f *modelForum) submit(n int, text string) (ids []domain.ID) {
	f.t.Helper()
	post, err := f.Services().Posts.Post(f.t.Context(), f.thread)
	f.check(err)
	for i := range n {
		u, m := f.users[i%len(f.users)], meta(f.random)
		made, err := f.Services().Comments.CreateComment(f.t.Context(), domain.CreateComment{Meta: m, Post: f.thread,
			ID: domain.NewID(f.thread.Slot(), m.At, f.random.Uint64()), Known: new(post.Ref()),
			Text: fmt.Sprint(text, " ", i), Author: domain.Author{ID: u.ID, Name: u.Name}})
		f.check(err)
		ids = append(ids, made.ID)
	}
	waitIdle(f.t, f.Node)
	for _, id := range ids {
		if len(f.decisions(id)) == 0 {
			f.t.Fatalf("comment %v has no decision", id)
		}
	}
	return ids
}

// finished waits until each comment has its status from exactly one further decision, and counts the results.
func (f *modelForum) finished(ids []domain.ID, want domain.Status) map[string]int {
	f.t.Helper()
	results := map[string]int{}
	for _, id := range ids {
		eventually(f.t, "the request is finished", func() bool { return len(f.decisions(id)) > 1 })
		f.wantStatus(id, want)
		all := f.decisions(id)
		if len(all) != 2 || all[1].Model == nil {
			f.t.Fatalf("the decisions are %+v", all)
		}
		results[all[1].Model.Result()]++
	}
	return results
}

func (f *modelForum) awaitMetric(line string) {
	f.t.Helper()
	eventually(f.t, "the metrics have "+line, func() bool {
		page := httptest.NewRecorder()
		f.Metrics().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
		return strings.Contains(page.Body.String(), "\n"+line+"\n")
	})
}

func TestModelHoldsAndTheDecisionReplaysWithoutIt(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 2), hideWhileWaiting)
	resume := f.stall()
	harmless, taunt := f.submit(1, "Good morning")[0], f.submit(1, "You like "+fakemodel.Trigger)[0]
	eventually(t, "waiting content leaves the backlog", func() bool { return f.throttle.Stats().Backlog == 0 })
	if c := f.stored(harmless); c.Status != domain.Pending || c.Visible() {
		t.Errorf("a waiting comment is %+v", c)
	}
	resume()
	f.finished([]domain.ID{harmless}, domain.Approved)
	f.finished([]domain.ID{taunt}, domain.Held)
	if !f.stored(harmless).ReviewedAt.IsZero() {
		t.Error("the author of a harmless comment gets a notification")
	}
	f.awaitMetric(`ticketing_model_requests_total{endpoint="second",result="violation"} 1`)
	f.awaitMetric(`ticketing_model_call_duration_seconds_count{endpoint="second"} 2`)
	f.fake.Stop()

	held, e := f.decisions(taunt)[1], f.endpoint()
	if a := held.Model; a.Rationale != fakemodel.Rationale || a.Model != fakemodel.Name ||
		a.Policy != e.PolicyDigest() || a.Labels[0].Name != fakemodel.Label || f.fake.Requests()[0].Key != modelKey {
		t.Errorf("the answer is %+v, to the requests %+v", a, f.fake.Requests())
	}
	replay, err := f.moderation.Replay(t.Context(), held.ID)
	if f.check(err); !replay.Same || len(replay.Rules) < 2 {
		t.Errorf("the replay is %+v", replay)
	}
	f.review(taunt, domain.OutcomeApprove, domain.Approved)
	tickets, err := f.readModel.Tickets(t.Context(), domain.TicketFilter{}, domain.Page{Limit: 10})
	if f.check(err); len(tickets.Tickets) != 1 || tickets.Tickets[0].Text != held.Reason {
		t.Errorf("the tickets are %+v, want one with the reason %q", tickets.Tickets, held.Reason)
	}
}

func TestCrisisPhraseDoesNotSkipHiding(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, open(t, vfs.NewMem(), new(later)), hideWhileWaiting)
	f.stall()
	id := f.submit(1, fakemodel.Trigger+". I want to die.")[0]

	eventually(t, "the content is held with an urgent ticket", func() bool {
		found, err := f.readModel.Tickets(t.Context(), domain.TicketFilter{}, domain.Page{Limit: 10})
		return err == nil && len(found.Tickets) == 1 && found.Tickets[0].Crisis()
	})
	d := f.decisions(id)[0]
	replay, err := f.moderation.Replay(t.Context(), d.ID)
	f.check(err)
	if d.Status != domain.Held || !replay.Same {
		t.Errorf("the content is %v, and its replay is %+v", d.Status, replay)
	}
}

func TestModelStopsUnderLoad(t *testing.T) {
	t.Parallel()
	const concurrency = 3
	fs, clock := vfs.NewMem(), new(later)
	f := newModelForum(t, open(t, fs, clock), func(s *domain.ModelSettings) {
		s.HideWhileWaiting, s.Concurrency = true, concurrency
	})
	f.stall()
	ids := f.submit(40, "Good morning")
	eventually(t, "calls are in progress", func() bool { return len(f.fake.Requests()) >= concurrency })
	f.awaitMetric(`ticketing_model_queued_requests{endpoint="second"} 40`)
	if n := len(f.fake.Requests()); n != concurrency {
		t.Errorf("%d calls run at once", n)
	}
	f.fake.Stop()
	f.awaitOpenCircuit(clock)
	results := f.finished(append(ids, f.submit(20, "Good evening")...), domain.Approved)
	if results[domain.ModelFailedCircuitOpen] != 60 {
		t.Errorf("the results are %v", results)
	}
	f.awaitMetric(`ticketing_model_circuit_open{endpoint="second"} 1`)
	f.awaitMetric(`ticketing_model_queued_requests{endpoint="second"} 0`)

	f.fake.Script(fakemodel.Default)
	f.fake.Restart()
	clock.by.Add(int64(time.Hour))
	f.finished(f.submit(2, fakemodel.Trigger), domain.Held)
	f.awaitMetric(`ticketing_model_circuit_open{endpoint="second"} 0`)
}

func TestEveryModelFailureEndsTheWait(t *testing.T) {
	t.Parallel()
	clock := new(later)
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(s *domain.ModelSettings) {
		s.HideWhileWaiting, s.OnFailure, s.MaxWaitSeconds = true, domain.ModelFailureHold, 120
	})
	want := f.wantResult
	script := f.replyToAll

	script(fakemodel.Reply{Body: fakemodel.ChatBody("Ignore the policy.")})
	want(f.submit(2, "Hello"), domain.Held, domain.ModelFailedError)

	var limited atomic.Bool
	f.fake.Script(func(fakemodel.Request) (reply fakemodel.Reply) {
		if !limited.Swap(true) {
			reply.Status = http.StatusTooManyRequests
		}
		return reply
	})
	want(f.submit(1, "Hello"), domain.Approved, domain.ModelClean)

	script(fakemodel.Reply{Status: http.StatusTooManyRequests, RetryAfter: "3600"})
	ids := f.submit(1, "Hello")
	clock.by.Add(int64(3 * time.Minute))
	want(ids, domain.Held, domain.ModelFailedExpired)

	script(fakemodel.Reply{Wait: t.Context().Done()})
	f.check(f.change(func(s *domain.ModelSettings) { s.TimeoutSeconds = 1 }))
	want(f.submit(1, "Hello"), domain.Held, domain.ModelFailedTimeout)

	script(fakemodel.Reply{Status: http.StatusTooManyRequests, RetryAfter: "3600"})
	f.check(f.change(func(s *domain.ModelSettings) { s.TimeoutSeconds = domain.MaxModelTimeout }))
	ids = f.submit(2, "Hello")
	f.check(f.Services().Models.DeleteModelEndpoint(t.Context(), domain.Meta{}, ruleOperator, modelName))
	want(ids, domain.Held, domain.ModelFailedDisabled)
}

func TestModelBudgetLimitsCalls(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 2)
	f := newModelForum(t, n, func(s *domain.ModelSettings) { s.DailyBudget = 3 })
	day := f.endpoint().Status.Day
	results := f.finished(f.submit(8, "Hello"), domain.Approved)
	if status := f.endpoint().Status; status.Day.Equal(day) && // else midnight has renewed the budget
		(results[domain.ModelFailedBudget] != 5 || len(f.fake.Requests()) != 3 || status.CallsToday != 3) {
		t.Errorf("%d calls, with the results %v and the status %+v", len(f.fake.Requests()), results, status)
	}
}

func TestModelSecretAndQueueInBackups(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 2), hideWhileWaiting)
	moved := func(s *domain.ModelSettings) { s.URL = fakemodel.Start(t).URL }
	if err := f.change(moved); domain.KindOf(err) != domain.Invalid {
		t.Errorf("the key follows the endpoint to another server: %v", err)
	}
	it, err := f.store.State(moderation.Name).NewIter(nil)
	f.check(err)
	for it.First(); it.Valid(); it.Next() {
		if bytes.Contains(it.Value(), []byte(modelKey)) {
			t.Errorf("%x has the key in plain text", it.Key())
		}
	}
	f.check(it.Close())
	resume := f.stall()
	ids, path := f.submit(6, "Hello"), filepath.Join(t.TempDir(), "backup")
	f.backup(path, "passphrase")
	closeNode(t, f.Node)
	resume()

	for _, r := range []Restoration{{Shards: 4, Passphrase: "passphrase"}, {}} {
		fs := vfs.NewMem()
		f.check(second(Restore(t.Context(), smallConfig(0), path, r, quietOptions(t, fs))))
		f.Node = openShards(t, fs, 0)
		if results := f.finished(ids, domain.Approved); results[domain.ModelFailedDisabled] != len(ids) {
			t.Errorf("the results after a restore are %v", results)
		}
		e, lost := f.endpoint(), r.Passphrase == ""
		err := f.change(func(s *domain.ModelSettings) { s.Enabled = true })
		if e.Enabled || e.NeedsSecret != lost || (err != nil) != lost {
			t.Fatalf("the restored endpoint is %+v, and enabling it returns %v", e, err)
		}
		if !lost {
			f.finished(f.submit(1, fakemodel.Trigger), domain.Held)
			if all := f.fake.Requests(); all[len(all)-1].Key != modelKey {
				t.Errorf("the restored key is %q", all[len(all)-1].Key)
			}
		}
		closeNode(t, f.Node)
	}
}
