package shard

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/storetest"
)

const (
	opVisit = iota + 100
	opCommittedVisits
)

// A visit counts up a losable counter, and returns it together with the note's durable count.
type visit struct {
	Visits int `cbor:"1,keyasint"`
	Notes  int `cbor:"2,keyasint"`
}

var visited = domain.ID{0, 0, 1}

func notesWithVisits() Spec {
	spec := notes()
	spec.Handlers = append(spec.Handlers, Command(opVisit, func(tx *Tx, c *setNote) (v visit, err error) {
		tx.Get(KeyOf('v', c.ID), &v.Visits)
		tx.Get(KeyOf('n', c.ID), &v.Notes)
		v.Visits++
		tx.Put(KeyOf('v', c.ID), v.Visits)
		switch c.Text {
		case "write":
			tx.Put(KeyOf('t', c.ID), c.Text)
		case "emit":
			tx.Emit(&domain.CommentCreated{})
		}
		tx.AllowEarlyReply(func(k Key) bool { return k.Table() == 'v' })
		return v, nil
	}), Query(opCommittedVisits, func(v *View, q *getNote) (n int, err error) {
		(&View{shard: v.shard, db: v.db}).Get(KeyOf('v', q.ID), &n)
		return n, nil
	}))
	return spec
}

// faultyLog is a real log whose commits and leadership checks can fail. With clustered it needs those checks.
type faultyLog struct {
	replica.Log
	clustered        bool
	deposed, dropped atomic.Bool
}

func (l *faultyLog) LeadsAlone() bool { return !l.clustered && !l.deposed.Load() && l.Log.LeadsAlone() }

func (l *faultyLog) Verify() error {
	if l.deposed.Load() {
		return replica.ErrNotLeader
	}
	return l.Log.Verify()
}

func (l *faultyLog) Propose(entry []byte) (any, uint64, error) {
	if l.dropped.Load() {
		return nil, 0, replica.ErrUnknown
	}
	return l.Log.Propose(entry)
}

// visitWorld has one shard whose batches stay open for an hour.
type visitWorld struct {
	*world
	faults *faultyLog
	disk   *storetest.Disk
}

func startVisits(t *testing.T, clustered bool) visitWorld {
	w := visitWorld{faults: &faultyLog{clustered: clustered}, disk: storetest.NewDisk()}
	w.world = start(t, w.disk, func(_ string, l replica.Log) replica.Log { w.faults.Log = l; return w.faults },
		notesWithVisits)
	return w
}

// aloneAndClustered runs a test with both ways of replying early.
func aloneAndClustered(t *testing.T, test func(t *testing.T, w visitWorld)) {
	t.Run("alone", func(t *testing.T) { test(t, startVisits(t, false)) })
	t.Run("clustered", func(t *testing.T) { test(t, startVisits(t, true)) })
}

func (w *world) visit(want visit) {
	w.t.Helper()
	c := w.set(1, "")
	c.Fresh = true
	if r := w.ask("notes", opVisit, c); r.Value != want {
		w.t.Fatalf("%+v, want %+v", r, want)
	}
}

func (w *world) committedVisits() int {
	n, err := w.actors["notes"].Stale(opCommittedVisits, &getNote{visited})
	if err != nil {
		w.t.Fatal(err)
	}
	return n.(int)
}

func (w *world) wantCommitted(visits int) {
	w.t.Helper()
	if got := w.committedVisits(); got != visits {
		w.t.Fatalf("%d visits are committed, want %d", got, visits)
	}
}

// together sends requests so that one batch takes all of them, and returns their replies.
func (w *world) together(requests ...*Request) (replies []Reply) {
	box := w.boxes["notes"]
	box.mu.Lock()
	for _, r := range requests {
		r.Reply = make(chan Reply, 1)
		box.queue = append(box.queue, r)
	}
	box.mu.Unlock()
	box.Send(nil)
	for _, r := range requests {
		replies = append(replies, <-r.Reply)
	}
	return replies
}

func TestEarlyRepliesShareAnEntry(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		for n := range 3 {
			w.visit(visit{Visits: n + 1})
		}
		w.wantCommitted(0)
		w.ask("notes", opSet, w.set(1, "x"))
		w.wantCommitted(3)
		w.visit(visit{Visits: 4, Notes: 1})
		if n := w.actors["notes"].Stats.Entries.Load(); n != 1 {
			t.Errorf("%d entries", n)
		}
	})
}

func TestOpenBatchCommitsAfterTheDelay(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		w.visit(visit{Visits: 1})
		w.now.Add(commitDelay.Milliseconds())
		w.visit(visit{Visits: 2})
		w.wantCommitted(2)

		w.actors["notes"].cfg.CommitDelay = time.Millisecond // the actor is idle
		w.visit(visit{Visits: 3})
		eventually(t, "the timer commits the batch", func() bool { return w.committedVisits() == 3 })
	})
}

func TestOnlyLosableWritesGetAnEarlyReply(t *testing.T) {
	for name, change := range map[string]func(*setNote){
		"another table":   func(c *setNote) { c.Text = "write" },
		"an event":        func(c *setNote) { c.Text = "emit" },
		"idempotency key": func(c *setNote) { c.Meta.ID = domain.KeyCommandID(visited, "visit", "key") },
	} {
		t.Run(name, func(t *testing.T) {
			w := startVisits(t, false)
			c := w.set(1, "")
			change(c)
			w.faults.dropped.Store(true)
			if r := w.ask("notes", opVisit, c); !r.Retry {
				t.Errorf("a reply without a commit: %+v", r)
			}
			w.faults.dropped.Store(false)
			for range 2 {
				w.ask("notes", opVisit, c)
				w.wantCommitted(1)
			}
		})
	}
}

// Invariant 2: a reply that has seen an ordinary write waits for that write's commit.
func TestEarlyReplyRevealsNoUncommittedWrite(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		w.visit(visit{Visits: 1})
		w.faults.dropped.Store(true)
		for i, r := range w.together(&Request{Code: opSet, Cmd: w.set(1, "x")}, &Request{Code: opVisit, Cmd: w.set(1, "")}) {
			if !r.Retry {
				t.Errorf("request %d got a reply from a batch that did not commit: %+v", i, r)
			}
		}
		w.visit(visit{Visits: 1})
		if n := w.log.count("may be lost"); n != 1 {
			t.Errorf("the loss was logged %d times", n)
		}
	})
}

func TestDeposedLeaderSendsNoEarlyReply(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		w.visit(visit{Visits: 1})
		w.faults.deposed.Store(true)
		if r := w.ask("notes", opVisit, w.set(1, "")); !r.Retry {
			t.Errorf("%+v", r)
		}
	})
}

func TestOpenBatchIsDiscardedAfterAnotherLeader(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		w.visit(visit{Visits: 1})
		b := newBatch(w.actors["notes"].cfg.Machine.Meta(), &readCache{}, time.UnixMilli(w.now.Load()), &arena{})
		b.set(write{kind: store.KindState, key: KeyOf('n', visited), val: wire.Marshal(7)})
		if _, _, err := w.faults.Propose(b.entry()); err != nil {
			t.Fatal(err)
		}
		w.visit(visit{Visits: 1, Notes: 7})
	})
}

// A reply to another node can be lost, so its retry must not count again.
func TestRetryAfterAnEarlyReply(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		c := w.set(1, "")
		for range 3 {
			if r := w.ask("notes", opVisit, c); r.Value != (visit{Visits: 1}) {
				t.Errorf("%+v", r)
			}
		}
	})
}

func TestQueryFindsEarlyWritesCommitted(t *testing.T) {
	aloneAndClustered(t, func(t *testing.T, w visitWorld) {
		w.visit(visit{Visits: 1})
		if r := w.ask("notes", opCommittedVisits, &getNote{visited}); r.Value != 1 {
			t.Errorf("%+v", r)
		}
	})
}

func TestBackupHasEarlyWrites(t *testing.T) {
	w := startVisits(t, false)
	w.visit(visit{Visits: 1})
	w.now.Add(2 * MaxFreeze.Milliseconds()) // the freeze is valid only if the batch's time has advanced
	a := w.actors["notes"]
	if err := a.Freeze(t.Context(), "backup", time.UnixMilli(w.now.Load()).Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	cut, err := a.Snapshot("backup")
	if err != nil {
		t.Fatal(err)
	}
	defer cut.Close()
	if n := 0; !(&View{shard: a.shard, db: cut.view}).Get(KeyOf('v', visited), &n) || n != 1 {
		t.Errorf("the backup has %d visits", n)
	}
}

func TestPowerLossTakesOnlyTheOpenBatch(t *testing.T) {
	racerun.SkipIfShort(t)
	w := startVisits(t, false)
	w.visit(visit{Visits: 1})
	w.ask("notes", opSet, w.set(1, "x"))
	w.visit(visit{Visits: 2, Notes: 1})
	start(t, w.disk.CrashClone(vfs.CrashCloneCfg{}), nil, notesWithVisits).visit(visit{Visits: 2, Notes: 1})
}
