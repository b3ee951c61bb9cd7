package node

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/query"
	"ticketing/runtime/pairs"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/cleanup"
)

// pair is a pair of a projection.
type pair struct{ key, value string }

// projectionOf returns everything that a database holds of query.
func projectionOf(t testing.TB, db pebble.Reader) (all []pair) {
	t.Helper()
	lo, hi := query.Range()
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		t.Fatal(err)
	}
	for ok := it.First(); ok; ok = it.Next() {
		all = append(all, pair{string(it.Key()), string(it.Value())})
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return all
}

// streamOf is what a node sends that has these pairs. A key beyond the read model is sent alone.
func streamOf(t testing.TB, all []pair) []byte {
	t.Helper()
	n := beginner(t, &Node{})
	db := n.store.State(queryFolder())
	lo, hi := query.Range()
	for _, p := range all {
		if err := db.Set([]byte(p.key), []byte(p.value), pebble.NoSync); err != nil {
			t.Fatal(err)
		}
		if p.key >= string(hi) {
			lo, hi = []byte(p.key), []byte(p.key+"\x00")
		}
	}

	b := bytes.NewBuffer([]byte{tablesFollow})
	table := tableOf{stream: &tableStream{w: pairs.NewWriter(b, copyID)}}
	err := n.store.SendTable(queryFolder(), db, lo, hi, table)
	if err := errors.Join(err, table.end(), table.stream.w.Finish(0)); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// beginner is a node that follows what another one does, and has nothing yet but a store.
func beginner(t testing.TB, like *Node) *Node {
	t.Helper()
	return beginnerWith(t, like, func(err error) { t.Error(err) })
}

func beginnerWith(t testing.TB, like *Node, fatal func(error)) *Node {
	t.Helper()
	st, err := store.Open(store.Options{FS: vfs.NewMem(), Dir: "data",
		Services: []string{queryFolder()}, Logger: slog.New(slog.DiscardHandler), Fatal: fatal})
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() {
		if err := st.Close(); err != nil {
			t.Error(err)
		}
	})
	return &Node{store: st, sys: like.sys, log: slog.New(slog.DiscardHandler)}
}

// spooled returns the names in a node's spool.
func (n *Node) spooled(t testing.TB) []string {
	t.Helper()
	names, err := n.store.FS().List(n.store.Spool())
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// written opens a node on which some people have written, and whose copy of query knows it.
func written(t *testing.T) *Node {
	t.Helper()
	n := openShards(t, vfs.NewMem(), 2)
	w := newBackupFixture(t, n)
	stop := w.busy(41)
	eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > 60 })
	stop()
	if err := n.caughtUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	return n
}

// TestCopy: a copy that was taken over has the same pairs, in the place of what a crash had left of another beginning, and goes on from where it
// was cut.
func TestCopy(t *testing.T) {
	from := written(t)
	enlarge(t, from)
	copyBetween(t, from)
}

// enlarge gives a projection more than one table has.
func enlarge(t *testing.T, n *Node) {
	t.Helper()
	db := n.store.State(queryFolder())
	value, r := make([]byte, 64<<10), rand.NewChaCha8([32]byte{})
	for i := range byte(200) {
		if _, err := r.Read(value); err != nil {
			t.Fatal(err)
		}
		if err := db.Set([]byte{'u', i}, value, pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	lo, hi := query.Range()
	if err := db.Compact(t.Context(), lo, hi, false); err != nil {
		t.Fatal(err)
	}
	if keys, err := n.store.Split(queryFolder(), lo, hi); err != nil || len(keys) < copyTables+2 {
		t.Fatalf("the projection is split at %x (%v)", keys, err)
	}
}

func copyBetween(t *testing.T, from *Node) {
	n := beginner(t, from)
	db := n.store.State(queryFolder())
	if err := db.Set([]byte("u of a beginning that was never ended"), nil, pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	if begun, err := query.Resumable(db, n.sources()); begun || err != nil {
		t.Fatalf("a projection without a cursor has begun (%v)", err)
	}
	view := from.query.View()
	want := projectionOf(t, view)
	var b bytes.Buffer
	if err := from.writeTables(&b, view); err != nil {
		t.Fatal(err)
	}
	if err := view.Close(); err != nil {
		t.Fatal(err)
	}
	if err := n.readCopy(&b); err != nil {
		t.Fatal(err)
	}
	if got := projectionOf(t, db); !slices.Equal(got, want) {
		t.Errorf("%d pairs came of %d", len(got), len(want))
	}
	if names := n.spooled(t); len(names) != 0 {
		t.Errorf("the spool holds %v", names)
	}
	if begun, err := query.Resumable(db, n.sources()); !begun || err != nil {
		t.Errorf("it has not begun (%v)", err)
	}
	p, err := query.Open(db)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range n.sources() {
		got, ok := p.Cursor(s)
		if want, _ := from.query.Cursor(s); !ok || got.Seq > want.Seq {
			t.Errorf("%v goes on from %v, and the other from %v", s, got, want)
		}
	}
	if err := p.Close(); err != nil {
		t.Error(err)
	}
}

// TestBadCopy: what is no whole copy of a projection is refused, and leaves nothing.
func TestBadCopy(t *testing.T) {
	from := written(t)
	view := from.query.View()
	all := projectionOf(t, view)
	plain := bytes.NewBuffer([]byte{tablesFollow})
	w := pairs.NewWriter(plain, copyID)
	if err := errors.Join(w.Pair([]byte("key"), []byte("value")), w.Finish(0), view.Close()); err != nil {
		t.Fatal(err)
	}
	good := streamOf(t, all)
	flipped := bytes.Clone(good)
	flipped[len(good)/2] ^= 1
	without := func(prefix string) []byte {
		return streamOf(t, slices.DeleteFunc(slices.Clone(all), func(p pair) bool { return strings.HasPrefix(p.key, prefix) }))
	}
	other := slices.Clone(all)
	for i := range other {
		if other[i].key == "mformat" {
			other[i].value = string(binary.AppendUvarint(nil, query.Format+1))
		}
	}
	for _, tc := range []struct {
		name   string
		stream []byte
		want   string
	}{
		{"nothing", nil, "EOF"},
		{"a refusal", append([]byte{copyRefused}, "it is too early"...), "refused: it is too early"},
		{"cut short", good[:len(good)/2], "truncated"},
		{"damaged", flipped, "corrupt"},
		{"pairs for tables", plain.Bytes(), "not table chunks"},
		{"empty", streamOf(t, nil), "has format 0"},
		{"another format", streamOf(t, other), "has format " + strconv.Itoa(query.Format+1)},
		{"without a cursor", without("sposts/"), "is missing posts/00, posts/01"},
		{"a malformed cursor", streamOf(t, []pair{{"s", ""}}), "format"},
		{"the node's own keys", streamOf(t, []pair{{"\xff\xff\x01", ""}}), "a different range"},
	} {
		n := beginner(t, from)
		err := n.readCopy(bytes.NewReader(tc.stream))
		if err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
		if left := projectionOf(t, n.store.State(queryFolder())); len(left) != 0 {
			t.Errorf("%s: %d pairs were taken", tc.name, len(left))
		}
		if names := n.spooled(t); len(names) != 0 {
			t.Errorf("%s: the spool holds %v", tc.name, names)
		}
	}
}

// TestCopyFault: a table that cannot be made costs the copy, and not the node.
func TestCopyFault(t *testing.T) {
	from := written(t)
	view := from.query.View()
	if err := view.Close(); err != nil { // Pebble panics when it is read
		t.Fatal(err)
	}
	if err := from.writeTables(io.Discard, view); err == nil {
		t.Error("a copy of nothing is whole")
	}
}

// TestCopyStorage: a node that cannot store what it takes over ends.
func TestCopyStorage(t *testing.T) {
	from := written(t)
	view := from.query.View()
	good := streamOf(t, projectionOf(t, view))
	if err := view.Close(); err != nil {
		t.Fatal(err)
	}
	var fatal []error
	n := beginnerWith(t, from, func(err error) { fatal = append(fatal, err) })
	if err := n.store.FS().RemoveAll(n.store.Spool()); err != nil {
		t.Fatal(err)
	}
	if err := n.readCopy(bytes.NewReader(good)); err == nil || len(fatal) == 0 {
		t.Errorf("it goes on (%v, %v)", err, fatal)
	}
}

// TestCopyable: a node gives its copy to those that can use it, and not before it is begun for everything.
func TestCopyable(t *testing.T) {
	from := written(t)
	ask := func(n *Node, format uint64) error {
		return n.copyable(wire.Marshal(wantCopy{format, true}))
	}
	if err := ask(from, query.Format); err != nil {
		t.Error(err)
	}
	mine := "has format " + strconv.Itoa(query.Format)
	if err := ask(from, query.Format-1); err == nil || !strings.Contains(err.Error(), mine) {
		t.Errorf("for an older program: %v", err)
	}
	if err := from.copyable([]byte("nonsense")); err == nil {
		t.Error("nonsense is answered")
	}
	n := beginner(t, from)
	p, err := query.Open(n.store.State(queryFolder()))
	if err != nil {
		t.Fatal(err)
	}
	n.query = p
	if err := ask(n, query.Format); err == nil || !strings.Contains(err.Error(), "has not caught up with users") {
		t.Errorf("by a node that has nothing: %v", err)
	}
	if err := p.Close(); err != nil {
		t.Error(err)
	}
}

// TestSweepCopies: what a crash leaves of a copy goes, and nothing else.
func TestSweepCopies(t *testing.T) {
	n := beginner(t, &Node{})
	fs := n.store.FS()
	for _, name := range []string{"query-0.sst", "query-in-0.sst", "0003-1-2-3-0.sst"} {
		f, err := fs.Create(fs.PathJoin(n.store.Spool(), name), vfs.WriteCategoryUnspecified)
		if err != nil || f.Close() != nil {
			t.Fatal(err)
		}
	}
	if err := n.sweepCopies(); err != nil {
		t.Fatal(err)
	}
	if names := n.spooled(t); len(names) != 1 {
		t.Errorf("the spool holds %v", names)
	}
}

func TestLeastFirst(t *testing.T) {
	first := map[string]int{}
	for range 200 {
		nodes := leastFirst([]string{"n1", "n2", "n3", "n4"}, map[string]uint64{"n1": 3, "n2": 1, "n4": 1})
		if nodes[0] != "n3" || nodes[3] != "n1" {
			t.Fatalf("%v", nodes)
		}
		first[nodes[1]]++
	}
	if first["n2"] == 0 || first["n4"] == 0 {
		t.Errorf("of two with as much to do, always the same is asked: %v", first)
	}
}
