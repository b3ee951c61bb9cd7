package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/racerun"
)

// part is one of those that tables are sent in.
type part struct{ key, value []byte }

// sent returns what a node sends of the shard 3.
func sent(t *testing.T, n *Node, without []byte) (all []part) {
	t.Helper()
	lo, hi := ShardRange(3)
	if err := n.SendTables("posts", n.State("posts"), lo, hi, without, func(key, value []byte) error {
		all = append(all, part{bytes.Clone(key), bytes.Clone(value)})
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return all
}

// take has a replacement take parts, and the database the tables.
func (n *Node) take(r *Replacement, parts []part) error {
	for _, p := range parts {
		if err := r.Part(p.key, p.value); err != nil {
			return err
		}
	}
	tables, err := r.Finish()
	if err != nil {
		return err
	}
	return n.Ingest("posts", r.prefix, tables)
}

// TestSendTables: what one node sends is what another has afterwards, in the place of what it had, and nothing else changes.
func TestSendTables(t *testing.T) {
	racerun.SkipIfShort(t)
	from, to := open(t, options(t, vfs.NewMem())), open(t, options(t, vfs.NewMem()))
	defer closeNode(t, from)
	defer closeNode(t, to)
	left := StateKey(3, KindMeta, []byte("without"))
	set(t, from.State("posts"), left, 1, pebble.NoSync)
	for i := range byte(70) { // more than one table has room for
		if err := from.State("posts").Set(StateKey(3, KindState, []byte{i}), append(make([]byte, 1<<20), i), pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	set(t, from.State("posts"), StateKey(4, KindState), 7, pebble.NoSync)
	set(t, to.State("posts"), StateKey(4, KindState), 8, pebble.NoSync)
	set(t, to.State("posts"), StateKey(3, KindState, []byte("old")), 1, pebble.NoSync)
	r := replace(t, to)
	if err := to.take(r, sent(t, from, left)); err != nil {
		t.Fatal(err)
	}
	if len(r.tables) != 3 {
		t.Errorf("%d tables", len(r.tables))
	}
	var seen []byte
	if err := r.Look(StateKey(3, KindState, []byte{30}), StateKey(3, KindState, []byte{40}), func(key, value []byte) error {
		seen = append(seen, value[len(value)-1])
		return nil
	}); err != nil || !bytes.Equal(seen, []byte{30, 31, 32, 33, 34, 35, 36, 37, 38, 39}) {
		t.Errorf("a look into the tables finds %v (%v)", seen, err)
	}
	if err := r.Discard(); err != nil {
		t.Error(err)
	}
	lo, hi := ShardRange(3)
	it, err := to.State("posts").NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		t.Fatal(err)
	}
	n := byte(0)
	for ok := it.First(); ok; ok = it.Next() {
		if !bytes.Equal(it.Key(), StateKey(3, KindState, []byte{n})) || it.Value()[1<<20] != n {
			t.Fatalf("pair %d is %x", n, it.Key())
		}
		n++
	}
	if err := it.Close(); err != nil || n != 70 {
		t.Errorf("%d pairs came (%v)", n, err)
	}
	if got := get(t, to.State("posts"), StateKey(4, KindState)); got != 8 {
		t.Errorf("another shard has changed to %d", got)
	}
}

// TestBadTables: tables that are not whole, or not for this range, are refused, and nothing is changed or left.
func TestBadTables(t *testing.T) {
	n := open(t, options(t, vfs.NewMem()))
	defer closeNode(t, n)
	for i := range 3000 {
		set(t, n.State("posts"), StateKey(3, KindState, fmt.Appendf(nil, "%04d", i)), 1, pebble.NoSync)
	}
	good := sent(t, n, nil)
	swap := func(i int, p part) []part {
		all := slices.Clone(good)
		all[i] = p
		return all
	}
	last := len(good) - 1
	for name, parts := range map[string][]part{
		"without the first part": good[1:],
		"without a part":         slices.Delete(slices.Clone(good), 1, 2),
		"without the last part":  good[:last],
		"a part twice":           slices.Insert(slices.Clone(good), 1, good[0]),
		"another key":            swap(0, part{[]byte("key"), good[0].value}),
		"no table":               {{partKey(1, 1), []byte("nonsense")}},
		"the table 0":            {{partKey(0, 1), good[0].value}},
		"the end of nothing":     swap(last, part{good[last].key, make([]byte, len(good[last].value))}),
	} {
		r := replace(t, n)
		bad := (*BadTable)(nil)
		if err := n.take(r, parts); !errors.As(err, &bad) {
			t.Errorf("%s: %v", name, err)
		}
		if err := r.Discard(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, bounds := range map[string][2]ShardID{"more": {3, 5}, "less": {3, 3}, "another": {4, 5}, "something before": {2, 4}} {
		lo, _ := ShardRange(bounds[0])
		hi, _ := ShardRange(bounds[1])
		if name == "less" {
			hi = StateKey(3, KindState, []byte("1000"))
		}
		r := n.Replace("posts", lo, hi, "0003-")
		bad := (*BadTable)(nil)
		if err := n.take(r, good); !errors.As(err, &bad) {
			t.Errorf("where %s is to be replaced: %v", name, err)
		}
		if err := r.Discard(); err != nil {
			t.Error(err)
		}
	}
	if names, err := n.FS().List(n.Spool()); err != nil || len(names) != 0 {
		t.Errorf("the spool holds %v (%v)", names, err)
	}
	if got := sent(t, n, nil); len(got) != len(good) {
		t.Errorf("%d parts instead of %d are sent afterwards", len(got), len(good))
	}
}
