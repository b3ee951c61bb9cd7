package images

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/store"
)

// directoryName is the folder for images in the data directory.
const directoryName = "images"

// partialSuffix marks a file that is being written.
const partialSuffix = ".new"

// A Directory stores files in a node's data directory.
type Directory struct {
	FS   vfs.FS
	Data string // the data directory, which must exist
}

// Path returns the folder that contains all images.
func (d Directory) Path() string { return d.FS.PathJoin(d.Data, directoryName) }

func (d Directory) locate(f File) (folder, path string) {
	folder = d.FS.PathJoin(d.Path(), fmt.Sprintf("%02x", f.Upload[len(f.Upload)-1]))
	return folder, d.FS.PathJoin(folder, f.String())
}

// Put writes a file atomically and durably.
func (d Directory) Put(f File, data []byte) error {
	if err := d.Write(f, data); err != nil {
		return err
	}
	// Another upload may have created the parents without having synced them yet.
	folder, _ := d.locate(f)
	return errors.Join(store.SyncDir(d.FS, folder), store.SyncDir(d.FS, d.Path()), store.SyncDir(d.FS, d.Data))
}

// Write is Put for many files, which are durable only after Sync.
func (d Directory) Write(f File, data []byte) error {
	folder, path := d.locate(f)
	if err := d.FS.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	w, err := d.FS.Create(path+partialSuffix, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	if _, err = w.Write(data); err == nil {
		err = w.Sync()
	}
	if err = errors.Join(err, w.Close()); err != nil {
		return err
	}
	return d.FS.Rename(path+partialSuffix, path)
}

// Sync syncs all folders.
func (d Directory) Sync() error {
	err := d.eachFolder(func(folder string) error { return store.SyncDir(d.FS, folder) })
	return errors.Join(err, unlessMissing(store.SyncDir(d.FS, d.Path())), store.SyncDir(d.FS, d.Data))
}

// Get reads a file. A missing file is [fs.ErrNotExist].
func (d Directory) Get(f File) ([]byte, error) {
	_, path := d.locate(f)
	r, err := d.FS.Open(path)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	info, err := r.Stat()
	if err != nil {
		return nil, err
	}
	data := make([]byte, info.Size())
	_, err = io.ReadFull(r, data)
	return data, err
}

// Reader returns a reader for a file, or nil if it is missing. The reader opens the file for each read, so any number of
// slow downloads take no file descriptors.
func (d Directory) Reader(f File) io.ReaderAt {
	_, path := d.locate(f)
	if _, err := d.FS.Stat(path); err != nil {
		return nil
	}
	return reopeningReader{d.FS, path}
}

type reopeningReader struct {
	fs   vfs.FS
	path string
}

// ReadAt implements io.ReaderAt.
func (r reopeningReader) ReadAt(b []byte, offset int64) (int, error) {
	file, err := r.fs.Open(r.path)
	if err != nil {
		return 0, err
	}
	defer file.Close()
	return file.ReadAt(b, offset)
}

// Delete durably removes a file, and what an interrupted Put has left of it. A missing file is not an error.
func (d Directory) Delete(f File) error {
	folder, path := d.locate(f)
	return errors.Join(unlessMissing(d.FS.Remove(path)), unlessMissing(d.FS.Remove(path+partialSuffix)),
		unlessMissing(store.SyncDir(d.FS, folder)))
}

// Walk calls fn for every file, until fn returns an error. fn may delete the file.
func (d Directory) Walk(fn func(File) error) error {
	return d.eachFolder(func(folder string) error {
		names, err := d.FS.List(folder)
		for _, name := range names {
			if f, ok := ParseFile(name); ok && err == nil {
				err = fn(f)
			}
		}
		return err
	})
}

// HasFiles reports whether Walk would find a file.
func (d Directory) HasFiles() (bool, error) {
	err := d.Walk(func(File) error { return fs.SkipAll })
	if errors.Is(err, fs.SkipAll) {
		return true, nil
	}
	return false, err
}

func (d Directory) eachFolder(fn func(path string) error) error {
	names, err := d.FS.List(d.Path())
	if err != nil {
		return unlessMissing(err)
	}
	for _, name := range names {
		if len(name) == 2 && err == nil { // a volume of its own also has lost+found
			err = fn(d.FS.PathJoin(d.Path(), name))
		}
	}
	return err
}

func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
