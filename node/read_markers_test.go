package node

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/query"
	"ticketing/actors/users"
	"ticketing/domain"
)

// readMarkers returns a user's markers, after checking that a rebuilt read model would have the same.
func (w *backupFixture) readMarkers(user domain.ID) []domain.ThreadRead {
	w.t.Helper()
	check := func(err error) {
		if err != nil {
			w.t.Fatal(err)
		}
	}
	check(w.caughtUp(w.t.Context()))
	db, err := pebble.Open("", &pebble.Options{FS: vfs.NewMem()})
	check(err)
	defer db.Close()
	rebuilt, err := query.Open(db)
	check(err)
	defer rebuilt.Close()
	_, err = feeds{w.Node}.Export(w.t.Context(), users.Name, 0, func(events []domain.Event) error {
		return rebuilt.Load(query.Source{Service: users.Name}, events)
	})
	check(err)
	live, err := w.readModel.ReadMarkers(w.t.Context(), user)
	check(err)
	loaded, err := rebuilt.ReadMarkers(w.t.Context(), user)
	if check(err); !slices.Equal(live, loaded) {
		w.t.Fatalf("%d markers from events differ from %d after a rebuild", len(live), len(loaded))
	}
	return live
}

func TestReadMarkersAreBoundedAndErased(t *testing.T) {
	w, r := newBackupFixture(t, openShards(t, vfs.NewMem(), 1)), rand.New(rand.NewPCG(4, 5))
	user, start := w.users[0].ID, time.Now().Add(-time.Hour).UTC().Truncate(time.Second)
	mark := func(post int, upTo time.Time) error {
		_, err := w.Services().ReadMarkers.MarkRead(t.Context(), domain.MarkRead{Meta: meta(r), User: user,
			Post: domain.NewID(1, start, uint64(post)), UpTo: upTo})
		return err
	}
	for _, upTo := range []time.Time{start.AddDate(1, 0, 0), start} {
		if err := mark(0, upTo); err != nil {
			t.Fatal(err)
		}
	}
	if m := w.readMarkers(user); len(m) != 1 || !m[0].UpTo.After(start) || m[0].UpTo.After(time.Now()) {
		t.Fatalf("the marker moved back or into the future: %v", m)
	}

	for post := 1; post <= domain.MaxReadMarkers; post++ {
		if err := mark(post, start.Add(time.Duration(post)*time.Second)); err != nil {
			t.Fatal(err)
		}
	}
	m := w.readMarkers(user)
	if len(m) != 901 || !m[0].Post.IsZero() || !m[0].UpTo.Equal(start.Add(101*time.Second)) {
		t.Fatalf("want the oldest 101 markers folded into one; got %d, beginning with %v", len(m), m[0])
	}

	_, err := w.Services().Users.RemoveUser(t.Context(),
		domain.RemoveUser{Meta: meta(r), User: user, PasswordHash: townHash()})
	if err != nil {
		t.Fatal(err)
	}
	if err := mark(0, start); err == nil || len(w.readMarkers(user)) != 0 {
		t.Errorf("a deleted account has markers, or can set one: %v", err)
	}
}
