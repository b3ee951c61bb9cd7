package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage"
	"github.com/cockroachdb/pebble/v2/sstable"
)

const (
	// tableBytes are the bytes of pairs at which one table ends and the next begins.
	tableBytes = 32 << 20
	// splitInto is into how many ranges of about as many bytes a state is split. They have splitBytes at least and, as long as little is above the
	// level that is looked at, not much more than tableBytes.
	splitInto, splitBytes = 16, 2 << 20
	// bottomLevel is where a table ends up for which there is nothing above: the tables are written for it.
	bottomLevel = 6
	// tableFormat is the newest whose writer works in its caller's goroutine. That of the newer ones hands each block to another and waits until it is
	// taken: on a node whose processors are busy, a copy spends a third of its time there.
	tableFormat = sstable.TableFormatPebblev4
)

// tableWriter writes pairs as sorted tables that together replace a range of keys. Each table deletes what was in its part of the range by a
// tombstone of its own: an excise would also take the old pairs away from views that are older, such as a backup's.
type tableWriter struct {
	lo, hi []byte
	most   int // bytes of pairs at which one table ends and the next begins
	opts   sstable.WriterOptions
	create func() (objstorage.Writable, error) // begins a table

	count int
	w     *sstable.Writer
	begin []byte // where the table's part of the range begins
	bytes int    // of its pairs
}

func (n *Node) newTableWriter(service string, lo, hi []byte, create func() (objstorage.Writable, error)) tableWriter {
	o := n.dbOptions(service, nil)
	o.EnsureDefaults()
	return tableWriter{lo: lo, hi: hi, most: tableBytes, opts: o.MakeWriterOptions(bottomLevel, tableFormat), create: create}
}

// set adds a pair. Keys are in the range, and each is above the one before.
func (t *tableWriter) set(key, value []byte) error {
	var err error
	switch {
	case t.w == nil:
		err = t.next(t.lo)
	case t.bytes >= t.most:
		err = errors.Join(t.end(key), t.next(key))
	}
	if err != nil {
		return err
	}
	t.bytes += len(key) + len(value)
	return t.w.Set(key, value)
}

// next begins a table whose part of the range begins with a key.
func (t *tableWriter) next(begin []byte) error {
	f, err := t.create()
	if err != nil {
		return err
	}
	t.count++
	t.w, t.begin, t.bytes = sstable.NewWriter(f, t.opts), append(t.begin[:0], begin...), 0
	return nil
}

func (t *tableWriter) end(end []byte) error {
	w := t.w
	t.w = nil
	return errors.Join(w.DeleteRange(t.begin, end), w.Close())
}

// finish ends the last table. There is one at least.
func (t *tableWriter) finish() error {
	if t.w == nil {
		if err := t.next(t.lo); err != nil {
			return err
		}
	}
	return t.end(t.hi)
}

// abort gives up the table that is being written.
func (t *tableWriter) abort() error {
	if t.w == nil {
		return nil
	}
	w := t.w
	t.w = nil
	return w.Close()
}

// fill writes tables of what a view has of the range, without one key.
func (t *tableWriter) fill(view pebble.Reader, without []byte) error {
	it, err := view.NewIter(&pebble.IterOptions{LowerBound: t.lo, UpperBound: t.hi})
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		if !bytes.Equal(it.Key(), without) {
			err = t.set(it.Key(), it.Value())
		}
	}
	if err := errors.Join(err, it.Error(), it.Close()); err != nil {
		_ = t.abort()
		return err
	}
	return t.finish()
}

// SendTables makes tables of what a view of a service's state database has from lo on and below hi, without one key, which may be nil. They
// replace that range in another node's database: see [Replacement.Part], which takes what part is given, in the same order. part does not keep it.
func (n *Node) SendTables(service string, view pebble.Reader, lo, hi, without []byte, part func(key, value []byte) error) error {
	table := uint32(0)
	t := n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		table++
		number, parts := table, uint32(0)
		return sending(func(b []byte) error {
			parts++
			return part(partKey(number, parts), b)
		}), nil
	})
	return t.fill(view, without)
}

// SendTable makes a single table of what a view of a service's state database has from lo on and below hi, which replaces that range in another
// node's: see [Replacement.Piece]. Several may be made at a time, of the ranges between the keys of [Node.Split]; a table is
// as large as what its range has.
func (n *Node) SendTable(service string, view pebble.Reader, lo, hi []byte, dst io.Writer) error {
	t := n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		return sending(func(b []byte) error {
			_, err := dst.Write(b)
			return err
		}), nil
	})
	t.most = math.MaxInt
	return t.fill(view, nil)
}

// Split returns keys between which a service's state has about as many bytes each: lo, hi, and what lies between. It goes by how the database has
// its tables on the disk; what is in memory only is not seen.
func (n *Node) Split(service string, lo, hi []byte) ([][]byte, error) {
	levels, err := n.State(service).SSTables(pebble.WithKeyRangeFilter(lo, hi))
	if err != nil {
		return nil, err
	}
	var tables []pebble.SSTableInfo // of the level with most bytes
	total := uint64(0)
	for _, level := range levels[1:] { // the tables of level 0 overlap
		bytes := uint64(0)
		for _, t := range level {
			bytes += t.Size
		}
		if bytes > total {
			tables, total = level, bytes
		}
	}
	keys, size, enough := [][]byte{lo}, uint64(0), min(max(total/splitInto, splitBytes), tableBytes)
	for _, t := range tables {
		if begin := t.Smallest.UserKey; size >= enough && bytes.Compare(begin, keys[len(keys)-1]) > 0 && bytes.Compare(begin, hi) < 0 {
			keys, size = append(keys, bytes.Clone(begin)), 0
		}
		size += t.Size
	}
	return append(keys, hi), nil
}

// sending implements objstorage.Writable: a table that is sent while it is written.
type sending func(b []byte) error

// Write implements objstorage.Writable.
func (s sending) Write(b []byte) error { return s(b) }

// Finish implements objstorage.Writable.
func (s sending) Finish() error { return nil }

// Abort implements objstorage.Writable.
func (s sending) Abort() {}

// partKey returns the key of a table's part in a stream of tables that come one after the other: their numbers, from 1 on, with 4 bytes each.
func partKey(table, part uint32) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(make([]byte, 0, 8), table), part)
}

// A BadTable says why tables that another node has sent are not taken.
type BadTable struct{ Reason string }

func (b *BadTable) Error() string { return "tables rejected: " + b.Reason }

// checkTable reports whether a table is one that the database reads, and replaces a range that begins with a key. It returns where that ends.
func (n *Node) checkTable(service, path string, want []byte) (end []byte, err error) {
	f, err := n.fs.Open(path)
	if err != nil {
		return nil, err
	}
	src, err := sstable.NewSimpleReadable(f)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	o := n.dbOptions(service, nil)
	o.EnsureDefaults()
	ctx := context.Background()
	r, err := sstable.NewReader(ctx, src, o.MakeReaderOptions())
	if err != nil {
		return nil, errors.Join(&BadTable{err.Error()}, src.Close())
	}
	defer r.Close()
	if format, err := r.TableFormat(); err != nil || format > n.State(service).TableFormat() {
		return nil, &BadTable{fmt.Sprintf("unsupported table format %v (%v)", format, err)}
	}
	begin, end, err := bounds(ctx, r)
	if err != nil {
		return nil, &BadTable{err.Error()}
	}
	if !bytes.Equal(begin, want) {
		return nil, &BadTable{"the tables replace a different range"}
	}
	return end, nil
}

// bounds returns the range that a table's tombstone covers. All its keys must be within.
func bounds(ctx context.Context, r *sstable.Reader) (begin, end []byte, err error) {
	dels, err := r.NewRawRangeDelIter(ctx, sstable.NoFragmentTransforms, sstable.NoReadEnv)
	if err != nil || dels == nil {
		return nil, nil, errors.Join(err, errors.New("a table replaces no range"))
	}
	defer dels.Close()
	span, err := dels.First()
	if err != nil || span == nil {
		return nil, nil, errors.Join(err, errors.New("a table replaces no range"))
	}
	begin, end = bytes.Clone(span.Start), bytes.Clone(span.End)
	if span, err = dels.Next(); err != nil || span != nil {
		return nil, nil, errors.Join(err, errors.New("a table replaces several ranges"))
	}
	it, err := r.NewIter(sstable.NoTransforms, nil, nil, sstable.AssertNoBlobHandles)
	if err != nil {
		return nil, nil, err
	}
	defer it.Close()
	if first := it.First(); first != nil && bytes.Compare(first.K.UserKey, begin) < 0 {
		return nil, nil, errors.New("a table has keys outside the range that it replaces")
	}
	if last := it.Last(); last != nil && bytes.Compare(last.K.UserKey, end) >= 0 {
		return nil, nil, errors.New("a table has keys outside the range that it replaces")
	}
	return begin, end, it.Error()
}
