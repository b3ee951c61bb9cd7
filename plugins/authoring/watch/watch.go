// Package watch detects changes to a plugin's source files. It polls instead of subscribing to file system events, so
// it also works with editors that save by renaming, in container volumes, and on network file systems.
package watch

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// maxFiles stops a watcher that was pointed at a much larger tree than a plugin.
const maxFiles = 20_000

// ignored matches the names of editors' temporary files, of dependencies, and of everything that builds write.
func ignored(name string) bool {
	return slices.ContainsFunc([]string{
		".*", "*~", "#*#", "4913", "*.tmp", "*___jb_*", "*.log", "nohup.out",
		"*.wasm", "target", "build", "node_modules", "Cargo.lock", "package-lock.json",
	}, func(pattern string) bool {
		matches, _ := filepath.Match(pattern, name) // the patterns are well-formed
		return matches
	})
}

// A Watcher watches a directory tree. Call Start before Wait.
type Watcher struct {
	Dir     string
	Extra   []string      // more files to watch, which may be outside Dir
	Exclude []fs.FileInfo // files not to watch, such as the command's redirected output

	reported snapshot
}

// A snapshot holds the metadata of the watched files, by path.
type snapshot map[string]fs.FileInfo

// Start records the state that the first Wait compares with.
func (w *Watcher) Start() (err error) {
	w.reported, err = w.scan()
	return err
}

// Wait scans the files on every tick, until they have changed and then stayed the same for one tick, so that a burst of
// saves counts once. It returns the sorted paths that have changed since the previous call.
func (w *Watcher) Wait(ctx context.Context, ticks <-chan time.Time) ([]string, error) {
	for previous := w.reported; ; {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-ticks:
		}
		current, err := w.scan()
		if err != nil {
			return nil, err
		}
		if changed := current.changedSince(w.reported); len(changed) > 0 && len(current.changedSince(previous)) == 0 {
			w.reported = current
			return changed, nil
		}
		previous = current
	}
}

// scan treats an unreadable file as missing, because files can disappear at any moment while an editor saves.
func (w *Watcher) scan() (snapshot, error) {
	s := snapshot{}
	add := func(path string) {
		info, err := os.Stat(path)
		if err == nil && info.Mode().IsRegular() &&
			!slices.ContainsFunc(w.Exclude, func(other fs.FileInfo) bool { return os.SameFile(info, other) }) {
			s[path] = info
		}
	}
	for _, path := range w.Extra {
		add(filepath.Clean(path))
	}
	err := fs.WalkDir(os.DirFS(w.Dir), ".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || path == ".":
		case len(s) > maxFiles:
			return fmt.Errorf("%s has more than %d files, which is too many to watch", w.Dir, maxFiles)
		case !ignored(d.Name()):
			add(filepath.Join(w.Dir, path))
		case d.IsDir():
			return fs.SkipDir
		}
		return nil
	})
	return s, err
}

func (s snapshot) changedSince(old snapshot) (paths []string) {
	for path, is := range s {
		was := old[path]
		if was == nil || was.Size() != is.Size() || !was.ModTime().Equal(is.ModTime()) || !os.SameFile(was, is) {
			paths = append(paths, path)
		}
	}
	for path := range old {
		if s[path] == nil {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}
