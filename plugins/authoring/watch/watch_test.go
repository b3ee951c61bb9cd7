package watch

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestWatcher(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		t.Chdir(t.TempDir())
		check := func(errs ...error) {
			for _, err := range errs {
				if err != nil {
					t.Fatal(err)
				}
			}
		}
		save := func(text string, paths ...string) {
			for _, path := range paths {
				check(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644))
			}
		}
		save("a", "p/rule.js", "p/output", "samples.txt")
		output, err := os.Stat("p/output")
		w := &Watcher{Dir: "p", Extra: []string{"samples.txt"}, Exclude: []fs.FileInfo{output}}
		check(err, w.Start())
		ticks, changes := make(chan time.Time), make(chan []string, 1)
		go func() {
			for paths, err := w.Wait(t.Context(), ticks); err == nil; paths, err = w.Wait(t.Context(), ticks) {
				changes <- paths
			}
		}()
		tick := func(want ...string) {
			t.Helper()
			ticks <- time.Time{}
			synctest.Wait()
			var got []string
			if len(changes) > 0 {
				got = <-changes
			}
			if !slices.Equal(got, want) {
				t.Fatalf("got %q, want %q", got, want)
			}
		}

		save("no", "p/output", "p/p.wasm", "p/target/x.rs", "p/node_modules/x/y.js", "p/.rule.js.swp", "p/rule.js~")
		tick()
		tick()

		for _, text := range []string{"ab", "abc", "abcd"} { // a burst
			save(text, "p/rule.js", "p/src/new.js")
			tick()
		}
		tick("p/rule.js", "p/src/new.js")
		tick()

		save("dcba", "p/.saving") // a save by rename, with a moment in which the file is missing
		check(os.Rename("p/rule.js", "p/rule.js~"))
		tick()
		check(os.Rename("p/.saving", "p/rule.js"))
		tick()
		tick("p/rule.js")

		check(os.Remove("samples.txt"))
		tick()
		tick("samples.txt")
	})
}
