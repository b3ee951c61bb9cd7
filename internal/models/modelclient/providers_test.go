package modelclient

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"ticketing/test/testutil/fakemodel"
)

// The responses in this file are model-written in the providers' formats.

func finishedWith(reason string) fakemodel.Reply {
	return fakemodel.Reply{Body: `{"choices":[{"index":0,"finish_reason":"` + reason + `"}]}`}
}

func failedGeneration(output string) fakemodel.Reply {
	return fakemodel.Reply{Status: 400, Body: `{"error":{"message":"Failed to generate JSON.",
		"code":"json_validate_failed","failed_generation":"` + output + `"}}`}
}

func hasLimit(r fakemodel.Request, tokens int) bool {
	return strings.Contains(r.Body, fmt.Sprintf(`tokens":%d,`, tokens))
}

func TestFinishReasonsOfFiltersAreRefusals(t *testing.T) {
	model, client, e := start(t, Chat)
	for _, reason := range []string{"content_filter: PROHIBITED_CONTENT", "content_filter:OTHER", "refusal", "SAFETY",
		"PROHIBITED_CONTENT", "BLOCKLIST"} {
		model.Script(always(finishedWith(reason)))
		if got, err := client.Classify(t.Context(), e, Text{Body: "hello"}); err != nil || !got.Refused {
			t.Errorf("%s: %+v, %v", reason, got, err)
		}
	}
}

func TestAnswerWithoutVerdictIsRequestedAgain(t *testing.T) {
	for _, reply := range []fakemodel.Reply{
		{Body: fakemodel.ChatBody("I can't help with that request.")},
		{Body: `{"choices":[]}`},
		finishedWith("a reason of tomorrow"),
		failedGeneration("I can't help with that request."),
	} {
		model, client, e := start(t, Chat)
		model.Script(always(reply))
		got, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		if err != nil || !got.Evasive || got.Refused || len(model.Requests()) != 2 {
			t.Errorf("%s: %+v, %v after %d requests", reply.Body, got, err, len(model.Requests()))
		}
		if err := client.Probe(t.Context(), e); kindOf(err) != NoVerdict {
			t.Errorf("%s: the probe returns %v", reply.Body, err)
		}

		before := len(model.Requests())
		model.Script(func(fakemodel.Request) fakemodel.Reply {
			if len(model.Requests()) == before+1 {
				return reply
			}
			return fakemodel.Reply{Violation: true}
		})
		if got, err := client.Classify(t.Context(), e, Text{Body: "hello"}); err != nil || got.Outcome != Violation {
			t.Errorf("%s, then a verdict: %+v, %v", reply.Body, got, err)
		}
	}
}

func TestThinkingModelsGetMoreTokens(t *testing.T) {
	for _, exhausted := range []fakemodel.Reply{
		finishedWith("length"),
		failedGeneration("max completion tokens reached before generating a valid document"),
		failedGeneration(""),
	} {
		for _, tc := range []struct {
			name          string
			enough, owner int
			want          Outcome
			requests      int
		}{
			{"a short thought", 4096, 0, Violation, 1},
			{"a long thought", 16384, 0, Violation, 2},
			{"an endless thought", -1, 0, Unknown, 2},
			{"the owner's limit", 16384, 500, Unknown, 1},
		} {
			model, client, e := start(t, Chat)
			e.MaxTokens = tc.owner
			model.Script(func(r fakemodel.Request) fakemodel.Reply {
				if hasLimit(r, tc.enough) {
					return fakemodel.Reply{Violation: true}
				}
				return exhausted
			})
			got, err := client.Classify(t.Context(), e, Text{Body: "hello"})
			if err != nil || got.Outcome != tc.want || got.Refused || got.Evasive || !got.Billable ||
				len(model.Requests()) != tc.requests {
				t.Errorf("%s, %s: %+v, %v after %d requests", tc.name, exhausted.Body, got, err, len(model.Requests()))
			}
		}
	}
}

func TestServerThatRefusesALimitRefusesNoText(t *testing.T) {
	for _, tooMany := range []fakemodel.Reply{
		{Status: 400, Body: `{"message":"This model's maximum context length is 4096 tokens."}`},
		{Status: 400, Body: `{"error":{"message":"max_completion_tokens must be less than or equal to 1024"}}`},
		{Status: 413, Body: `{"error":{"message":"Request too large on tokens per minute"}}`},
	} {
		model, client, e := start(t, Chat)
		model.Script(func(r fakemodel.Request) fakemodel.Reply {
			switch {
			case !hasLimit(r, 1024):
				return tooMany
			case r.Text == "a hard case":
				return finishedWith("length")
			}
			return fakemodel.Reply{}
		})
		ask := func(text string) (got Answer, requests int) {
			before := len(model.Requests())
			got, err := client.Classify(t.Context(), e, Text{Body: text})
			if err != nil || got.Refused {
				t.Fatalf("%s, %.20s: %+v, %v", tooMany.Body, text, got, err)
			}
			return got, len(model.Requests()) - before
		}

		ask(strings.Repeat("A long text may be the cause. ", 100))
		if got, requests := ask("hello"); got.Outcome != Clean || requests == 1 {
			t.Errorf("%s: after a long text: %+v after %d requests", tooMany.Body, got, requests)
		}
		if _, requests := ask("hello"); requests != 1 {
			t.Errorf("%s: the lower limit is not remembered", tooMany.Body)
		}
		if got, _ := ask("a hard case"); !strings.Contains(got.Rationale, "token limit") {
			t.Errorf("%s: without room to think: %+v", tooMany.Body, got)
		}
	}
}

func TestLowCreditDoesNotLowerTheLimitForGood(t *testing.T) {
	model, client, e := start(t, Chat)
	model.Script(func(fakemodel.Request) fakemodel.Reply {
		if len(model.Requests()) == 1 {
			return fakemodel.Reply{Status: 402, Body: `{"error":{"message":"Add credits, or use fewer max_tokens."}}`}
		}
		return fakemodel.Reply{}
	})
	if _, err := client.Classify(t.Context(), e, Text{Body: "hello"}); kindOf(err) != NoQuota {
		t.Errorf("without credit: %v", err)
	}
	if _, err := client.Classify(t.Context(), e, Text{Body: "hello"}); err != nil || !hasLimit(model.Requests()[1], 4096) {
		t.Errorf("with credit: %v, %s", err, model.Requests()[1].Body)
	}
}

func TestProviderErrors(t *testing.T) {
	model, client, e := start(t, Chat)
	for _, tc := range []struct {
		status     int
		body, says string
		temporary  bool
	}{
		{503, `{"error":{"code":"server_is_overloaded","message":"Try later"}}`, "Try later", true},
		{529, `{"type":"error","error":{"type":"overloaded_error","message":"Overloaded"}}`, "Overloaded", true},
		{504, `<html>`, "504", true},
		{200, `{"choices":[{"finish_reason":"error","error":{"code":502,"message":"It is down"}}]}`, "It is down", true},
		{200, `{"choices":[{"finish_reason":"error","error":{"code":"server_error"}}]}`, "502", true},
		{200, `{"choices":[{"finish_reason":"error"}]}`, "502", true},
		{400, `[{"error":{"code":400,"message":"Please pass a valid API key"}}]`, "valid API key", false},
		{429, `{"error":{"type":"insufficient_quota","code":"credit_balance_exhausted"}}`, "429", false},
		{400, `[]`, "400", false},
		{413, `{"error":{"code":"rate_limit_exceeded","message":"Too many tokens per minute"}}`, "per minute", true},
	} {
		model.Script(always(fakemodel.Reply{Status: tc.status, Body: tc.body}))
		_, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		got, ok := errors.AsType[*Error](err)
		if !ok || got.Temporary() != tc.temporary || !strings.Contains(got.Message, tc.says) {
			t.Errorf("%s: %#v", tc.body, err)
		}
	}
}
