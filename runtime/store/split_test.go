package store

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/racerun"
)

// piece is one of those that tables are sent in, of which several are made at a time; an empty one ends its table.
type piece struct {
	table int
	b     []byte
}

// pieces returns what a node sends of the shard 3, a table for each range that its state is split into.
func pieces(t *testing.T, n *Node) (all [][]piece) {
	t.Helper()
	lo, hi := ShardRange(3)
	keys, err := n.Split("posts", lo, hi)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(keys[0], lo) || !bytes.Equal(keys[len(keys)-1], hi) {
		t.Fatalf("the state is split at %x", keys)
	}
	for i := range len(keys) - 1 {
		var b bytes.Buffer
		if err := n.SendTable("posts", n.State("posts"), keys[i], keys[i+1], &b); err != nil {
			t.Fatal(err)
		}
		var table []piece
		for b.Len() > 0 {
			table = append(table, piece{i, bytes.Clone(b.Next(100_000))})
		}
		all = append(all, append(table, piece{i, nil}))
	}
	return all
}

// mixed puts the pieces of all tables in an order in which they may come.
func mixed(r *rand.Rand, tables [][]piece) (all []piece) {
	for left := slices.Clone(tables); len(left) > 0; {
		i := r.IntN(len(left))
		all = append(all, left[i][0])
		if left[i] = left[i][1:]; len(left[i]) == 0 {
			left = append(left[:i], left[i+1:]...)
		}
	}
	return all
}

func (n *Node) takePieces(r *Replacement, all []piece) error {
	for _, p := range all {
		if err := r.Piece(p.table, bytes.Clone(p.b)); err != nil {
			return err
		}
	}
	tables, err := r.Finish()
	if err != nil {
		return err
	}
	return n.Ingest("posts", r.prefix, tables)
}

// fill gives the shard 3 and its neighbours 12 MiB, on the disk and sorted.
func fill(t *testing.T, n *Node) {
	t.Helper()
	r := rand.New(rand.NewPCG(1, 2))
	value := make([]byte, 4<<10)
	for i := range 3 << 10 {
		for j := range value {
			value[j] = byte(r.Uint32())
		}
		if err := n.State("posts").Set(StateKey(ShardID(2+i%3), KindState, []byte{byte(i >> 8), byte(i)}), value, pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	lo, _ := ShardRange(2)
	_, hi := ShardRange(4)
	if err := n.State("posts").Compact(t.Context(), lo, hi, false); err != nil {
		t.Fatal(err)
	}
}

// contents returns the pairs of the shard 3.
func contents(t *testing.T, n *Node) (all []part) {
	t.Helper()
	lo, hi := ShardRange(3)
	it, err := n.State("posts").NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		t.Fatal(err)
	}
	for ok := it.First(); ok; ok = it.Next() {
		all = append(all, part{bytes.Clone(it.Key()), bytes.Clone(it.Value())})
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return all
}

func samePart(a, b part) bool { return bytes.Equal(a.key, b.key) && bytes.Equal(a.value, b.value) }

// TestSplit: tables of a state that is split bring all of it, in whatever order their pieces come.
func TestSplit(t *testing.T) {
	racerun.SkipIfShort(t)
	from := open(t, options(t, vfs.NewMem()))
	defer closeNode(t, from)
	if all := pieces(t, from); len(all) != 1 {
		t.Errorf("nothing is split into %d ranges", len(all))
	}
	fill(t, from)
	set(t, from.State("posts"), StateKey(3, KindState, []byte("in memory only")), 1, pebble.NoSync)
	tables := pieces(t, from)
	if len(tables) < 2 {
		t.Fatalf("4 MiB are split into %d ranges", len(tables))
	}
	r := rand.New(rand.NewPCG(3, 4))
	for range 3 {
		to := open(t, options(t, vfs.NewMem()))
		set(t, to.State("posts"), StateKey(3, KindState, []byte("old")), 1, pebble.NoSync)
		taken := replace(t, to)
		if err := errors.Join(to.takePieces(taken, mixed(r, tables)), taken.Discard()); err != nil {
			t.Fatal(err)
		}
		if got, want := contents(t, to), contents(t, from); len(got) != len(want) {
			t.Errorf("%d of %d pairs came", len(got), len(want))
		} else {
			for i := range want {
				if !samePart(got[i], want[i]) {
					t.Fatalf("pair %d is %x, want %x", i, got[i].key, want[i].key)
				}
			}
		}
		closeNode(t, to)
	}
}

// TestBadPieces: what is no whole state is refused, and nothing is changed or left.
func TestBadPieces(t *testing.T) {
	racerun.SkipIfShort(t)
	n := open(t, options(t, vfs.NewMem()))
	defer closeNode(t, n)
	fill(t, n)
	tables := pieces(t, n)
	one, two := tables[0], tables[1]
	renumbered := func(table []piece, number int) []piece {
		var all []piece
		for _, p := range table {
			all = append(all, piece{number, p.b})
		}
		return all
	}
	join := func(tables ...[]piece) (all []piece) {
		for _, t := range tables {
			all = append(all, t...)
		}
		return all
	}
	last := len(tables) - 1
	for name, all := range map[string][]piece{
		"without a table":        join(tables[1:]...),
		"without the last table": join(tables[:last]...),
		"without a piece":        join(append([][]piece{one[1:]}, tables[1:]...)...),
		"without the last piece": join(append([][]piece{one[:len(one)-2]}, tables[1:]...)...),
		"in another order":       join(append([][]piece{renumbered(one, 1), renumbered(two, 0)}, tables[2:]...)...),
		"behind the end":         join(append([][]piece{one, one}, tables[1:]...)...),
		"too many":               {{maxTables, []byte("x")}},
	} {
		r := replace(t, n)
		if err := n.takePieces(r, all); !errors.As(err, new(*BadTable)) {
			t.Errorf("%s: %v", name, err)
		}
		if err := r.Discard(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if names, err := n.FS().List(n.Spool()); err != nil || len(names) != 0 {
		t.Errorf("the spool holds %v (%v)", names, err)
	}
	if got := contents(t, n); len(got) != 1<<10 {
		t.Errorf("%d pairs are left", len(got))
	}
}
