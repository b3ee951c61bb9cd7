package node

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"runtime"
	"sync"
	"testing"
	"unique"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// A crashImage is what a power loss leaves on a disk. A test takes dozens of nearly equal images, so their blocks are
// interned. As file systems, they would take about a gigabyte.
type crashImage struct {
	dirs  []string
	files map[string][]unique.Handle[string]
	err   error // from reading the disk; reported by mount
}

func newCrashImage(disk *storetest.Disk) *crashImage {
	c := &crashImage{files: map[string][]unique.Handle[string]{}}
	c.err = c.add(disk.CrashClone(vfs.CrashCloneCfg{}), "/", make([]byte, 32<<10))
	return c
}

// add records a file or a directory tree, using block as its buffer.
func (c *crashImage) add(fs vfs.FS, path string, block []byte) error {
	info, err := fs.Stat(path)
	if err != nil {
		return err
	}
	if !info.IsDir() {
		return c.addFile(fs, path, block)
	}

	c.dirs = append(c.dirs, path)
	names, err := fs.List(path)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := c.add(fs, fs.PathJoin(path, name), block); err != nil {
			return err
		}
	}
	return nil
}

func (c *crashImage) addFile(fs vfs.FS, path string, block []byte) error {
	f, err := fs.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	for {
		n, err := f.Read(block)
		c.files[path] = append(c.files[path], unique.Make(string(block[:n])))
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// mount returns a new file system with the image's contents.
func (c *crashImage) mount(t *testing.T) vfs.FS {
	t.Helper()
	if c.err != nil {
		t.Fatal(c.err)
	}

	fs := vfs.NewMem()
	for _, dir := range c.dirs {
		if err := fs.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for path, blocks := range c.files {
		var data bytes.Buffer
		for _, block := range blocks {
			data.WriteString(block.Value())
		}
		f, err := fs.Create(path, vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		_, err = data.WriteTo(f)
		if err := errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
	}
	return struct{ vfs.FS }{fs} // wrapped, so that copyTemplate does not fill an empty image
}

// watchedFS takes a copy of the disk, as a power loss would leave it, before every few writes that matter.
type watchedFS struct {
	vfs.FS
	mem   *storetest.Disk
	every int

	mu    sync.Mutex
	count int
	left  []*crashImage
}

func (w *watchedFS) look() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.count++; w.count%w.every == 0 {
		w.left = append(w.left, newCrashImage(w.mem))
	}
}

func (w *watchedFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	w.look()
	return w.FS.Create(name, c)
}

func (w *watchedFS) Rename(a, b string) error {
	w.look()
	return w.FS.Rename(a, b)
}

func (w *watchedFS) Remove(name string) error {
	w.look()
	return w.FS.Remove(name)
}

func (w *watchedFS) OpenDir(name string) (vfs.File, error) {
	w.look()
	return w.FS.OpenDir(name)
}

// take returns the copies that were taken since the last call.
func (w *watchedFS) take() []*crashImage {
	w.mu.Lock()
	defer w.mu.Unlock()
	left := w.left
	w.left = nil
	return left
}

// syncedFS also takes copies when something was synced: whatever commits.
type syncedFS struct{ *watchedFS }

func (s syncedFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := s.watchedFS.Create(name, c)
	return syncedFile{f, s.watchedFS}, err
}

type syncedFile struct {
	vfs.File
	w *watchedFS
}

func (f syncedFile) Sync() error {
	defer f.w.look()
	return f.File.Sync()
}

func (f syncedFile) SyncData() error {
	defer f.w.look()
	return f.File.SyncData()
}

// This test measures the heap, so it must not run in parallel with others.
func TestCrashImagesShareUnchangedData(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	liveHeap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}

	synced := make([]byte, 1<<20+1)
	must(second(rand.NewChaCha8([32]byte{}).Read(synced)))
	disk := storetest.NewDisk()
	f, err := disk.Create("/table", vfs.WriteCategoryUnspecified)
	must(err)
	must(second(f.Write(bytes.Clone(synced))))
	must(f.Sync())
	must(store.SyncDir(disk, "/"))
	must(second(f.Write([]byte("not synced"))))
	must(f.Close())

	const images = 64
	watched := &watchedFS{FS: disk, mem: disk, every: 1}
	start := liveHeap()
	for range images {
		watched.look()
	}
	if grown := liveHeap() - start; grown > 8*len(synced) {
		t.Errorf("%d images of %d bytes take %d bytes", images, len(synced), grown)
	}

	f, err = watched.left[images-1].mount(t).Open("/table")
	must(err)
	defer f.Close()
	if got, err := io.ReadAll(f); err != nil || !bytes.Equal(got, synced) {
		t.Errorf("the image differs from the synced data: %d bytes, %v", len(got), err)
	}
}
