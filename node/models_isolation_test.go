package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

// oddWord marks the texts that a test's endpoint treats specially.
const oddWord = "gooseberry"

// replyToOddTexts scripts the reply to texts that contain oddWord.
func (f *modelForum) replyToOddTexts(reply fakemodel.Reply) {
	f.fake.Script(func(r fakemodel.Request) fakemodel.Reply {
		if strings.Contains(r.Text, oddWord) {
			return reply
		}
		return fakemodel.Default(r)
	})
}

// submitAs posts n comments as one user. They differ from earlier ones, so that no rule stops them as duplicates.
func (f *modelForum) submitAs(user, n int, text string) []domain.ID {
	all := f.users
	defer func() { f.users = all }()
	f.users = all[user : user+1]
	ids := f.submit(n, fmt.Sprint(text, " ", f.random.Uint32()))
	for _, id := range ids {
		if d := f.decisions(id)[0]; d.Status != domain.Approved {
			f.t.Fatalf("the rules stopped a comment: %s", d.Reason)
		}
	}
	return ids
}

// wantResult waits for the comments' requests, and checks their status and their result.
func (f *modelForum) wantResult(ids []domain.ID, status domain.Status, result string) {
	f.t.Helper()
	if results := f.finished(ids, status); results[result] != len(ids) {
		f.t.Errorf("the results are %v, want %s", results, result)
	}
}

// wantWorking checks that the model still holds a violation by the second user.
func (f *modelForum) wantWorking() {
	f.t.Helper()
	f.wantResult(f.submitAs(1, 1, fakemodel.Trigger), domain.Held, domain.ModelViolation)
}

func TestNoTextSwitchesOffAModel(t *testing.T) {
	t.Parallel()
	clock := earlyInTheDay()
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(*domain.ModelSettings) {})
	for i, tc := range []struct {
		status int
		body   string
		want   domain.Status
		result string
	}{
		{400, `{"error":{"code":"invalid_prompt"}}`, domain.Held, domain.ModelUnknown},
		{403, `{"error":{"code":403,"metadata":{"reasons":["hate"]}}}`, domain.Held, domain.ModelViolation},
		{403, `<html>Blocked by a firewall</html>`, domain.Held, domain.ModelUnknown},
		{451, `{"never":"seen before"}`, domain.Held, domain.ModelUnknown},
		{500, `{"error":"the tokenizer crashed"}`, domain.Approved, domain.ModelFailedError},
	} {
		f.replyToOddTexts(fakemodel.Reply{Status: tc.status, Body: tc.body})
		ids := f.submitAs(2+i%4, 5, oddWord)
		f.skipDelays(clock, 10*time.Second, "the retries have ended", func() bool {
			return !slices.ContainsFunc(ids, func(id domain.ID) bool { return len(f.decisions(id)) == 1 })
		})
		f.wantResult(ids, tc.want, tc.result)
		f.wantWorking()
	}
	eventually(t, "only the answers are charged", func() bool { return f.endpoint().Status.CallsToday == 5 })

	f.replyToOddTexts(fakemodel.Reply{Status: http.StatusTooManyRequests, RetryAfter: "3600"})
	before := len(f.fake.Requests())
	f.submitAs(0, 1, oddWord)
	eventually(t, "the text is rate limited", func() bool { return len(f.fake.Requests()) > before })
	f.wantWorking()

	f.replyToOddTexts(fakemodel.Reply{Wait: t.Context().Done()})
	f.submitAs(0, 6, oddWord)
	f.wantWorking()
}

func TestOneAuthorCannotUseUpTheModelBudget(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), func(s *domain.ModelSettings) { s.DailyBudget = 8 })
	day := f.endpoint().Status.Day
	results := f.finished(f.submitAs(0, 10, "Hello"), domain.Approved)
	if results[domain.ModelClean] != 4 && f.endpoint().Status.Day.Equal(day) { // else midnight has renewed the budget
		t.Errorf("the results are %v, want 4 answers", results)
	}
	f.wantWorking()
}

func TestBrokenModelEndpointIsDetected(t *testing.T) {
	t.Parallel()
	clock := new(later)
	f := newModelForum(t, open(t, vfs.NewMem(), clock), func(*domain.ModelSettings) {})
	for _, reply := range []fakemodel.Reply{
		{Status: http.StatusUnauthorized},
		{Status: http.StatusBadRequest},
		{Status: http.StatusTooManyRequests, Body: `{"error":{"code":"insufficient_quota"}}`},
		{Body: `{"error":{"code":502,"message":"The model is down."}}`},
	} {
		f.replyToAll(reply)
		ids := f.submit(1, oddWord)
		f.awaitOpenCircuit(clock)
		f.awaitMetric(`ticketing_model_circuit_open{endpoint="second"} 1`)

		// A text that the endpoint rejects does not keep the breaker open once the endpoint is back.
		f.replyToOddTexts(fakemodel.Reply{Status: http.StatusTeapot})
		clock.by.Add(int64(time.Hour))
		f.wantResult(ids, domain.Held, domain.ModelUnknown)
		f.awaitMetric(`ticketing_model_circuit_open{endpoint="second"} 0`)
	}
}

func TestRateLimitedModelCallsAreNotCharged(t *testing.T) {
	t.Parallel()
	f := newModelForum(t, openShards(t, vfs.NewMem(), 1), func(s *domain.ModelSettings) { s.DailyBudget = 1 })
	// The limit ends with a retry. If it ended before a probe, the refusal would count toward the author's share.
	var attempts atomic.Int32
	f.fake.Script(func(r fakemodel.Request) fakemodel.Reply {
		if strings.Contains(r.Text, oddWord) && attempts.Add(1) > 2 {
			return fakemodel.Default(r)
		}
		return fakemodel.Reply{Status: http.StatusTooManyRequests}
	})
	f.wantResult(f.submit(1, oddWord), domain.Approved, domain.ModelClean)
}
