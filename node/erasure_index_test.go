package node

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/tickets"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
	"ticketing/test/testutil/shortrun"
)

// eachErasureIndex calls fn with the keys and values of a node's erasure indexes, without shard and kind.
func eachErasureIndex(t *testing.T, n *Node, fn func(db pebble.Reader, id store.ShardID, rows map[string]string)) {
	for service, number := range map[string]int{moderation.Name: 4, tickets.Name: 5, hooks.Name: 6} {
		db := n.store.State(service).NewSnapshot()
		defer db.Close()
		for i := range n.sys.Shards(service) {
			id, rows := store.NewShardID(number, i), map[string]string{}
			lo, hi := store.KindRange(id, store.KindErasureIndex)
			it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
			if err != nil {
				t.Fatal(err)
			}
			for ok := it.First(); ok; ok = it.Next() {
				rows[string(it.Key()[len(lo):])] = string(it.Value())
			}
			_ = it.Close()
			fn(db, id, rows)
		}
	}
}

// erasureIndexes counts a node's shards whose backfill is under way, and those where it is not complete.
func erasureIndexes(t *testing.T, n *Node) (building, incomplete int) {
	eachErasureIndex(t, n, func(_ pebble.Reader, _ store.ShardID, rows map[string]string) {
		if next, begun := rows["\x00"]; next != "" {
			building, incomplete = building+1, incomplete+1
		} else if !begun {
			incomplete++
		}
	})
	return building, incomplete
}

func awaitErasureIndexes(t *testing.T, n *Node) {
	eventually(t, "the erasure indexes are complete", func() bool { _, left := erasureIndexes(t, n); return left == 0 })
}

// erasureIndexRows returns the number of rows, each of which must lead to a record.
func erasureIndexRows(t *testing.T, n *Node) (count int) {
	t.Helper()
	eachErasureIndex(t, n, func(db pebble.Reader, id store.ShardID, rows map[string]string) {
		delete(rows, "\x00")
		for row := range rows {
			_, closer, err := db.Get(store.StateKey(id, store.Kind(row[0]), []byte(row[1+4+4:])))
			if err != nil {
				t.Fatalf("shard %v: index row %x: %v", id, row, err)
			}
			_ = closer.Close()
		}
		count += len(rows)
	})
	return count
}

// findErasable returns the records that a search finds in all shards, as "service kind shard key".
func findErasable(t *testing.T, n *Node, first shard.ErasureScan) map[string]bool {
	found := map[string]bool{}
	for _, service := range []string{moderation.Name, tickets.Name, hooks.Name} {
		shards := len(n.sys.Shards(service))
		for i := range shards {
			for q := first; len(q.From) > 0; {
				step, err := system.Query[shard.FoundKeys](t.Context(), n.sys, service, domain.Slot(i*domain.Slots/shards),
					shard.OpFindErasable, new(q))
				if err != nil {
					t.Fatal(err)
				}
				for _, k := range step.Keys {
					found[fmt.Sprintf("%s %s %d %x", service, placeOf(k), i, k)] = true
				}
				q.From = step.Next
			}
		}
	}
	return found
}

func placeOf(k shard.Key) string {
	if store.Kind(k[0]) == store.KindState {
		return "table-" + string(k[1:].Table())
	}
	return map[store.Kind]string{store.KindEvent: "events", store.KindDedupe: "replies",
		store.KindDead: "letters"}[store.Kind(k[0])]
}

// wantIndexToFindAll uses the scan as the oracle for the index, and returns the places in which it found anything.
func wantIndexToFindAll(t *testing.T, n *Node, es domain.Erasures) (places map[string]bool) {
	t.Helper()
	awaitErasureIndexes(t, n)
	places = map[string]bool{}
	for _, e := range es {
		for _, search := range []shard.ErasureScan{shard.StateScan(domain.Erasures{e}), shard.LogScan(domain.Erasures{e})} {
			if len(search.Terms) == 0 {
				t.Fatalf("%+v does not use the index", e)
			}
			scan := search
			scan.Terms = nil
			want, got := findErasable(t, n, scan), findErasable(t, n, search)
			for record := range want {
				if places[strings.Join(strings.Fields(record)[:2], " ")] = true; !got[record] {
					t.Fatalf("for %+v, the index lacks %s", e, record)
				}
			}
		}
	}
	erasureIndexRows(t, n)
	return places
}

// dropErasureIndexes stops a node, and leaves its data as in format 6: without erasure indexes, and with only the
// scoped ID of an erased item.
func dropErasureIndexes(t *testing.T, n *Node) {
	t.Helper()
	for _, service := range []string{moderation.Name, tickets.Name, hooks.Name} {
		rewriteRows(t, n, service, store.KindErasureIndex, func(shard.Key, []byte) []byte { return nil })
	}
	const keyUnscoped = 280
	rewriteEvidence(t, n, func(evidence rawFields, _ *domain.Item) { delete(evidence, keyUnscoped) })
}

// Invariant 26, for content from before and after the upgrade, and after a restore with another number of shards.
func TestErasureIndexFindsEveryCopy(t *testing.T) {
	t.Parallel()
	fs, ctx := vfs.NewMem(), t.Context()
	n := openShards(t, fs, 2)
	s := newErasureScenario(t, n, 1)
	s.run(60)
	early := s.items[0]
	s.erase(early.Author.ID, early.ID)
	waitIdle(t, n)
	dropErasureIndexes(t, n)
	n = openShards(t, fs, 2)
	s.connect(n)
	s.run(30)
	awaitErasureIndexes(t, n)
	s.run(60)
	s.raidAndBulkAction()
	s.settle()
	s.parkLetter()

	places := wantIndexToFindAll(t, n, erasuresOf(s.items))
	for _, place := range []string{"moderation table-e", "moderation table-s", "moderation events", "moderation replies",
		"moderation letters", "tickets table-t", "tickets events", "tickets replies", "hooks table-e"} {
		if !places[place] {
			t.Errorf("the scenario has copied nothing to %s", place)
		}
	}
	path := filepath.Join(t.TempDir(), "backup")
	newVisitor(t, n, nil).backup(path, "")

	s.quote(early)
	s.erase(early.Author.ID, "")
	s.erase("raider0", "")
	for _, item := range s.items[len(s.items)-12:][:4] {
		if item.Author.ID != early.Author.ID {
			s.erase(item.Author.ID, item.ID)
			s.quote(item)
		}
	}
	s.must(n.moderation.Expire(ctx, time.Now().AddDate(0, 0, 2)))
	for _, item := range s.items[len(s.items)-12:][:2] {
		s.quote(item)
		s.erase(item.Author.ID, "")
	}
	erasureIndexRows(t, n)

	fs = vfs.NewMem()
	s.must(second(Restore(ctx, smallConfig(0), path, Restoration{Shards: 4}, quietOptions(t, fs))))
	s.node = openShards(t, fs, 0)
	wantIndexToFindAll(t, s.node, erasuresOf(s.items[:20]))
	s.erase(early.Author.ID, "")
}

// quote stores a reply whose author is never erased.
func (s *erasureScenario) quote(parent client.JudgedText) {
	s.must(second(s.api.Judge(s.t.Context(), scenarioSpace, client.JudgedText{ID: fmt.Sprint("quote", s.rand.Uint32()),
		Text: "Is that held-too?", Keep: true, Author: client.Writer{ID: "bystander"},
		Parent: client.Answered{ID: parent.ID, Text: parent.Text}})))
}

// parkLetter adds a dead letter about the second item.
func (s *erasureScenario) parkLetter() {
	text := domain.OutsideText{Space: scenarioSpace, Key: s.items[1].ID, Writer: s.items[1].Author.ID,
		Text: s.items[1].Text}
	author := text.Author().ID
	parkTicketEvent(s.t, []*Node{s.node}, domain.Ticket{Author: author, Outside: &text,
		Subject: domain.ScopedItemID(text.ItemID(), author)})
}

func TestErasureIndexOfReleasedData(t *testing.T) {
	shortrun.Skip(t, "opens and upgrades released data")
	t.Parallel()
	var items []client.JudgedText
	for i := range 6 {
		items = append(items, client.JudgedText{ID: fmt.Sprint(i), Author: client.Writer{ID: fmt.Sprint("player-", i)}},
			client.JudgedText{ID: fmt.Sprint("raid-", i), Author: client.Writer{ID: fmt.Sprint("raider-", i)}})
	}
	for _, release := range []string{"916abab", "bfddd1e7"} {
		n := openReleasedData(t, unpackReleasedData(t, release+"-alone"))
		places := wantIndexToFindAll(t, n, erasuresOf(items))
		const text = "Free skins"
		if !places["tickets table-t"] || !strings.Contains(backupOf(t, n), text) {
			t.Fatalf("%s: there is no ticket to erase: %v", release, places)
		}
		eraseExternal(t, n, domain.OutsideText{Space: scenarioSpace, Writer: "player-2"})
		if strings.Contains(backupOf(t, n), text) {
			t.Errorf("%s: the erased text is in a backup", release)
		}
	}
}

func TestCommentsAreNotInTheErasureIndex(t *testing.T) {
	t.Parallel()
	w := newBackupFixture(t, openShards(t, vfs.NewMem(), 1))
	awaitErasureIndexes(t, w.Node)
	stop := w.busy(1)
	eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > 100 })
	stop()
	if !succeeds(t.Context(), func(ctx context.Context) error { return w.deliverAll(ctx, func(backup.Progress) {}) }) {
		t.Fatal("the events were not delivered")
	}
	if rows := erasureIndexRows(t, w.Node); rows > 0 {
		t.Errorf("%d index rows", rows)
	}
}
