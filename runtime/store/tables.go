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
	// tableBytes is the target size of a table, in bytes of keys and values.
	tableBytes = 32 << 20
	// Split aims for splitInto ranges of similar size. Each has at least splitBytes and, if the higher levels hold
	// little data, not much more than tableBytes.
	splitInto, splitBytes = 16, 2 << 20
	// bottomLevel is the level whose options the tables are written with. Pebble ingests a table there if it overlaps
	// nothing.
	bottomLevel = 6
	// tableFormat is the newest format whose writer runs on the caller's goroutine. Newer writers hand each block to
	// another goroutine and wait for it, which takes a third of a transfer's time on a node with busy CPUs.
	tableFormat = sstable.TableFormatPebblev4
)

// tableWriter writes pairs to SSTables that together replace a key range. Each table has a range tombstone for its part
// of the range. An excise is not used, because it would also remove the old data from open snapshots, such as a
// backup's.
type tableWriter struct {
	lo, hi []byte
	limit  int // bytes of pairs per table
	opts   sstable.WriterOptions
	create func() (objstorage.Writable, error) // starts a table

	count int
	w     *sstable.Writer
	begin []byte // start of the current table's range
	bytes int    // size of the current table's pairs
}

func (n *Node) newTableWriter(service string, lo, hi []byte, create func() (objstorage.Writable, error)) tableWriter {
	o := n.dbOptions(service, nil)
	o.EnsureDefaults()
	return tableWriter{
		lo:     lo,
		hi:     hi,
		limit:  tableBytes,
		opts:   o.MakeWriterOptions(bottomLevel, tableFormat),
		create: create,
	}
}

// set adds a pair. Keys must be within the range, and strictly increasing.
func (t *tableWriter) set(key, value []byte) error {
	var err error
	switch {
	case t.w == nil:
		err = t.next(t.lo)
	case t.bytes >= t.limit:
		err = errors.Join(t.end(key), t.next(key))
	}
	if err != nil {
		return err
	}
	t.bytes += len(key) + len(value)
	return t.w.Set(key, value)
}

// next starts a table whose range starts at begin.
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

// finish completes the last table. It writes one even if there are no pairs.
func (t *tableWriter) finish() error {
	if t.w == nil {
		if err := t.next(t.lo); err != nil {
			return err
		}
	}
	return t.end(t.hi)
}

// abort abandons the current table.
func (t *tableWriter) abort() error {
	if t.w == nil {
		return nil
	}
	w := t.w
	t.w = nil
	return w.Close()
}

// fill writes the view's pairs in the range, except for the key without.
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

// SendTables encodes the range [lo, hi) of a view of a service's state as SSTables, omitting the key without, which may
// be nil. It passes them in chunks to part, which must not retain its arguments. Passing the chunks in order to
// [Replacement.Part] replaces that range on another node.
func (n *Node) SendTables(service string, view pebble.Reader, lo, hi, without []byte, part func(key, value []byte) error) error {
	table := uint32(0)
	t := n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		table++
		number := table
		parts := uint32(0)
		return sending(func(b []byte) error {
			parts++
			return part(partKey(number, parts), b)
		}), nil
	})
	return t.fill(view, without)
}

// SendTable writes the range [lo, hi) of a view of a service's state to dst as a single SSTable of unlimited size, for
// [Replacement.Piece] on another node. It may be called concurrently for the ranges that [Node.Split] returns.
func (n *Node) SendTable(service string, view pebble.Reader, lo, hi []byte, dst io.Writer) error {
	t := n.newTableWriter(service, lo, hi, func() (objstorage.Writable, error) {
		return sending(func(b []byte) error {
			_, err := dst.Write(b)
			return err
		}), nil
	})
	t.limit = math.MaxInt
	return t.fill(view, nil)
}

// Split returns boundary keys, from lo to hi, that divide a service's state into ranges of similar size. It estimates
// from the SSTables on disk, and ignores memtables.
func (n *Node) Split(service string, lo, hi []byte) ([][]byte, error) {
	levels, err := n.State(service).SSTables(pebble.WithKeyRangeFilter(lo, hi))
	if err != nil {
		return nil, err
	}

	var tables []pebble.SSTableInfo // the tables of the largest level
	total := uint64(0)
	for _, level := range levels[1:] { // the tables of level 0 overlap
		bytes := uint64(0)
		for _, t := range level {
			bytes += t.Size
		}
		if bytes > total {
			tables = level
			total = bytes
		}
	}

	keys := [][]byte{lo}
	size := uint64(0)
	enough := min(max(total/splitInto, splitBytes), tableBytes)
	for _, t := range tables {
		if begin := t.Smallest.UserKey; size >= enough && bytes.Compare(begin, keys[len(keys)-1]) > 0 && bytes.Compare(begin, hi) < 0 {
			keys = append(keys, bytes.Clone(begin))
			size = 0
		}
		size += t.Size
	}
	return append(keys, hi), nil
}

// sending is an objstorage.Writable that streams a table as it is written.
type sending func(b []byte) error

// Write implements objstorage.Writable. It drops empty writes, which Pebble makes for a table without keys, because the
// receiver takes an empty chunk for the end of the table.
func (s sending) Write(b []byte) error {
	if len(b) == 0 {
		return nil
	}
	return s(b)
}

// Finish implements objstorage.Writable.
func (s sending) Finish() error { return nil }

// Abort implements objstorage.Writable.
func (s sending) Abort() {}

// partKey returns a chunk's key in a stream of sequential tables: the table and chunk numbers, 4 bytes each, both
// starting at 1.
func partKey(table, part uint32) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(make([]byte, 0, 8), table), part)
}

// A BadTable is the error for invalid tables from another node.
type BadTable struct{ Reason string }

func (b *BadTable) Error() string { return "tables rejected: " + b.Reason }

// checkTable verifies that the database can read a table, and that its range starts at want. It returns the range's
// end.
func (n *Node) checkTable(service, path string, want []byte) (end []byte, err error) {
	r, err := n.openTable(service, path)
	if err != nil {
		return nil, err
	}
	defer r.Close()

	if format, err := r.TableFormat(); err != nil || format > n.State(service).TableFormat() {
		return nil, &BadTable{fmt.Sprintf("unsupported table format %v (%v)", format, err)}
	}

	begin, end, err := bounds(context.Background(), r)
	if err != nil {
		return nil, &BadTable{err.Error()}
	}
	if !bytes.Equal(begin, want) {
		return nil, &BadTable{"the tables replace a different range"}
	}
	return end, nil
}

// bounds returns the range of a table's tombstone, and verifies that all of the table's keys are within it.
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

// openTable opens a table by itself, without the block cache. It fails with a [*BadTable] or a disk error.
func (n *Node) openTable(database, path string) (*sstable.Reader, error) {
	f, err := n.fs.Open(path)
	if err != nil {
		return nil, err
	}

	src, err := sstable.NewSimpleReadable(f)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}

	o := n.dbOptions(database, nil)
	o.EnsureDefaults()
	r, err := sstable.NewReader(context.Background(), src, o.MakeReaderOptions())
	if err != nil {
		return nil, errors.Join(&BadTable{err.Error()}, src.Close())
	}
	return r, nil
}
