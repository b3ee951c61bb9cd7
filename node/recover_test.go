package node

import (
	"context"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"ticketing/actors/query"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// offline opens the databases of a stopped node.
func offline(t *testing.T, fs vfs.FS, shards int, do func(n *Node)) {
	t.Helper()
	n := &Node{cfg: smallConfig(shards), opts: quietOptions(t, fs)}
	var err error
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil {
		t.Fatal(err)
	}
	do(n)
	if err := n.store.Close(); err != nil {
		t.Fatal(err)
	}
}

// bereave makes a stopped node that was alone one of three, whose others are gone, in all groups: their last entry says so.
func bereave(t *testing.T, fs vfs.FS, shards int) {
	t.Helper()
	offline(t, fs, shards, func(n *Node) {
		for _, s := range n.services() {
			for i := range s.shards {
				id := store.NewShardID(s.number, i)
				seen, found, err := replica.Inspect(n.store, s.name, id)
				if err != nil || !found {
					t.Fatal(found, err)
				}
				var c raft.Configuration
				for _, node := range []string{"n1", "n2", "n3"} {
					c.Servers = append(c.Servers, raft.Server{ID: raft.ServerID(node), Address: raft.ServerAddress(node)})
				}
				entry := append(binary.AppendUvarint([]byte{byte(raft.LogConfiguration)}, seen.Term), raft.EncodeConfiguration(c)...)
				if err := n.store.Log().Set(store.LogKey(id, seen.End()+1), entry, pebble.Sync); err != nil {
					t.Fatal(err)
				}
			}
		}
	})
}

// lonely returns the disk of a node whose peers are lost, with its users and its acknowledged writes.
func lonely(t *testing.T, shards int) (fs *storetest.Disk, people []domain.User, acked map[domain.ID]domain.ID, keyed []domain.CreatePost) {
	t.Helper()
	fs = storetest.NewDisk()
	w := newBackupFixture(t, openShards(t, fs, shards))
	// The comments service refuses comments on posts that it has not heard of.
	if err := w.deliverAll(t.Context(), func(backup.Progress) {}); err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(11, 11))
	for range 60 {
		w.comment(r)
	}
	acked, keyed = w.written()
	closeNode(t, w.Node)
	bereave(t, fs, shards)
	return fs, w.users, acked, keyed
}

// TestRecover: a node whose cluster lost its majority for good does not start; a survey says what it has; recovered, it goes on alone, with
// everything that it had.
func TestRecover(t *testing.T) {
	fs, people, acked, keyed := lonely(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()
	if n, err := Open(ctx, smallConfig(0), quietOptions(t, fs)); err == nil {
		closeNode(t, n)
		t.Fatal("a node without a majority has started")
	}
	seen, err := Survey(smallConfig(0), quietOptions(t, fs), Recovery{})
	if err != nil || len(seen.Shards) != 13 || seen.Number != 0 {
		t.Fatalf("%+v, %v", seen, err)
	}
	for i := range seen.Shards {
		s := &seen.Shards[i]
		if !s.Here || !s.Voter || !slices.Equal(s.Others, []string{"n2", "n3"}) || s.Last < s.Applied || s.Replica != "n1" || !strings.Contains(s.Loss(), "n2 n3") {
			t.Errorf("%+v: %s", s, s.Loss())
		}
	}
	again, err := Survey(smallConfig(0), quietOptions(t, fs), Recovery{})
	if err != nil || len(again.Shards) != len(seen.Shards) || again.Shards[0].Last != seen.Shards[0].Last {
		t.Errorf("a survey changed something: %+v, %v", again, err)
	}
	done, err := Recover(t.Context(), smallConfig(0), quietOptions(t, fs), Recovery{})
	if err != nil || done.Skipped != 0 || done.Kept != 0 {
		t.Fatalf("%+v, %v", done, err)
	}
	n := openShards(t, fs, 0)
	settled(t, n, people, acked, keyed)
	renewed := 0
	for i := range 2 { // where nothing was ever written there is nothing to begin anew
		b, err := feeds{n}.Bounds(t.Context(), "posts", i, time.Time{})
		if err != nil || b.Head.Seq > 0 && b.Head.Epoch != done.Number {
			t.Errorf("%+v in recovery %d, %v", b, done.Number, err)
		}
		if b.Head.Epoch == done.Number {
			renewed++
		}
	}
	if renewed == 0 {
		t.Error("no log has begun anew")
	}
	m, _ := n.members.Current()
	if len(m.Members) != 1 || m.Members[0].Incarnation != done.Number || m.Next <= done.Number {
		t.Errorf("%+v", m)
	}
	for _, p := range m.Placements {
		if len(p.Replicas) != 1 || p.Replicas[0].ID != domain.ReplicaID("n1", done.Number) {
			t.Errorf("%+v", p)
		}
	}
	newVisitor(t, n, people).post(rand.New(rand.NewPCG(12, 12)))
	closeNode(t, n)
	if healthy, err := Survey(smallConfig(0), quietOptions(t, fs), Recovery{}); err != nil || len(healthy.Shards[3].Others) != 0 || !strings.Contains(healthy.Shards[3].Loss(), "nothing is lost") {
		t.Errorf("%+v, %v", healthy, err)
	}
	settled(t, openShards(t, fs, 0), people, acked, keyed)
}

// TestRecoverTails: shards that lost different tails go on; what that did to events is counted.
func TestRecoverTails(t *testing.T) {
	fs, people, _, _ := lonely(t, 1)
	offline(t, fs, 1, func(n *Node) {
		db := n.store.State("comments")
		id := store.NewShardID(3, 0)
		cursors, err := shard.Cursors(db, id)
		if err != nil {
			t.Fatal(err)
		}
		at := cursors[shard.Producer{Service: "posts"}]
		key := store.StateKey(id, store.KindCursor, append([]byte("posts/"), 0, 0))
		head, err := shard.ReadMeta(n.store.State("posts"), store.NewShardID(2, 0))
		if err != nil || at.Seq == 0 {
			t.Fatal(at, err)
		}
		value := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, at.Epoch), head.Head+7)
		if err := db.Set(key, value, pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	})
	done, err := Recover(t.Context(), smallConfig(0), quietOptions(t, fs), Recovery{})
	if err != nil || done.Kept != 7 || done.Skipped != 0 {
		t.Fatalf("%+v, %v", done, err)
	}
	n := openShards(t, fs, 0)
	v := newVisitor(t, n, people)
	v.post(rand.New(rand.NewPCG(13, 13)))
	acked, _ := v.written()
	settled(t, n, people, acked, nil)
}

// TestRecoverMissing: a shard that the node does not have is lost only if somebody says so.
func TestRecoverMissing(t *testing.T) {
	fs, people, _, _ := lonely(t, 2)
	offline(t, fs, 2, func(n *Node) {
		if err := replica.Destroy(n.store, "tickets", store.NewShardID(5, 1)); err != nil {
			t.Fatal(err)
		}
	})
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, fs), Recovery{}); err == nil || !strings.Contains(err.Error(), "tickets/shard/01") {
		t.Fatalf("%v", err)
	}
	done, err := Recover(t.Context(), smallConfig(0), quietOptions(t, fs), Recovery{EmptyMissing: true})
	if err != nil || len(done.Missing()) != 1 {
		t.Fatalf("%+v, %v", done, err)
	}
	n := openShards(t, fs, 0)
	v := newVisitor(t, n, people)
	v.post(rand.New(rand.NewPCG(14, 14)))
	acked, _ := v.written()
	settled(t, n, people, acked, nil)
}

// TestRecoverForgetsTheLost: what posts have lost is not shown any more, whether a shard begins empty or had less than query.
func TestRecoverForgetsTheLost(t *testing.T) {
	for _, tc := range []struct {
		name string
		lose func(n *Node, lost domain.CreatePost) error
	}{
		{"a shard begins empty", func(n *Node, lost domain.CreatePost) error {
			return replica.Destroy(n.store, "posts", store.NewShardID(2, lost.ID.Slot().Shard(2)))
		}},
		{"a shard was behind", func(n *Node, lost domain.CreatePost) error {
			p, err := query.Open(n.store.State(queryFolder()))
			if err != nil {
				return err
			}
			s := query.Source{Service: "posts"}
			at, _ := p.Cursor(s)
			to := query.Cursor{Epoch: at.Epoch, Seq: at.Seq + 1000}
			lost.ID[15]++
			made := &domain.PostCreated{Post: domain.Post{ID: lost.ID, Author: lost.Author, Title: lost.Title, Content: domain.Content{Rev: 1, CreatedAt: lost.At}}}
			return errors.Join(p.Apply(s, at, []domain.Event{{Seq: to.Seq, Type: domain.EvPostCreated, Data: made}}, to), p.Close())
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			fs, people, _, keyed := lonely(t, 2)
			offline(t, fs, 2, func(n *Node) {
				if err := tc.lose(n, keyed[0]); err != nil {
					t.Fatal(err)
				}
			})
			if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, fs), Recovery{EmptyMissing: true}); err != nil {
				t.Fatal(err)
			}
			s := openShards(t, fs, 0).Services()
			left, shown := 0, 0
			for _, c := range keyed {
				if _, err := s.Posts.Post(t.Context(), c.ID); err == nil {
					left++
				}
			}
			for _, u := range people {
				f, err := s.Query.OwnPosts(t.Context(), u.ID, 0, domain.Page{Limit: domain.MaxLimit})
				if err != nil {
					t.Fatal(err)
				}
				shown += len(f.Posts)
			}
			if shown != left {
				t.Errorf("%d of %d posts are left, %d are shown", left, len(keyed), shown)
			}
		})
	}
}
