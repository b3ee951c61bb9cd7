//go:build !race

// For the reason that backup_cluster_test.go gives.

package node

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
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
	report := reportExternal(nodes[0], text, retry)
	parkTicketEvent(t, nodes, report)

	// While webhooks get no events, the erasure cannot pass its first barrier.
	webhooks := backup.Shard{Service: hooks.Name, Number: 6}
	retry("the freeze", func(ctx context.Context) error {
		return everywhere{nodes[0].backups, ctx}.Freeze(ctx, webhooks, "test", time.Now().Add(time.Minute))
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
		return everywhere{survivor.backups, ctx}.Thaw(ctx, webhooks, "test")
	})
	eventually(t, "the erasure is finished", func() bool {
		pending, err := survivor.moderation.ErasurePending(ctx, ids.Erasure())
		return err == nil && !pending && ticketsIn(survivor, text.Space) == 0
	})
	var archive bytes.Buffer
	eventually(t, "a backup", func() bool {
		b, err := survivor.backups.BeginBackup(ctx, "")
		if archive.Reset(); err != nil {
			return false
		}
		defer b.Close()
		return b.WriteTar(&archive) == nil
	})
	for _, trace := range []string{text.Text, text.Name, report.Text} {
		if bytes.Contains(archive.Bytes(), []byte(trace)) {
			t.Errorf("the backup contains %q", trace)
		}
	}
}

// parkTicketEvent puts the event that opened a ticket into the dead letters of the first moderation shard.
func parkTicketEvent(t *testing.T, nodes []*Node, ticket domain.Ticket) {
	letter := wire.Marshal(map[int]any{1: "tickets", 2: 0, 3: 9000, 4: domain.EvTicketOpened, 5: ticket.ID,
		6: wire.Marshal(&domain.TicketOpened{Ticket: ticket}), 7: "failed", 8: ticket.CreatedAt})
	key := binary.BigEndian.AppendUint64([]byte("tickets/\x00\x00"), 9000)
	eventually(t, "the dead letter", func() bool {
		for _, n := range nodes {
			m, err := shard.ReadMeta(n.store.State(moderation.Name), store.NewShardID(4, 0))
			if g := n.replicaOf(shardKey{moderation.Name, 0}); err == nil && g != nil && g.actor.Leading() {
				entry := wire.AppendEntryHeader(nil, wire.EntryHeader{Base: m.Base, Time: m.Time, Head: m.Head})
				_, _, _ = g.replica.Propose(wire.AppendSet(entry, byte(store.KindDead), key, letter))
			}
		}
		letters, err := nodes[0].DeadLetters(t.Context(), 10)
		return err == nil && len(letters) == 1
	})
}
