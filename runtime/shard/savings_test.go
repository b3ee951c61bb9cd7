package shard

import (
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// choosy is tally, except that nothing comes of the text "dull".
func choosy(heard *atomic.Int64) func() Spec {
	return func() Spec {
		spec := tally(nil)()
		on := spec.Subscriptions[0].On
		count := on[domain.EvCommentCreated]
		on[domain.EvCommentCreated] = func(tx *Tx, ev *domain.Event) error {
			defer heard.Add(1)
			if ev.Data.(*domain.CommentCreated).Comment.Text == "dull" {
				return nil
			}
			return count(tx, ev)
		}
		return spec
	}
}

// Events that nothing comes of cost no entry each. The cursor follows by itself, and nothing is lost or doubled by a
// stop before it has.
func TestEventsWithoutEffectShareAnEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var heard atomic.Int64
		fs := vfs.NewMem()
		w := start(t, fs, nil, notes, choosy(&heard))
		say := func(texts string) {
			for text := range strings.FieldsSeq(texts) {
				before := heard.Load()
				w.ask("notes", opSet, w.set(1, text))
				eventually(t, "the event is heard", func() bool { return heard.Load() > before })
			}
		}
		delivered := func() bool {
			ok, _ := w.actors["tally"].Delivered(t.Context())
			return ok
		}
		say(strings.Repeat("dull ", 20))
		synctest.Wait()
		if processed, err := w.actors["tally"].Processed(t.Context()); !processed || delivered() {
			t.Errorf("before the cursor follows: processed %t, delivered %t, %v", processed, delivered(), err)
		}
		eventually(t, "the cursor follows", delivered)
		synctest.Wait()
		if n := w.actors["tally"].Stats.Entries.Load(); n != 1 || heard.Load() != 20 {
			t.Errorf("%d entries for %d events", n, heard.Load())
		}
		say("dull a dull b dull")
		// Raft may never complete a proposal that is queued when it stops, and synctest fails if a goroutine still waits.
		// No time passes in Wait, so the delayed cursor is not committed.
		synctest.Wait()
		w.close()
		w = start(t, fs, nil, notes, choosy(&heard))
		say("c")
		eventually(t, "the cursor follows", delivered)
		if n := w.count("tally", 1); n != 3 {
			t.Errorf("%d effects, want 3", n)
		}
		synctest.Wait()
	})
}

// Invariant 3 where the item answers. Commands with a client's key have their records.
func TestCreationOnce(t *testing.T) {
	creating := func() Spec {
		spec := notes()
		set := spec.Handlers[0].eval
		spec.Handlers[0] = Creation(opSet,
			func(tx *Tx, c *setNote) (int, error) {
				n, err := set(tx, c)
				return n.(int), err
			},
			func(c *setNote) bool { return c.Text == "unique" },
			func(v *View, c *setNote) (int, bool) { return 1, v.Has(KeyOf('n', c.ID)) })
		return spec
	}
	w := start(t, vfs.NewMem(), nil, creating)
	for i, tc := range []struct {
		text, key string
		recorded  bool
	}{
		{"unique", "", false},
		{"unique", "a client's", true},
		{"another", "", true},
	} {
		c := w.set(byte(i), tc.text)
		if tc.key != "" {
			c.Meta.ID = domain.KeyCommandID(c.ID, "set", tc.key)
		}
		for range 2 {
			if r := w.ask("notes", opSet, c); r.Err != nil || r.Value != 1 || w.count("notes", byte(i)) != 1 {
				t.Errorf("%+v: %+v", tc, r)
			}
		}
		_ = w.actors["notes"].Read(func(v *View) error {
			if v.read(store.KindDedupe, dedupeKey(c.Meta.ID), func([]byte) {}) != tc.recorded {
				t.Errorf("%+v: not so", tc)
			}
			return nil
		})
	}
}

// Invariant 2: a value that is kept decoded is that of the state, whatever failed, and whoever else wrote.
func TestDecodedValuesAreOfTheState(t *testing.T) {
	const opSwap = 9
	swapping := func() Spec {
		var texts Decoded[string]
		spec := notes()
		spec.Handlers = append(spec.Handlers, Command(opSwap, func(tx *Tx, c *setNote) (was string, err error) {
			texts.Get(tx, KeyOf('t', c.ID), &was)
			texts.Put(tx, KeyOf('t', c.ID), &c.Text)
			if c.Text == "fail" {
				err = domain.Errorf(domain.Conflict, "no")
			}
			return was, err
		}))
		return spec
	}
	w := start(t, vfs.NewMem(), nil, swapping)
	long := strings.Repeat("x", largestDecoded)
	for i, step := range []struct {
		op   uint16
		text string
		want any
	}{
		{opSwap, "a", ""}, {opSwap, "b", "a"}, {opSwap, "fail", nil}, {opSwap, "c", "b"}, {opSet, "d", 1},
		{opSwap, long, "d"}, {opSwap, "e", long},
	} {
		if r := w.ask("notes", step.op, w.set(1, step.text)); r.Value != step.want {
			t.Errorf("step %d: %+v, want %v", i, r, step.want)
		}
	}
}
