package node

import (
	"encoding/binary"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// TestLettersMove: with another number of shards a dead letter is where the event is for, and can be delivered there.
func TestLettersMove(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 1)
	w := newBackupFixture(t, n)
	c := parkedComment(t, []*Node{n}, shardKey{"moderation", 0})
	path := filepath.Join(t.TempDir(), "b.tar.zst")
	w.backup(path, "")
	fs := vfs.NewMem()
	if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{Shards: 2}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	n = openShards(t, fs, 0)
	letters, err := n.DeadLetters(t.Context(), 10)
	if err != nil || len(letters) != 1 || letters[0].ID.String() != "moderation.1.comments.0.9000" {
		t.Fatalf("%+v, %v", letters, err)
	}
	if err := n.Redeliver(t.Context(), domain.Redeliver{Meta: meta(rand.New(rand.NewPCG(6, 6))), By: rollout.System, Letter: letters[0].ID}); err != nil {
		t.Error(err)
	}
	if ds, err := n.Services().Moderation.Decisions(t.Context(), c.Author.ID, c.ID); err != nil || len(ds) != 1 {
		t.Errorf("%+v, %v", ds, err)
	}
}

// parkedComment is one whose event, number 9000 of comments/0, is in the dead-letter list of a shard of moderation, as an entry of its leader would
// put it there. Its author is in the last slot.
func parkedComment(t *testing.T, nodes []*Node, key shardKey) domain.Comment {
	t.Helper()
	at := time.Now().UTC().Truncate(time.Millisecond)
	c := domain.Comment{ID: domain.NewID(0, at, 1), Author: domain.Author{ID: domain.NewID(domain.Slots-1, at, 2), Name: "Ann"}, Text: "Wide tyres."}
	c.Rev, c.Status, c.CreatedAt = 1, domain.Pending, at
	letter := wire.Marshal(map[int]any{1: "comments", 2: 0, 3: 9000, 4: domain.EvCommentCreated, 5: c.ID, 6: wire.Marshal(&domain.CommentCreated{Comment: c}), 7: "no room", 8: at})
	place := binary.BigEndian.AppendUint64([]byte("comments/\x00\x00"), 9000)
	eventually(t, "the letter is there", func() bool {
		for _, n := range nodes {
			g := n.replicaOf(key)
			if g == nil || !g.actor.Leading() {
				continue
			}
			id := store.NewShardID(4, key.index)
			m, err := shard.ReadMeta(n.store.State(key.service), id)
			if err != nil {
				t.Fatal(err)
			}
			b := wire.AppendEntryHeader(nil, wire.EntryHeader{Base: m.Base, Time: m.Time, Head: m.Head})
			_, _, _ = g.replica.Propose(wire.AppendSet(b, byte(store.KindDead), place, letter)) // another entry may come first
		}
		letters, err := nodes[0].DeadLetters(t.Context(), 10)
		return err == nil && len(letters) == 1
	})
	return c
}
