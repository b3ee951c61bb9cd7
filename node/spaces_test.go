package node

import (
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/node/rollout"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// A backup has a space whole, also a rule that no shard of moderation had taken yet; so has the start after the
// restore.
func TestSpacesAreRestored(t *testing.T) {
	w := &backupFixture{Node: openShards(t, vfs.NewMem(), 2), t: t}
	ctx, r, ada := t.Context(), rand.New(rand.NewPCG(1, 1)), domain.ID{0, 1}
	ok := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ok(w.spaces.CreateSpace(ctx, domain.CreateSpace{By: rollout.System, Space: domain.Space{Slug: "chess", Name: "Chess"}}))
	ok(w.spaces.SetMembership(ctx, domain.SetMembership{By: rollout.System, Space: "chess", User: ada,
		Roles: domain.RoleUser}))
	ok(w.Services().Posts.CreatePost(ctx, domain.CreatePost{Meta: meta(r), ID: domain.ID{0, 2}, Space: "chess",
		Author: domain.Author{ID: ada, Name: "Ada"}, Title: "Openings", Body: "Which one?"}))
	set, err := w.control.RuleSet(ctx)
	ok(nil, err)
	list := set.Rules[slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == "blocklist" })]
	ok(w.control.SetSpaceRule(ctx, "chess", domain.SetRule{By: rollout.System, Name: list.Name, Active: list.Active,
		Config: []byte(`{"match":[{"action":"reject","words":["patzer"]}]}`)}))
	path, fs := filepath.Join(t.TempDir(), "backup"), vfs.NewMem()
	w.backup(path, "")
	ok(Restore(ctx, smallConfig(0), path, Restoration{Shards: 1}, quietOptions(t, fs)))

	for range 2 {
		n := openShards(t, fs, 0)
		s := n.Services()
		if roles, err := s.Spaces.RolesOf(ctx, ada); err != nil || roles["chess"] != domain.RoleUser {
			t.Errorf("roles: %v, %v", roles, err)
		}
		text := domain.OutsideText{Space: "chess", Key: "1", Writer: "kim", Text: "A patzer."}
		d, err := s.Moderation.Judge(ctx, meta(r), []domain.JudgeText{{Text: text, Rev: 1}})
		if err != nil || d[0].Action != domain.ActionReject {
			t.Errorf("the space's rule: %+v, %v", d, err)
		}
		for space, want := range map[string]int{"chess": 1, domain.FirstSpace: 0} {
			totals, _ := s.Query.TotalsIn(ctx, space)
			found, err := s.Query.Find(ctx, domain.Viewer{}, domain.SearchFilter{Text: "open", Space: space},
				domain.Page{})
			if err != nil || len(found.Hits) != want || int(totals.Posts["approved"]) != want {
				t.Errorf("in %q: %+v of %+v, %v", space, found, totals, err)
			}
		}
		closeNode(t, n)
	}
}
