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
	// writeBuffer is how many bytes of a table are written at a time. Pebble writes each block by itself.
	writeBuffer = 256 << 10
	// writeBehind is how many bytes of a table may wait in memory until the disk gets them. All at once, at the table's end, they would keep
	// the commits of others waiting, whose syncs the disk answers after everything that it was given before.
	writeBehind = 512 << 10
	// mostTables bounds how many tables may come, and so the memory that a wrong number takes.
	mostTables = 1 << 20
	// linked is added to the prefix of tables' further names, which the database takes away when it has taken them in.
	linked = "in-"
)

// bufferedFile writes in large pieces.
type bufferedFile struct {
	vfs.File
	buffer *bufio.Writer
}

func (f *bufferedFile) Write(p []byte) (int, error) { return f.buffer.Write(p) }

func (f *bufferedFile) Sync() error { return errors.Join(f.buffer.Flush(), f.File.Sync()) }

// Replacement is what a range of a state database's keys is replaced by. It is sorted tables beside the database, which then takes them in as they
// are: neither memtables nor compactions see their pairs. The pairs come one by one ([Replacement.Set]), or in the tables of another node, one table
// after the other ([Replacement.Part]) or several at a time ([Replacement.Piece]). It is for one goroutine at a time.
type Replacement struct {
	n       *Node
	service string
	lo, hi  []byte
	prefix  string // of the tables' names

	tables []string              // paths, also of what is being written; empty: the table has not begun to come
	pairs  tableWriter           // makes the tables, if pairs come
	sent   []objstorage.Writable // the tables that come; nil: it is whole, or has not begun
	parts  uint32                // of the last table, if they come one after the other
}

// Replace begins to replace the range from lo on and below hi. The tables are in the spool, under names that begin with the prefix and end
// with ".sst"; the caller removes what a crash leaves of them.
func (n *Node) Replace(service string, lo, hi []byte, prefix string) *Replacement {
	r := &Replacement{n: n, service: service, lo: lo, hi: hi, prefix: prefix}
	r.pairs = n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		r.tables = append(r.tables, "")
		return r.create(len(r.tables) - 1)
	})
	return r
}

// create begins a table's file.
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

// Set adds a pair. Keys are in the range, and each is above the one before.
func (r *Replacement) Set(key, value []byte) error { return r.pairs.set(key, value) }

// Part adds what [Node.SendTables] has given away on another node. An error is a [*BadTable], or the disk's.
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
		number, r.parts = number+1, 1
	default:
		return &BadTable{"parts are missing"}
	}
	return r.Piece(number-1, value)
}

// Piece adds what [Node.SendTable] has written on another node, in the same order. Several tables may come at a time; their numbers are from 0 on,
// in the order of their ranges. No bytes end a table; others may be changed. An error is a [*BadTable], or the disk's.
func (r *Replacement) Piece(number int, b []byte) (err error) {
	if number < 0 || number >= mostTables {
		return &BadTable{fmt.Sprintf("a table number is not below %d", mostTables)}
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

// Finish ends the last table, makes the contents of all durable, and returns how many there are; their names are durable once the spool's
// folder is synced. The tables are the caller's from then on, see [Node.TablePath] and [Node.Ingest]. An error is a [*BadTable], or the disk's.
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

// Look calls each with the pairs of the finished tables from lo on and below hi, in order. Both are valid during the call.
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

// TablePath returns the path of a table of a replacement with a prefix; the first has the number 0.
func (n *Node) TablePath(prefix string, number int) string {
	return n.fs.PathJoin(n.Spool(), fmt.Sprintf("%s%d.sst", prefix, number))
}

// Ingest puts the pairs of a finished replacement, which has a prefix and so many tables, in the place of their range, all at once. The tables
// stay, and may be taken in again. What was taken in is durable after a flush of the database: above an unflushed write it is kept in memory's
// order, and lost with it.
func (n *Node) Ingest(service, prefix string, tables int) error {
	links := make([]string, tables)
	for i := range links {
		links[i] = n.TablePath(prefix+linked, i)
		if err := n.removeIfThere(links[i]); err != nil { // of a time before a crash
			return err
		}
		if err := vfs.LinkOrCopy(n.fs, n.TablePath(prefix, i), links[i]); err != nil {
			return err
		}
	}
	if err := n.State(service).Ingest(context.Background(), links); err != nil {
		return err
	}
	for _, link := range links { // the database removes those that it has taken, and takes no empty ones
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
