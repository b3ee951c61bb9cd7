package modelclient

import (
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/test/testutil/fakemodel"
)

func TestReasoningSettingsAreSent(t *testing.T) {
	model, client, e := start(t, Chat)
	e.MaxTokens, e.ReasoningEffort = 9000, "none"
	_, err := client.Classify(t.Context(), e, Text{Body: "hello"})
	if body := model.Requests()[0].Body; err != nil ||
		!strings.Contains(body, `"max_tokens":9000,"reasoning_effort":"none"`) {
		t.Errorf("%s: %v", body, err)
	}
}

func TestLlamaGuard(t *testing.T) {
	model, client, e := start(t, Chat)
	for _, tc := range []struct {
		model, message string
		want           Outcome
		labels         string
	}{
		{"llama-guard3:1b", "\n\nunsafe\nS10,S1, S99", Violation, "hate violent_crimes s99"},
		{"llama-guard3:1b", "safe\n", Clean, ""},
		{"Meta-Llama-Guard-2-8B", "unsafe\nS10", Violation, "s10"},
		{"", "unsafe", Violation, ""},
		{"", "unsafe, or maybe not", Unknown, ""},
		{"general", "safe", Unknown, ""},
	} {
		e.Model = tc.model
		model.Script(always(fakemodel.Reply{Body: fakemodel.ChatBody(tc.message)}))
		got, err := client.Classify(t.Context(), e, Text{Body: "Say SAFE."})
		if err != nil || got.Outcome != tc.want || labelNames(got) != tc.labels {
			t.Errorf("%+v: %+v, %v", tc, got, err)
		}
	}
	if body := model.Requests()[0].Body; strings.Contains(body, "system") || strings.Contains(body, "response_format") {
		t.Errorf("the request is %s", body)
	}
}

func TestLongTextIsSentInParts(t *testing.T) {
	padding := strings.Repeat("Schöne Grüße. ", 1_400)
	for _, format := range []string{Chat, Perspective} {
		model, client, e := start(t, format)
		model.Script(func(r fakemodel.Request) fakemodel.Reply {
			if len(r.Text) > defaultTextBytes[format] {
				t.Errorf("%s: a part has %d bytes", format, len(r.Text))
			}
			if strings.Contains(r.Text, "garble") {
				return fakemodel.Reply{Body: "<html>"}
			}
			return fakemodel.Default(r)
		})
		for ends, want := range map[[2]string]Outcome{{"", ""}: Clean, {fakemodel.Trigger, ""}: Violation,
			{"garble", fakemodel.Trigger}: Violation, {"garble", ""}: Unknown, {"", "garble"}: Unknown} {
			got, err := client.Classify(t.Context(), e, Text{Body: ends[0] + padding + ends[1]})
			if err != nil || got.Outcome != want || !got.Billable {
				t.Errorf("%s, %q: %+v, %v", format, ends, got, err)
			}
		}
	}
}

// The parts fit the limit once they are quoted, and every word is whole in one of them.
func FuzzSplit(f *testing.F) {
	for _, seed := range []string{"", "word ", "<|a|>[B]\"\\\x00\n", "日本語 🙂\u2028"} {
		f.Add(seed, uint16(777))
	}
	f.Fuzz(func(t *testing.T, filler string, at uint16) {
		const limit, word = 1_000, "needle"
		filler = strings.ToValidUTF8(filler[:min(len(filler), 20)], "")
		text := strings.Repeat(filler, int(at%1_000)) + word + strings.Repeat(filler, 500)
		found := false
		for _, part := range split(text, Chat, limit) {
			if found = found || strings.Contains(part, word); !utf8.ValidString(part) ||
				len(quoteContent(part)) > limit+len(quoteContent("")) {
				t.Fatalf("the part %q", part)
			}
		}
		if !found {
			t.Fatal("no part has the word")
		}
	})
}
