package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestLearningPageExplainsEachState(t *testing.T) {
	t.Parallel()
	w, m := newWorld(t), newMemoryLearning()
	w.g.edge.Services.Learning = m
	outcome := func(name string) domain.Learning {
		return domain.Learning{Latest: &domain.LearningResult{Outcome: name}}
	}
	better := &domain.LearningResult{Better: true, Version: "v2", Groups: []string{"Women", "Immigrants"},
		Violations: domain.LearningChange{Total: 40, Held: 31},
		Approved:   domain.LearningChange{Released: 1, ReleasedItems: []domain.LearningItem{{Text: "<b>fine"}}}}
	proposed := domain.Learning{Latest: better}
	on := domain.Learning{Latest: better, Active: &domain.ActiveModel{Version: "v2", Reviewed: 8, Upheld: 6}}
	for _, tc := range []struct {
		viewer      *client
		state       domain.Learning
		want, wrong string
	}{
		{w.op, domain.Learning{}, "Nothing learned yet", "/activate"},
		{w.op, outcome(domain.LearningTooFewViolations), "at least 10 different violations", "/activate"},
		{w.op, outcome(domain.LearningTooFewHarmless), "at least 20 acceptable", "/activate"},
		{w.op, outcome(domain.LearningNoGain), "Nothing to gain", "/activate"},
		{w.op, proposed, "<strong>31</strong> of the 40", "/deactivate"},
		{w.op, proposed, "in addition to those of the built-in rule", "Hold more"},
		{w.op, proposed, "&lt;b&gt;fine", "<b>fine"},
		{w.op, proposed, "Women, Immigrants", "Only an operator"},
		{w.mod, proposed, "Only an operator", "/activate"},
		{w.op, on, "75%", "/activate"},
		{w.mod, on, "6 of 8", "/deactivate"},
		{w.op, domain.Learning{Latest: better, Active: &domain.ActiveModel{Version: "v1"}}, "Use this update", "agreed"},
		{w.op, domain.Learning{Stopped: domain.StoppedOverturned}, "approved too much", "was deleted"},
		{w.op, domain.Learning{Stopped: domain.StoppedNoData}, "was deleted", "approved too much"},
	} {
		m.state = tc.state
		page := string(tc.viewer.do("GET", "/moderation/learning/spam", "").want(200).Body)
		if !strings.Contains(page, tc.want) || strings.Contains(page, tc.wrong) {
			t.Errorf("the page of %+v does not say %q, or says %q", tc.state, tc.want, tc.wrong)
		}
	}
}

func TestTeachPageChoosesItsItem(t *testing.T) {
	t.Parallel()
	w, m := newWorld(t), newMemoryLearning()
	w.g.edge.Services.Learning = m
	for _, tc := range []struct {
		yes         int
		query, want string
	}{
		{2, "hint=jobs&last=" + examplePost, "like [jobs]"},
		{9, "hint=jobs&last=" + examplePost, "like [jobs]"},
		{10, "hint=jobs&last=" + examplePost, "like []"},
		{10, "hint=jobs", "like [jobs]"},
		{3, "items=" + examplePost + "+" + exampleComment, "item " + examplePost},
		{60, "", `<progress value="40"`},
	} {
		m.state.Yes = tc.yes
		page := w.mod.do("GET", "/moderation/learning/spam/teach?"+tc.query, "").want(200).Body
		if !strings.Contains(string(page), tc.want) {
			t.Errorf("with %d yes answers, ?%s does not show %q", tc.yes, tc.query, tc.want)
		}
	}
}

func TestLearningRefusesBadInput(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for _, tc := range []struct{ method, path, body, want string }{
		{"PATCH", "/api/learning/spam", `{"share":2}`, "share must be between"},
		{"POST", "/api/learning/spam/answers", `{"answer":"yes"}`, "Select 1 to 500"},
		{"POST", "/api/learning/spam/answers", `{"answer":"maybe"}`, "yes, no or skip"},
		{"GET", "/api/learning/spam/lesson?hint=" + strings.Repeat("a", 301), "", "at most 300"},
		{"GET", "/moderation/learning/spam/teach?items=x", "", "not a valid ID"},
	} {
		if got := string(w.op.do(tc.method, tc.path, tc.body).want(400).Body); !strings.Contains(got, tc.want) {
			t.Errorf("%s %s: %s does not say %q", tc.method, tc.path, got, tc.want)
		}
	}
	w.op.do("POST", "/api/learning/unknown/train", "").want(404)
	w.g.edge.Services.Learning = nil
	w.op.do("GET", "/api/learning", "").want(404)
	w.op.do("GET", "/moderation/learning/spam", "").want(404)
}
