package node

import (
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

// The action is stored without the request's own steps, and a first step's items are changed without moving the cursor,
// as if its node had failed in between. Then the node that runs the job fails.
func TestBulkActionSurvivesANodeAndAppliesOnce(t *testing.T) {
	t.Parallel()
	const items = 1_200 // more than an action changes without pausing
	nodes := three(t)
	f, ctx := newForum(t, nodes[0]), t.Context()
	f.judgeMany(50, "A pear")
	f.judgeMany(items, "An apple")
	search := func(n *Node) domain.InvestigationResult {
		r, err := n.searches.Investigate(ctx, searchFor("apple"))
		f.check(err)
		return r
	}
	for _, n := range nodes { // followers too see what was acknowledged
		if r := search(n); r.Matched != items {
			t.Fatalf("%s finds %d items, want %d", n.name, r.Matched, items)
		}
		newest, err := n.searches.Investigate(ctx, domain.InvestigationSearch{Limit: 1})
		if err != nil || len(newest.Items) != 1 || !strings.Contains(newest.Items[0].Text, "apple") {
			t.Fatalf("%s lists %+v: %v", n.name, newest.Items, err)
		}
	}
	first, spared := search(f.Node).Items[0], search(f.Node).Items[1]

	q := searchFor("apple").Investigation
	authorOf := func(m domain.InvestigationMatch) domain.ID {
		return (&domain.OutsideText{Writer: m.AuthorID}).Author().ID
	}
	q.SparedItems, q.SparedAuthors = []domain.ID{spared.Subject}, []domain.ID{authorOf(spared)}
	config := slices.Concat([]byte(`{"rules":[{"name":"search","when":`), q.When, []byte("}]}"))
	rule, err := f.Services().RuleEditor.DraftConditions(ctx, "", config)
	f.check(err)
	a, err := f.moderation.StartBulkAction(ctx, domain.StartBulkAction{By: ruleOperator, Rule: rule,
		Action: domain.BulkAction{ID: domain.ID{0, 0, 1}, Action: domain.BulkRemove, Search: q, IncludeReviewed: true,
			BanAuthors: true}})
	f.check(err)
	for range 2 {
		f.check(second(f.moderation.ApplyBulkAction(ctx, a, []domain.ID{first.Decision}, first.Decision)))
	}
	await := func(what string, holds func() bool) {
		eventually(t, what, func() bool {
			if now, err := f.searches.BulkAction(ctx, a.ID); err == nil {
				a = now
			}
			return holds()
		})
	}
	await("the action is under way", func() bool { return a.Progress > 0 })
	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	t.Logf("the node failed at about %d%%", a.Progress)
	await("the action ends", func() bool { // a second node works on it beside the new leader
		_, _ = f.searches.StepBulkActions(ctx, func(_ domain.Job, step func() error) error { return step() })
		return a.State == domain.RecallDone
	})
	if r := search(f.Node); a.Counts.Changed != items-1 || r.Remove.Changes != 1 {
		t.Errorf("the counts are %+v, and %+v are left to remove", a.Counts, r.Remove)
	}
	for _, m := range search(f.Node).Items {
		bans, err := f.Services().Sanctions.SanctionsOf(ctx, authorOf(m))
		if err != nil || len(bans) > 1 || (len(bans) == 0) != (m.AuthorID == spared.AuthorID) {
			t.Fatalf("%s has %d bans, and %s was spared: %v", m.AuthorID, len(bans), spared.AuthorID, err)
		}
		if all, err := f.moderation.Decisions(ctx, authorOf(m), m.Subject); len(all) != 2 && m.Subject != spared.Subject {
			t.Fatalf("item %s has %d decisions, want 2: %v", m.ID, len(all), err)
		}
	}

	f.check(second(f.searches.UndoBulkAction(ctx, domain.UndoBulkAction{By: ruleOperator, ID: a.ID})))
	await("the undo ends", func() bool { return a.State == domain.RecallUndone })
	late, err := f.moderation.ApplyBulkAction(ctx, a, []domain.ID{first.Decision}, first.Decision)
	f.check(err)
	if r := search(f.Node); a.Counts.Reverted != items-1 || a.Counts.Unbanned != a.Counts.Banned ||
		late != 0 || r.Remove.Changes != items {
		t.Errorf("after the undo, the counts are %+v, a late batch changed %d, and %+v can be removed", a.Counts, late,
			r.Remove)
	}
}
