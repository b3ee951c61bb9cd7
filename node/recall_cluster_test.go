package node

import (
	"encoding/binary"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/runtime/shard"
)

func TestRecallSurvivesTheControlLeader(t *testing.T) {
	t.Parallel()
	const items = 300
	nodes := three(t)
	f := newForum(t, nodes[0])
	f.blockWord("apple")
	f.judgeMany(items, "An apple")
	f.blockWord("pear")
	r, err := f.moderation.StartRecall(t.Context(), domain.StartRecall{By: ruleOperator, ID: domain.ID{0, 0, 1},
		Filter: domain.RecallFilter{Rule: "blocklist"}})
	f.check(err)
	_, err = f.moderation.StepRecalls(t.Context()) // so that the recall is partly done
	f.check(err)

	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	eventually(t, "the recall ends", func() bool {
		now, err := f.moderation.Recall(t.Context(), r.ID)
		if err == nil {
			r = now
		}
		return r.State == domain.RecallDone
	})
	if r.Counts != (domain.RecallCounts{Published: items}) {
		t.Errorf("the counts are %+v, want %d published", r.Counts, items)
	}
}

// Nodes write before the index exists, and during its backfill. The node that drives the backfill then dies.
func TestRecallBackfillSurvivesTheControlLeader(t *testing.T) {
	t.Parallel()
	const each = 300
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	old := quietOptions(t, vfs.Default)
	old.wrapModeration = withoutBackfill
	nodes := []*Node{memberOf(t, ca, "n1", nil, old)}
	nodes = append(nodes, memberOf(t, ca, "n2", nodes[0], old), memberOf(t, ca, "n3", nodes[0], old))
	f := newForum(t, nodes[0])
	eventually(t, "every shard has three voters", func() bool { return allVote(f.Node) })
	f.blockWord("apple")
	stopped := 0
	stopMore := func() {
		f.judgeMany(each, "An apple")
		stopped += each
		all, err := f.moderation.RecallCandidates(t.Context(), domain.RecallFilter{Rule: "blocklist"})
		if err != nil || len(all.Items) != 1 || all.Items[0].Rejected != stopped {
			t.Fatalf("the candidates are %+v, want %d rejected: %v", all, stopped, err)
		}
	}
	stopMore()

	var paused atomic.Bool
	paused.Store(true)
	upgraded := quietOptions(t, vfs.Default)
	upgraded.wrapModeration = func(spec shard.Spec) shard.Spec { return pauseBackfill(spec, &paused) }
	for i := range nodes {
		f.Node = nodes[i]
		f.restart(upgraded)
		nodes[i] = f.Node
		stopMore()
	}
	eventually(t, "the first bucket is indexed", func() (ready bool) {
		_ = f.sys.Shard(moderation.Name, 0).Local().Read(func(v *shard.View) error {
			ready = v.IndexReady(moderation.New(nil, nil, 2, nil).Indexes[0].Table, 0)
			return nil
		})
		return ready
	})
	stopMore()
	if ready, err := f.moderation.RecallIndexReady(t.Context()); ready || err != nil {
		t.Fatalf("the backfill has ended too early: %v", err)
	}

	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	paused.Store(false)
	awaitRecallIndex(t, f.Node)
	stopMore()
	f.blockWord("pear")
	r, err := f.moderation.StartRecall(t.Context(), domain.StartRecall{By: ruleOperator, ID: domain.ID{0, 0, 1},
		Filter: domain.RecallFilter{Rule: "blocklist"}})
	f.check(err)
	(&raidedForum{forum: f}).awaitRecall(r.ID, domain.RecallDone, domain.RecallCounts{Published: stopped})
}

// pauseBackfill makes the step that reaches the last bucket fail while paused is set.
func pauseBackfill(spec shard.Spec, paused *atomic.Bool) shard.Spec {
	index := &spec.Indexes[0]
	group := index.Group
	index.Group = func(v *shard.View, k shard.Key) shard.Key {
		if paused.Load() && binary.BigEndian.Uint16(k) >= domain.Slots-shard.BucketSlots {
			panic("paused")
		}
		return group(v, k)
	}
	return spec
}
