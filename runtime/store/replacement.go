package store

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// writeBuffer is the size of a table's write buffer. Without it, Pebble writes each block separately.
	writeBuffer = 256 << 10
	// writeBehind is how many bytes of a table may be dirty before writeback starts. One large sync at the end would
	// delay concurrent commits, whose syncs queue behind all earlier writes.
	writeBehind = 512 << 10
	// maxTables limits the number of received tables, and so the memory that an invalid table number can allocate.
	maxTables = 1 << 20
	// linked is appended to the prefix to name the links to the tables, which Pebble removes when it ingests them.
	linked = "in-"
)

// bufferedFile buffers the writes to a file.
type bufferedFile struct {
	vfs.File
	buffer *bufio.Writer
}

func (f *bufferedFile) Write(p []byte) (int, error) { return f.buffer.Write(p) }

func (f *bufferedFile) Sync() error { return errors.Join(f.buffer.Flush(), f.File.Sync()) }

// A Replacement builds the SSTables that replace a key range of a state database. The database ingests them as they
// are, bypassing memtables and compactions. The input is either single pairs ([Replacement.Set]), or another node's
// tables, sent sequentially ([Replacement.Part]) or interleaved ([Replacement.Piece]). A Replacement is not safe for
// concurrent use.
type Replacement struct {
	n       *Node
	service string
	lo, hi  []byte
	prefix  string // prefix of the tables' file names

	tables []string              // paths, including unfinished tables; empty if not started
	pairs  tableWriter           // builds the tables from single pairs
	sent   []objstorage.Writable // received tables; nil if complete or not started
	parts  uint32                // chunks of the last table so far, for sequential input
}

// Replace starts a replacement of the key range [lo, hi). Its tables are written to the spool directory, with names
// that start with prefix and end in ".sst". The caller must remove any that a crash leaves behind.
func (n *Node) Replace(service string, lo, hi []byte, prefix string) *Replacement {
	r := &Replacement{n: n, service: service, lo: lo, hi: hi, prefix: prefix}
	r.pairs = n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		r.tables = append(r.tables, "")
		return r.create(len(r.tables) - 1)
	})
	return r
}

// create creates a table's file.
func (r *Replacement) create(number int) (objstorage.Writable, error) {
	path := r.n.TablePath(r.prefix, number)
	f, err := r.n.fs.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, err
	}
	r.tables[number] = path
	f = vfs.NewSyncingFile(f, vfs.SyncingFileOptions{BytesPerSync: writeBehind})
	return objstorageprovider.NewFileWritable(&bufferedFile{f, bufio.NewWriterSize(f, writeBuffer)}), nil
}

// Set adds a pair. Keys must be within the range, and strictly increasing.
func (r *Replacement) Set(key, value []byte) error { return r.pairs.set(key, value) }

// Part adds a chunk that [Node.SendTables] produced on another node. It fails with a [*BadTable] or a disk error.
func (r *Replacement) Part(key, value []byte) error {
	number := len(r.tables)
	switch string(key) {
	case string(partKey(uint32(number), r.parts+1)):
		r.parts++
	case string(partKey(uint32(number)+1, 1)):
		if number > 0 {
			if err := r.Piece(number-1, nil); err != nil {
				return err
			}
		}
		number++
		r.parts = 1
	default:
		return &BadTable{"parts are missing"}
	}
	return r.Piece(number-1, value)
}

// Piece appends bytes that [Node.SendTable] wrote on another node to a table. Tables are numbered from 0 in key order,
// and may be interleaved, but each table's bytes must arrive in order. An empty b ends the table. Piece may modify b.
// It fails with a [*BadTable] or a disk error.
func (r *Replacement) Piece(number int, b []byte) (err error) {
	if number < 0 || number >= maxTables {
		return &BadTable{fmt.Sprintf("a table number is not below %d", maxTables)}
	}

	for len(r.tables) <= number {
		r.tables, r.sent = append(r.tables, ""), append(r.sent, nil)
	}

	if r.tables[number] == "" {
		if r.sent[number], err = r.create(number); err != nil {
			return err
		}
	}

	f := r.sent[number]
	switch {
	case f == nil:
		return &BadTable{"a table has trailing data"}
	case len(b) == 0:
		r.sent[number] = nil
		return f.Finish()
	}
	return f.Write(b)
}

// Finish completes and syncs the tables, and returns their number. Their directory entries are durable only once the
// spool directory is synced. The caller then owns the tables; see [Node.TablePath] and [Node.Ingest]. Finish fails with
// a [*BadTable] or a disk error.
func (r *Replacement) Finish() (tables int, err error) {
	if r.sent == nil {
		err = r.pairs.finish()
		return len(r.tables), err
	}

	for i, f := range r.sent {
		if f != nil {
			r.sent[i] = nil
			err = errors.Join(err, f.Finish())
		}
	}

	if err != nil {
		return 0, err
	}

	at := r.lo
	for _, path := range r.tables {
		if path == "" {
			return 0, &BadTable{"a table is missing"}
		}
		if at, err = r.n.checkTable(r.service, path, at); err != nil {
			return 0, err
		}
	}

	if !bytes.Equal(at, r.hi) {
		return 0, &BadTable{"the tables replace a different range"}
	}
	return len(r.tables), nil
}

// Look calls each in key order for the finished tables' pairs in [lo, hi). key and value are valid only during the
// call.
func (r *Replacement) Look(lo, hi []byte, each func(key, value []byte) error) error {
	o := r.n.dbOptions(r.service, nil)
	o.EnsureDefaults()
	for _, path := range r.tables {
		f, err := r.n.fs.Open(path)
		if err != nil {
			return err
		}
		it, err := pebble.NewExternalIter(o, &pebble.IterOptions{LowerBound: lo, UpperBound: hi}, [][]sstable.ReadableFile{{f}})
		if err != nil {
			return &BadTable{err.Error()}
		}
		for ok := it.First(); ok && err == nil; ok = it.Next() {
			err = each(it.Key(), it.Value())
		}
		if err := errors.Join(err, it.Error(), it.Close()); err != nil {
			return err
		}
	}
	return nil
}

// Discard removes the tables.
func (r *Replacement) Discard() error {
	err := r.pairs.abort()
	for i, f := range r.sent {
		if f != nil {
			r.sent[i] = nil
			f.Abort()
		}
	}
	for _, path := range r.tables {
		if path != "" {
			err = errors.Join(err, r.n.fs.Remove(path))
		}
	}
	return err
}

// TablePath returns the path of a replacement's table. Tables are numbered from 0.
func (n *Node) TablePath(prefix string, number int) string {
	return n.fs.PathJoin(n.Spool(), fmt.Sprintf("%s%d.sst", prefix, number))
}

// Ingest atomically replaces a key range with the tables of a finished replacement. The files remain, and can be
// ingested again. The result is durable only after a flush: Pebble queues tables that overlap unflushed writes behind
// the memtable, and a crash loses them with it.
func (n *Node) Ingest(service, prefix string, tables int) error {
	links := make([]string, tables)
	for i := range links {
		links[i] = n.TablePath(prefix+linked, i)
		if err := n.removeIfThere(links[i]); err != nil { // left behind by a crash
			return err
		}
		if err := vfs.LinkOrCopy(n.fs, n.TablePath(prefix, i), links[i]); err != nil {
			return err
		}
	}

	if err := n.State(service).Ingest(context.Background(), links); err != nil {
		return err
	}

	for _, link := range links { // Pebble removes the links that it ingests, but skips empty tables
		if err := n.removeIfThere(link); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) removeIfThere(path string) error {
	if err := n.fs.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}
