package modelclient

import (
	"context"
	"errors"
	"net/netip"
	"strings"
	"testing"
	"time"

	"ticketing/internal/outbound"
	"ticketing/test/testutil/fakemodel"
)

const testKey = "sk-test-0123456789"

func start(t *testing.T, format string) (*fakemodel.Server, *Client, Endpoint) {
	t.Helper()
	model := fakemodel.Start(t)
	client := New(outbound.NewClient("models.allow", []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}))
	return model, client, Endpoint{Format: format, URL: model.URL, Key: testKey, Policy: "No taunts."}
}

func always(r fakemodel.Reply) func(fakemodel.Request) fakemodel.Reply {
	return func(fakemodel.Request) fakemodel.Reply { return r }
}

func kindOf(err error) Kind {
	if failed, ok := errors.AsType[*Error](err); ok {
		return failed.Kind
	}
	return ""
}

func TestEveryFormatClassifies(t *testing.T) {
	for _, format := range []string{Chat, Moderations, Perspective} {
		model, client, e := start(t, format)
		bad, err := client.Classify(t.Context(), e, Text{Body: "you " + fakemodel.Trigger})
		if err != nil || bad.Outcome != Violation || len(bad.Labels) != 1 || bad.Labels[0].Name != fakemodel.Label ||
			bad.Rationale == "" || bad.Model == "" {
			t.Errorf("%s: violation: %+v, %v", format, bad, err)
		}
		good, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		if err != nil || good.Outcome != Clean || len(good.Labels) != 0 {
			t.Errorf("%s: clean: %+v, %v", format, good, err)
		}
		got := model.Requests()[1]
		if got.Format != format || got.Text != "hello" || got.Key != testKey ||
			format == Chat && !strings.Contains(got.System, e.Policy) ||
			format == Chat && !strings.Contains(got.Body, `"temperature":0`) ||
			format == Perspective && !strings.Contains(got.Body, `"doNotStore":true`) {
			t.Errorf("%s: request: %+v", format, got)
		}
	}
}

func TestErrorsAreClassifiedAndHideTheKey(t *testing.T) {
	model, client, e := start(t, Chat)
	echo := `{"error":{"message":"bad\u001b[0m ` + testKey + `"}}`
	for _, tc := range []struct {
		reply fakemodel.Reply
		kind  Kind
		after time.Duration
		says  string
	}{
		{fakemodel.Reply{Status: 401, Body: `{"error":{"message":"Wrong key sk-te***89"}}`},
			Unauthorized, 0, "API key"},
		{fakemodel.Reply{Status: 400, Body: `{"error":{"details":[{"reason":"API_KEY_INVALID"}]}}`},
			Unauthorized, 0, "key"},
		{fakemodel.Reply{Status: 429, RetryAfter: "7"}, RateLimited, 7 * time.Second, "429"},
		{fakemodel.Reply{Status: 503, RetryAfter: "2", Body: "<html>"}, ServerError, 2 * time.Second, "Unavailable."},
		{fakemodel.Reply{Status: 504}, Timeout, 0, "504"},
		{fakemodel.Reply{Status: 404, Body: `{"error":"model x not found"}`}, BadRequest, 0, "model x not found"},
		{fakemodel.Reply{Status: 308}, BadRequest, 0, "Redirects"},
		{fakemodel.Reply{Status: 400, Body: echo}, BadRequest, 0, "bad [0m [key]"},
	} {
		model.Script(always(tc.reply))
		_, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		got, ok := errors.AsType[*Error](err)
		if !ok || got.Kind != tc.kind || got.RetryAfter != tc.after || !strings.Contains(got.Message, tc.says) ||
			strings.Contains(got.Message, "sk-te") {
			t.Errorf("%+v: got %#v", tc.reply, err)
		}
	}
}

func TestConnectionFailures(t *testing.T) {
	model, client, e := start(t, Moderations)
	_, err := New(outbound.NewClient("models.allow", nil)).Classify(t.Context(), e, Text{Body: "hello"})
	if kindOf(err) != Blocked || !strings.Contains(err.Error(), "127.0.0.1/32 to the models.allow") ||
		len(model.Requests()) != 0 {
		t.Errorf("loopback without permission: %v", err)
	}

	model.Script(always(fakemodel.Reply{Wait: make(chan struct{})}))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if _, err := client.Classify(ctx, e, Text{Body: "hello"}); kindOf(err) != Timeout {
		t.Errorf("silent endpoint: %v", err)
	}
	ctx, cancel = context.WithCancel(t.Context())
	cancel()
	if _, err := client.Classify(ctx, e, Text{Body: "hello"}); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: %v", err)
	}

	model.Stop()
	if _, err := client.Classify(t.Context(), e, Text{Body: "hello"}); kindOf(err) != Unreachable {
		t.Errorf("stopped endpoint: %v", err)
	}
}

func TestProblemsOfOneTextAreUnknown(t *testing.T) {
	model, client, e := start(t, Chat)
	for _, reply := range []fakemodel.Reply{
		{Status: 413},
		{Status: 400, Body: `{"error":{"code":"context_length_exceeded"}}`},
		{Status: 400, Body: `{"error":{"details":[{"errorType":"LANGUAGE_NOT_SUPPORTED_BY_ATTRIBUTE"}]}}`},
		{Body: "<html>"},
		{Rationale: strings.Repeat("a", maxResponseBytes)},
	} {
		model.Script(always(reply))
		if got, err := client.Classify(t.Context(), e, Text{Body: "hi"}); err != nil || got.Outcome != Unknown ||
			got.Rationale == "" {
			t.Errorf("%d %s: %+v, %v", reply.Status, reply.Body, got, err)
		}
	}
}

func TestChatDropsRefusedParametersAndRemembers(t *testing.T) {
	model, client, e := start(t, Chat)
	model.Script(func(r fakemodel.Request) fakemodel.Reply {
		for parameter, message := range map[string]string{
			`"response_format"`: "response_format is not supported",
			`"max_tokens"`:      "Unsupported parameter. Use 'max_completion_tokens' instead.",
			`"temperature"`:     "'temperature' does not support 0 with this model.",
		} {
			if strings.Contains(r.Body, parameter) {
				return fakemodel.Reply{Status: 400, Body: `{"error":{"message":"` + message + `"}}`}
			}
		}
		return fakemodel.Reply{Violation: true}
	})
	for _, requests := range []int{5, 6} {
		got, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		if err != nil || got.Outcome != Violation || len(model.Requests()) != requests {
			t.Fatalf("%+v, %v after %d requests, want %d", got, err, len(model.Requests()), requests)
		}
	}
}

func TestRequestURL(t *testing.T) {
	for _, tc := range [][3]string{
		{Chat, "http://localhost:8080", "http://localhost:8080/v1/chat/completions"},
		{Chat, " https://h.example/v1/ ", "https://h.example/v1/chat/completions"},
		{Chat, "https://h.example/openai/v1/chat/completions/", "https://h.example/openai/v1/chat/completions"},
		{Chat, "https://h.example/chat/completions?api-version=1", "https://h.example/chat/completions?api-version=1"},
		{Moderations, "https://h.example/v1/chat/completions", "https://h.example/v1/moderations"},
		{Moderations, "http://127.0.0.1:8090/v1/moderations#x", "http://127.0.0.1:8090/v1/moderations"},
		{Perspective, "https://h.example/", "https://h.example/v1alpha1/comments:analyze"},
		{Perspective, "https://h.example/v1alpha1/comments:analyze", "https://h.example/v1alpha1/comments:analyze"},
	} {
		if got := RequestURL(tc[0], tc[1]); got != tc[2] {
			t.Errorf("%s %q: got %s, want %s", tc[0], tc[1], got, tc[2])
		}
	}
}
