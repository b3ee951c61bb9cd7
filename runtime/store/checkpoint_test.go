package store

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/assert"
)

// failingLinks refuses hard links to the files whose path contains a word.
type failingLinks struct {
	vfs.FS
	errs map[string]syscall.Errno
}

func (f failingLinks) Link(from, to string) error {
	for word, errno := range f.errs {
		if strings.Contains(from, word) {
			return &os.LinkError{Op: "link", Old: from, New: to, Err: errno}
		}
	}
	return f.FS.Link(from, to)
}

func (f failingLinks) Unwrap() vfs.FS { return f.FS }

func TestCheckpointCopiesNothingFromOtherDisks(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	fsys := failingLinks{vfs.Default, map[string]syscall.Errno{"mounted": syscall.EXDEV, "unlinkable": syscall.EPERM}}
	n, err := Open(Options{Dir: dir, FS: fsys, Services: []string{"control"}})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()

	for _, folder := range []string{"mounted/ab", "unlinkable", "tls"} {
		if err := os.MkdirAll(filepath.Join(dir, folder), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, folder, "file"), []byte(folder), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(elsewhere, filepath.Join(dir, "images")); err != nil {
		t.Fatal(err)
	}

	if err := n.Checkpoint("1"); err != nil {
		t.Fatal(err)
	}

	checkpoint := filepath.Join(dir, CheckpointPrefix+"1")
	target, _ := os.Readlink(filepath.Join(checkpoint, "images"))
	assert.Equal(t, "the symbolic link", target, elsewhere)
	_, err = os.Stat(filepath.Join(checkpoint, "mounted"))
	assert.Equal(t, "the mount is left out", os.IsNotExist(err), true)
	for _, folder := range []string{"unlinkable", "tls"} {
		text, _ := os.ReadFile(filepath.Join(checkpoint, folder, "file"))
		assert.Equal(t, "the file", string(text), folder)
	}
}
