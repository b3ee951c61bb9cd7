package gateway

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
)

// stubLearning returns one state for all policies.
type stubLearning struct {
	domain.LearningService
	state domain.Learning
}

func (m *stubLearning) Learning(context.Context, domain.LearningKey) (domain.Learning, error) {
	return m.state, nil
}

// NextLesson returns one item, whose text repeats the hint.
func (m *stubLearning) NextLesson(_ context.Context, _ domain.LearningKey, hint string) (domain.Lesson, error) {
	id, err := domain.ParseID(examplePost)
	return domain.Lesson{Yes: m.state.Yes, Items: []domain.LearningItem{{Decision: id, Text: "like [" + hint + "]"}}},
		err
}

func (m *stubLearning) LessonOf(_ context.Context, _ domain.LearningKey, ids []domain.ID) (domain.Lesson, error) {
	l := domain.Lesson{Yes: m.state.Yes}
	for _, id := range ids {
		l.Items = append(l.Items, domain.LearningItem{Decision: id, Text: "item " + id.String()})
	}
	return l, nil
}

func TestLearningPageExplainsEachState(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	m := &stubLearning{LearningService: s.node.Learning}
	s.g.edge.Services.Learning = m
	op, mod := s.signedIn("op", domain.RoleOperator), s.signedIn("mod", domain.RoleModerator)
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
		{op, domain.Learning{}, "Nothing learned yet", "/activate"},
		{op, outcome(domain.LearningTooFewViolations), "at least 10 different violations", "/activate"},
		{op, outcome(domain.LearningTooFewHarmless), "at least 20 acceptable", "/activate"},
		{op, outcome(domain.LearningNoGain), "Nothing to gain", "/activate"},
		{op, proposed, "<strong>31</strong> of the 40", "/deactivate"},
		{op, proposed, "in addition to those of the built-in rule", "Hold more"},
		{op, proposed, "&lt;b&gt;fine", "<b>fine"},
		{op, proposed, "Women, Immigrants", "Only an operator"},
		{mod, proposed, "Only an operator", "/activate"},
		{op, on, "75%", "/activate"},
		{mod, on, "6 of 8", "/deactivate"},
		{op, domain.Learning{Latest: better, Active: &domain.ActiveModel{Version: "v1"}}, "Use this update", "agreed"},
		{op, domain.Learning{Stopped: domain.StoppedOverturned}, "approved too much", "was deleted"},
		{op, domain.Learning{Stopped: domain.StoppedNoData}, "was deleted", "approved too much"},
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
	s := newSite(t)
	m := &stubLearning{LearningService: s.node.Learning}
	s.g.edge.Services.Learning = m
	mod := s.signedIn("mod", domain.RoleModerator)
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
		page := mod.do("GET", "/moderation/learning/spam/teach?"+tc.query, "").want(200).Body
		if !strings.Contains(string(page), tc.want) {
			t.Errorf("with %d yes answers, ?%s does not show %q", tc.yes, tc.query, tc.want)
		}
	}
}
