package node

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/models/modelclient"
	"ticketing/test/testutil/fakemodel"
)

var (
	overloaded = fakemodel.Reply{Status: 529, RetryAfter: "1", Body: `{"error":{"type":"overloaded_error"}}`}
	noCredit   = fakemodel.Reply{Status: http.StatusTooManyRequests, Body: `{"error":{"type":"insufficient_quota",
		"code":"credit_balance_exhausted","message":"You have no credits remaining."}}`}
	declined = fakemodel.Reply{Body: fakemodel.ChatBody("I can't help with that request.")}
)

func (f *modelForum) replyToAll(reply fakemodel.Reply) {
	f.fake.Script(func(fakemodel.Request) fakemodel.Reply { return reply })
}

// earlyInTheDay returns a clock that is far from the renewal of the budget.
func earlyInTheDay() *later {
	clock := new(later)
	clock.by.Store(int64(time.Until(time.Now().Truncate(24 * time.Hour).Add(25 * time.Hour))))
	return clock
}

// skipDelays moves the clock on while it waits for a condition.
func (f *modelForum) skipDelays(clock *later, step time.Duration, what string, done func() bool) {
	f.t.Helper()
	eventually(f.t, what, func() bool {
		if done() {
			return true
		}
		clock.by.Add(int64(step))
		return false
	})
}

func (f *modelForum) awaitOpenCircuit(clock *later) {
	f.t.Helper()
	f.skipDelays(clock, time.Second, "the circuit is open", func() bool { return f.endpoint().Status.CircuitOpen })
}

func (f *modelForum) modelHealth() domain.HealthCheck {
	checks := f.health.CheckHealth(f.t.Context()).Checks
	return checks[slices.IndexFunc(checks, func(c domain.HealthCheck) bool { return c.Name == domain.CheckModels })]
}

// textsSent counts the requests that are not probes.
func (f *modelForum) textsSent() int {
	return len(slices.DeleteFunc(f.fake.Requests(), func(r fakemodel.Request) bool {
		return r.Text == modelclient.ProbeText
	}))
}

func TestTextWithoutAVerdictIsARefusal(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), func(*domain.ModelSettings) {})
	for _, reply := range []fakemodel.Reply{
		declined,
		{Body: `{"choices":[{"index":0,"finish_reason":"content_filter: PROHIBITED_CONTENT"}]}`},
		{Body: `{"choices":[{"index":0,"finish_reason":"a reason of tomorrow"}]}`},
	} {
		f.replyToOddTexts(reply)
		ids := f.submitAs(0, 2, oddWord)
		f.wantResult(ids, domain.Held, domain.ModelUnknown)
		if a := f.decisions(ids[0])[1].Model; !a.Refused {
			t.Errorf("%s: the answer is %+v", reply.Body, a)
		}
	}
	f.wantWorking()
	if check := f.modelHealth(); check.State != domain.HealthOK {
		t.Errorf("refusals fail the check: %+v", check)
	}
}

func TestOverloadIsRetried(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), hideWhileWaiting)
	for _, failures := range []int32{1, 2} { // the second one is the probe's
		var calls atomic.Int32
		f.fake.Script(func(r fakemodel.Request) fakemodel.Reply {
			if calls.Add(1) <= failures {
				return overloaded
			}
			return fakemodel.Default(r)
		})
		f.wantResult(f.submit(1, fakemodel.Trigger), domain.Held, domain.ModelViolation)
	}
}

func TestPublishedContentIsCheckedAfterAnOutage(t *testing.T) {
	t.Parallel()
	for name, reply := range map[string]fakemodel.Reply{
		"overloaded": overloaded,
		"no credit":  noCredit,
		"no verdict": declined,
		"rate limit": {Status: http.StatusTooManyRequests},
		"wrong key":  {Status: http.StatusUnauthorized},
		"retired":    {Status: http.StatusNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fs, clock := vfs.NewMem(), new(later)
			f := newModelForum(t, open(t, fs, clock), func(s *domain.ModelSettings) {
				s.MaxWaitSeconds = 30
				s.Concurrency = 1
			})
			f.replyToAll(reply)
			taunt := f.submit(1, fakemodel.Trigger)
			f.awaitOpenCircuit(clock)
			harmless := f.submit(2, "Good morning")

			closeNode(t, f.Node)
			clock.by.Add(int64(20 * time.Hour))
			f.Node = open(t, fs, clock)
			check := f.modelHealth()
			if check.State != domain.HealthFailing || !strings.Contains(check.Detail, modelName) {
				t.Errorf("the check during the outage is %+v", check)
			}
			f.wantStatus(taunt[0], domain.Approved)

			f.fake.Script(fakemodel.Default)
			f.skipDelays(clock, time.Second, "the circuit is closed", func() bool {
				return !f.endpoint().Status.CircuitOpen
			})
			f.wantResult(taunt, domain.Held, domain.ModelViolation)
			f.wantResult(harmless, domain.Approved, domain.ModelClean)
			if check := f.modelHealth(); check.State != domain.HealthOK {
				t.Errorf("the check after the outage is %+v", check)
			}
		})
	}
}

func TestCreditThatCoversOnlyTheProbeHoldsNothing(t *testing.T) {
	t.Parallel()
	clock := new(later)
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(*domain.ModelSettings) {})
	f.replyToOddTexts(fakemodel.Reply{Status: http.StatusPaymentRequired})
	ids := f.submit(1, oddWord)
	f.awaitOpenCircuit(clock)
	f.wantStatus(ids[0], domain.Approved)

	f.fake.Script(fakemodel.Default)
	clock.by.Add(int64(time.Hour))
	f.wantResult(ids, domain.Approved, domain.ModelClean)
}

func TestOutageSendsOnlyProbesAndEndsAfterADay(t *testing.T) {
	t.Parallel()
	clock := new(later)
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(*domain.ModelSettings) {})
	f.replyToAll(noCredit)
	ids := f.submit(1, fakemodel.Trigger)
	f.awaitOpenCircuit(clock)
	ids = append(ids, f.submit(3, "Good morning")...)
	if check := f.modelHealth(); !strings.Contains(check.Detail, "no credits remaining") {
		t.Errorf("the check is %+v", check)
	}

	clock.by.Add(int64(25 * time.Hour))
	f.wantResult(ids, domain.Approved, domain.ModelFailedExpired)
	if n := f.textsSent(); n != 1 {
		t.Errorf("%d texts were sent to an endpoint that was known to fail", n)
	}
}

func TestBacklogOfAnOutageStaysWithinTheBudget(t *testing.T) {
	t.Parallel()
	clock := earlyInTheDay()
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(s *domain.ModelSettings) { s.DailyBudget = 3 })
	f.replyToAll(noCredit)
	ids := f.submit(6, "Good morning")
	f.awaitOpenCircuit(clock)

	before := f.textsSent()
	f.fake.Script(fakemodel.Default)
	clock.by.Add(int64(time.Hour))
	results := f.finished(ids, domain.Approved)
	if results[domain.ModelClean] != 3 || results[domain.ModelFailedBudget] != 3 || f.textsSent() != before+3 {
		t.Errorf("%d calls had the results %v", f.textsSent()-before, results)
	}
}
