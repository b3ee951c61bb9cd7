package node

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/hooks"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/runtime/peer"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/cleanup"
)

// The node that runs an erasure stops after it has erased the decisions, and before it has erased the tickets, the
// event logs and a dead letter. The next leader must finish it.
func TestErasureSurvivesFailover(t *testing.T) {
	t.Parallel()
	nodes, ctx := three(t), t.Context()
	retry := func(what string, call func(context.Context) error) {
		t.Helper()
		eventually(t, what, func() bool { return succeeds(ctx, call) })
	}
	text := domain.OutsideText{Space: "game", Key: "1", Writer: "kim", Name: "Kim Quince", Text: "I breed llamas."}
	ids := domain.OutsideText{Space: text.Space, Writer: text.Writer}
	awaitErasureIndexes(t, nodes[0])
	report := reportExternal(nodes[0], text, retry)
	parkTicketEvent(t, nodes, report)

	// While webhooks get no events, the erasure cannot pass its first barrier.
	webhooks := backup.Shard{Service: hooks.Name, Number: 6}
	retry("the freeze", func(ctx context.Context) error {
		return clusterSource{nodes[0].backups, ctx}.Freeze(ctx, webhooks, "test", time.Now().Add(time.Minute))
	})
	retry("the erasure", func(ctx context.Context) error {
		return nodes[0].moderation.BeginErasure(ctx, domain.Meta{}, ids)
	})
	var leader int
	eventually(t, "the decisions are erased", func() bool {
		ds, err := nodes[0].moderation.Decisions(ctx, report.Author, report.Subject)
		leader = slices.IndexFunc(nodes, func(n *Node) bool { return n.moderation.Leads(report.Author) })
		return err == nil && len(ds) == 0 && leader >= 0
	})
	closeNode(t, nodes[leader])

	survivor := nodes[(leader+1)%3]
	retry("the thaw", func(ctx context.Context) error {
		return clusterSource{survivor.backups, ctx}.Thaw(ctx, webhooks, "test")
	})
	eventually(t, "the erasure is finished", func() bool {
		pending, err := survivor.moderation.ErasurePending(ctx, ids.Erasure())
		return err == nil && !pending && ticketsIn(survivor, text.Space) == 0
	})
	archive := backupOf(t, survivor)
	for _, trace := range []string{text.Text, text.Name, report.Text} {
		if strings.Contains(archive, trace) {
			t.Errorf("the backup contains %q", trace)
		}
	}
}

// Content is stored and erased before the moderation service has an index. A node stops during the backfill.
func TestErasureBackfillSurvivesRestarts(t *testing.T) {
	t.Parallel()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	old := quietOptions(t, vfs.Default)
	old.wrapModeration = withoutBackfill
	var nodes []*Node
	var first *Node
	for _, name := range []string{"n1", "n2", "n3"} {
		nodes = append(nodes, memberOf(t, ca, name, first, old))
		first = nodes[0]
	}
	eventually(t, "every shard has three voters", func() bool { return allVote(first) })
	s := newErasureScenario(t, first, 2)
	var paused atomic.Bool // keeps the last shard's backfill from reaching its erasure index
	paused.Store(true)
	upgraded := quietOptions(t, vfs.Default)
	upgraded.wrapModeration = func(spec shard.Spec) shard.Spec { return pauseBackfill(spec, &paused) }
	restart := func(i int) {
		closeNode(t, nodes[i])
		_, incomplete := erasureIndexes(t, nodes[(i+1)%3])
		t.Logf("%s has stopped while %d indexes are incomplete", nodes[i].cfg.NodeID, incomplete)
		n, err := Open(t.Context(), nodes[i].cfg, upgraded)
		s.must(err)
		cleanup.Add(t, func() { closeNode(t, n) })
		eventually(t, "the node is ready", func() bool { ready, _ := n.Ready(); return ready })
		if nodes[i] = n; i == 0 {
			s.connect(n)
		}
	}
	s.run(10)
	for range 15 { // enough for several steps in each shard
		s.storeBatch(200)
	}
	for i := range nodes {
		s.run(10)
		s.erase(s.items[i].Author.ID, s.items[i].ID)
		restart(2 - i)
	}
	paused.Store(false)
	eventually(t, "the backfill has begun", func() bool {
		building, incomplete := erasureIndexes(t, nodes[0])
		return building > 0 || incomplete == 0
	})
	restart(max(0, slices.IndexFunc(nodes, func(n *Node) bool { return n.moderation.Leads(domain.ID{}) })))
	s.run(10)
	wantIndexToFindAll(t, nodes[0], erasuresOf(s.items[len(s.items)-40:][:15]))
	last := s.items[len(s.items)-1]
	s.erase(last.Author.ID, last.ID)
}
