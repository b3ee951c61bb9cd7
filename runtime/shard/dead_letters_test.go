package shard

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/replica"
)

// letters returns what tally has parked.
func (w *world) letters() []domain.DeadLetter {
	w.t.Helper()
	r := w.ask("tally", OpLetters, &Letters{10})
	if r.Err != nil {
		w.t.Fatal(r.Err)
	}
	return r.Value.([]domain.DeadLetter)
}

// redeliver makes a command that lets tally take a letter once more.
func (w *world) redeliver(id domain.LetterID) *domain.Redeliver {
	return &domain.Redeliver{Meta: w.set(0, "").Meta,
		By: domain.Principal{Roles: domain.RoleOperator}, Letter: id}
}

// A parked event is delivered again once its cause is gone: with one effect, whatever becomes of
// the answer and of who leads.
func TestLetterIsDeliveredAgain(t *testing.T) {
	var refuse atomic.Value
	var lose atomic.Int32
	refuse.Store("poison")
	fs := vfs.NewMem()
	w := start(t, fs, nil, notes, tally(&refuse))
	restart := func() {
		now := w.now.Load()
		w.close()
		w = start(t, fs, func(_ string, l replica.Log) replica.Log { return &lossyLog{l, &lose} }, notes, tally(&refuse))
		w.now.Store(now)
	}
	for _, text := range []string{"a", "poison", "b"} {
		w.ask("notes", opSet, w.set(1, text))
	}
	eventually(t, "the events beside the poison are counted", func() bool { return w.count("tally", 1) == 2 })
	letters := w.letters()
	if len(letters) != 1 || letters[0].ID.String() != "tally.0.notes.0.2" || letters[0].Event != "CommentCreated" ||
		!strings.Contains(letters[0].Error, "poison") {
		t.Fatalf("%+v", letters)
	}
	id := letters[0].ID
	if r := w.ask("tally", OpRedeliver, w.redeliver(id)); domain.KindOf(r.Err) != domain.Conflict ||
		!strings.Contains(r.Err.Error(), "poison") {
		t.Errorf("the cause is still there: %+v", r)
	}
	if n := w.count("tally", 1); n != 2 || len(w.letters()) != 1 {
		t.Errorf("a failed delivery left something: %d", n)
	}
	refuse.Store("")
	anybody := w.redeliver(id)
	anybody.By.Roles = domain.RoleUser
	if r := w.ask("tally", OpRedeliver, anybody); domain.KindOf(r.Err) != domain.Forbidden {
		t.Errorf("not an operator: %+v", r)
	}
	restart()
	if n := w.actors["tally"].DeadLetterCount(); n != 1 {
		t.Errorf("%d letters after a restart, want 1", n)
	}
	c := w.redeliver(id)
	lose.Store(1)
	if r := w.ask("tally", OpRedeliver, c); !r.Retry {
		t.Errorf("an unknown outcome: %+v", r)
	}
	restart()
	if r := w.ask("tally", OpRedeliver, c); r.Err != nil {
		t.Errorf("the same command again: %+v", r)
	}
	if r := w.ask("tally", OpRedeliver, w.redeliver(id)); domain.KindOf(r.Err) != domain.NotFound {
		t.Errorf("another command: %+v", r)
	}
	if n := w.count("tally", 1); n != 3 || len(w.letters()) != 0 || w.actors["tally"].DeadLetterCount() != 0 {
		t.Errorf("%d events were counted, want 3", n)
	}
}
