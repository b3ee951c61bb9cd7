package model

import (
	"encoding/json"
	"slices"
	"testing"
)

const taughtPolicy = "off-topic"

// teachPolicy answers a lesson and trains, so that the learning pages refer to content that later steps delete or move.
// None of this may change content. The model cannot predict learned verdicts, so it never leaves a policy turned on.
func (s *step) teachPolicy() {
	space := s.oneOf(spaces...)
	p := s.moderatorOf(space)
	path := func(rest string) string { return inSpace("/api/learning/"+taughtPolicy+rest, space) }
	s.say(p, "teaches and trains a policy in %q", space)
	var lesson list[struct{ DecisionID string }]
	must(0, s.read(p, path("/lesson?hint="+commonWord), &lesson))
	answer := s.oneOf("yes", "yes", "no", "skip")
	for _, it := range lesson.Items {
		s.call(p, "POST", path("/answers"), object{"decisionIds": []string{it.DecisionID}, "answer": answer})
	}
	s.call(s.operator, "PATCH", path(""), object{"share": 0.1})
	var result struct{ Better bool }
	must(0, json.Unmarshal([]byte(s.call(p, "POST", path("/train"), nil).Body), &result))
	if r := s.try(s.operator, "POST", path("/activate"), nil); result.Better || r.Status != 409 {
		s.accepted(s.operator, "POST", path("/activate"), r)
	}
	s.call(s.operator, "POST", path("/deactivate"), nil)
}

// Content that moderators have answered about leaves the learning pages when it is deleted.
func TestTeachingSequence(t *testing.T) {
	script := slices.Concat([]string{"post", "post", "post", "comment", "comment", "comment"},
		slices.Repeat([]string{"teach a policy"}, 5), slices.Repeat([]string{"delete"}, 4))
	playScript(t, script, nil, func(w *world) bool {
		return slices.ContainsFunc(w.items, func(it *item) bool { return it.deleted })
	})
}
