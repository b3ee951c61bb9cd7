package moderation_test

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
	ctx := t.Context()
	ann := s.Member(t, "Ann", "")
	testserver.Must(ann.CreatePost(ctx, "", "From my garden", "The roses are out."))

	o := &rulesync.Options{Dir: t.TempDir(), Client: s.Operator, Notify: func(string) {}}
	testserver.Must(rulesync.Pull(ctx, o))
	rule := `{"name": "Roses", "when": {"field": "text", "op": "containsWord", "value": ["roses"]}}`
	if err := os.WriteFile(filepath.Join(o.Dir, "conditions", "roses.json"), []byte(rule), 0o644); err != nil {
		t.Fatal(err)
	}

	plan := testserver.Must(rulesync.NewPlan(ctx, o))
	if impact := testserver.Must(plan.Check(ctx, rulesync.Backtest{Items: 10})); impact.Held.Count != 1 {
		t.Errorf("the dry run found %+v", impact)
	}
	if err := plan.Apply(ctx, ""); err != nil {
		t.Fatal(err)
	}

	post := testserver.Must(ann.CreatePost(ctx, "", "A week later", "I have cut the roses."))
	if got := testserver.Must(s.Operator.Decisions(ctx, post.ID))[0].Status; got != domain.Held {
		t.Errorf("the post is %s", got)
	}
	if left := testserver.Must(rulesync.NewPlan(ctx, o)).Changes; len(left) > 0 {
		t.Errorf("a second plan has %+v", left[0])
	}
}
