//go:build !race

package released_test

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/runtime/store"
)

// TestReleasedCopyAnswers: while today's program cannot complete its copy of query, that of the released one gives all
// answers, and stays as it is for that program to come back.
func TestReleasedCopyAnswers(t *testing.T) {
	for release, folder := range map[string]string{"c03cc67": "query", "916abab": "query-4"} {
		t.Run(release, func(t *testing.T) { copyAnswers(t, "testdata/"+release+"-alone.tar.zst", folder) })
	}
}

func copyAnswers(t *testing.T, file, folder string) {
	dir, r := unpack(t, file)
	s, err := store.Open(store.Options{Dir: filepath.Join(dir, "n1"), Services: []string{"posts"}})
	if err != nil {
		t.Fatal(err)
	}
	unreadable := store.StateKey(store.NewShardID(2, 0), store.KindState, []byte("\x00\x00punreadable"))
	if err := errors.Join(s.State("posts").Set(unreadable, []byte{0xff}, pebble.NoSync), s.Close()); err != nil {
		t.Fatal(err)
	}
	before := files(t, filepath.Join(dir, "n1", folder))
	base := open(t, dir, r.At)
	signedIn(t, base, &r)
	compare(t, base, &r)
	if _, err := os.Stat(filepath.Join(dir, "n1", "scratch")); err != nil {
		t.Errorf("it was not the old copy that answered: %v", err)
	}
	if !reflect.DeepEqual(files(t, filepath.Join(dir, "n1", folder)), before) {
		t.Error("the released program's copy has changed")
	}
}

// files returns what is in a folder, by name.
func files(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]byte{}
	for _, e := range entries {
		if all[e.Name()], err = os.ReadFile(filepath.Join(dir, e.Name())); err != nil {
			t.Fatal(err)
		}
	}
	return all
}
