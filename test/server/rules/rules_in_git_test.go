package rules_test

import (
	"os"
	"path/filepath"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rulesync"
	"ticketing/test/testutil/testserver"
)

// An operator pulls the rules, adds a condition, sees its effect and applies it. cmd/ticketing has the other tests.
func TestStoryRulesInFiles(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	must(ann.CreatePost(s.Ctx, "", "From my garden", "The roses are out."))

	o := &rulesync.Options{Dir: t.TempDir(), Client: s.Operator, Notify: func(string) {}}
	must(rulesync.Pull(s.Ctx, o))
	rule := `{"name": "Roses", "when": {"field": "text", "op": "containsWord", "value": ["roses"]}}`
	must(0, os.WriteFile(filepath.Join(o.Dir, "conditions", "roses.json"), []byte(rule), 0o644))

	plan := must(rulesync.NewPlan(s.Ctx, o))
	if impact := must(plan.Check(s.Ctx, rulesync.Backtest{Items: 10})); impact.Held.Count != 1 {
		t.Errorf("the dry run found %+v", impact)
	}
	must(0, plan.Apply(s.Ctx, ""))

	post := must(ann.CreatePost(s.Ctx, "", "A week later", "I have cut the roses."))
	if got := must(s.Operator.Decisions(s.Ctx, post.ID))[0].Status; got != domain.Held {
		t.Errorf("the post is %s", got)
	}
	if left := must(rulesync.NewPlan(s.Ctx, o)).Changes; len(left) > 0 {
		t.Errorf("a second plan has %+v", left[0])
	}
}
