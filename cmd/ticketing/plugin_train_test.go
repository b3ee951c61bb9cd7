package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

// judged imports comments of a game's community, reports all, and lets a moderator reject those that bad selects.
func judged(t *testing.T, l *local, comments int, bad func(i int) bool) {
	t.Helper()
	lines := []string{`{"type":"user","key":"ann","name":"Ann"}`,
		`{"type":"post","key":"p","author":"ann","title":"Round 7","body":"How was it?","createdAt":"2026-01-01T00:00:00Z"}`}
	for i := range comments {
		text := fmt.Sprintf("That was round %c%c, and a good one for our side.", 'a'+i%26, 'a'+i/26)
		if bad(i) {
			text = fmt.Sprintf("Go back to the bunny farm, carrot %c%c.", 'a'+i%26, 'a'+i/26)
		}
		lines = append(lines, fmt.Sprintf(`{"type":"comment","key":"comment-%d","post":"p","author":"ann","text":%q,`+
			`"createdAt":"2026-01-%02dT%02d:00:00Z"}`, i, text, 2+i/24, i%24))
	}
	s := decode[upload.Summary](t, succeed(t, strings.Join(lines, "\n"), "import", "jsonl", "-", "--json"))
	if s.Comments.New != comments {
		t.Fatalf("%+v", s)
	}
	if err := (&app{err: os.Stderr}).waitForDecisions(t.Context(), l.api, uint64(comments+1)); err != nil {
		t.Fatal(err)
	}
	feed, err := l.api.Feed(t.Context(), client.Page{})
	if err != nil || len(feed.Items) != 1 {
		t.Fatalf("%d posts: %v", len(feed.Items), err)
	}
	for p := (client.Page{Limit: domain.MaxLimit}); ; {
		list, err := l.api.Comments(t.Context(), feed.Items[0].ID, p)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range list.Items {
			report, err := l.api.Report(t.Context(), domain.KindComment, c.ID, "Look at this.")
			if err != nil {
				t.Fatal(err)
			}
			outcome := domain.OutcomeApprove
			if strings.Contains(c.Text, "carrot") {
				outcome = domain.OutcomeReject
			}
			if _, err := l.api.Decide(t.Context(), report.ID, "", outcome, ""); err != nil {
				t.Fatal(err)
			}
		}
		if p.Cursor = list.Next; p.Cursor == "" {
			return
		}
	}
}

// suggested lets the server keep what somebody elsewhere says of a text.
func suggested(t *testing.T, l *local, text string, toxicity float64) {
	t.Helper()
	s := domain.Suggestion{Text: text, Scores: map[string]float64{"TOXICITY": toxicity}}
	if err := l.node.Services().Suggestions.Suggest(t.Context(), domain.Suggest{Suggestion: s}); err != nil {
		t.Fatal(err)
	}
}

// TestPluginTrain: the rule learns from decisions what offends here, and what came of it judges as a shadow at most.
func TestPluginTrain(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "trains a model")
	l := server(t)
	out := filepath.Join(t.TempDir(), "learnt.wasm")
	if line := fail(t, "", "plugin", "train", "toxicity", "--out", out); !strings.Contains(line, "found 0 approved and 0 rejected examples; training needs at least 40 of each") {
		t.Errorf("%q", line)
	}
	if line := fail(t, "", "plugin", "train", "links"); !strings.Contains(line, "only the rules spam and toxicity") {
		t.Errorf("%q", line)
	}
	judged(t, l, 160, func(i int) bool { return i%2 == 0 })
	suggested(t, l, "Go back to the bunny farm, carrot aa.", 0) // a person here has decided otherwise
	for i := range 120 {
		suggested(t, l, fmt.Sprintf("Sit down, turnip %c%c.", 'a'+i%26, 'a'+i/26), 1)
	}
	before, err := l.api.Rule(t.Context(), "toxicity")
	if err != nil {
		t.Fatal(err)
	}
	if said := succeed(t, "", "plugin", "train", "toxicity", "--out", out); !strings.Contains(said, "160 decisions and 120 suggestions") || !strings.Contains(said, "the new model is better") || !strings.Contains(said, "plugin push toxicity "+out) {
		t.Errorf("%s", said)
	}
	if r, err := l.api.Rule(t.Context(), "toxicity"); err != nil || r.ETag != before.ETag {
		t.Errorf("the rule has changed: %+v, %v", r, err)
	}
	if said := succeed(t, "", "plugin", "train", "toxicity", "--out", out, "--shadow"); !strings.Contains(said, "is running as the shadow of toxicity") {
		t.Errorf("%s", said)
	}
	module, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	r, err := l.api.Rule(t.Context(), "toxicity")
	if err != nil || r.Active != before.Active || r.Canary != nil || r.Shadow == nil ||
		r.Shadow.Digest != domain.DigestOf(module).String() {
		t.Errorf("%+v, %v", r, err)
	}
}
