package store

import (
	"bufio"
	"errors"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// tableBufferBytes is how much of an SSTable is written with one system call.
const tableBufferBytes = 256 << 10

var tableBuffers = sync.Pool{New: func() any { return bufio.NewWriterSize(nil, tableBufferBytes) }}

// bufferedTables buffers the writes to SSTables. Pebble writes every block separately, and the file system's cost per
// write is a large part of the cost of flushes and compactions. A table is written sequentially, and is not read before
// it has been synced and closed.
type bufferedTables struct{ vfs.FS }

// Create implements vfs.FS.
func (b bufferedTables) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := b.FS.Create(name, c)
	if err != nil || !strings.HasSuffix(name, ".sst") {
		return file, err
	}
	w := tableBuffers.Get().(*bufio.Writer)
	w.Reset(file)
	return &bufferedTable{file, w}, nil
}

// Unwrap implements vfs.FS.
func (b bufferedTables) Unwrap() vfs.FS { return b.FS }

type bufferedTable struct {
	vfs.File
	w *bufio.Writer // nil after Close
}

func (t *bufferedTable) Write(p []byte) (int, error) { return t.w.Write(p) }
func (t *bufferedTable) Sync() error                 { return errors.Join(t.w.Flush(), t.File.Sync()) }
func (t *bufferedTable) SyncData() error             { return errors.Join(t.w.Flush(), t.File.SyncData()) }

func (t *bufferedTable) SyncTo(length int64) (bool, error) {
	if err := t.w.Flush(); err != nil {
		return false, err
	}
	return t.File.SyncTo(length)
}

func (t *bufferedTable) Close() (err error) {
	if t.w != nil {
		err = t.w.Flush()
		t.w.Reset(nil)
		tableBuffers.Put(t.w)
		t.w = nil
	}
	return errors.Join(err, t.File.Close())
}
