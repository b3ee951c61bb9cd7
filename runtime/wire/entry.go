package wire

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/golang/snappy"

	"ticketing/domain"
)

// Ops of a log entry.
const (
	OpSet         = 1
	OpDelete      = 2
	OpDeleteRange = 3
	opCompressed  = 4 // wraps all operations of its entry; readers never return it
)

// Operations are compressed if their size in bytes is within these bounds.
const (
	minCompressed = 256
	maxCompressed = 4 << 20
)

// ErrEntry is wrapped by every error for an entry that is malformed or has an unsupported format.
var ErrEntry = errors.New("wire: a log entry cannot be read")

// ErrTooOld is wrapped by every error for a cluster format that this binary does not support.
var ErrTooOld = errors.New("a newer release is required")

// An EntryHeader holds the fields that a replica checks before it executes an entry.
type EntryHeader struct {
	Base   uint64 // index of the last command entry that the leader had applied
	Time   int64  // Unix milliseconds; never less than the previous entry's
	Head   uint64 // sequence number of the last event before this entry
	Events uint64 // number of events in this entry
	// Format is the cluster format at evaluation, from 1 to 255. Zero means the floor. A replica that does not
	// support the format must not execute the entry, because it could not read the data that the entry writes.
	Format int
}

// AppendEntryHeader appends the header that starts an entry.
func AppendEntryHeader(b []byte, h EntryHeader) []byte {
	b = append(b, byte(cmp.Or(h.Format, domain.FloorFormat)))
	b = binary.AppendUvarint(b, h.Base)
	b = binary.AppendVarint(b, h.Time)
	b = binary.AppendUvarint(b, h.Head)
	return binary.AppendUvarint(b, h.Events)
}

// AppendSet appends a set operation.
func AppendSet(b []byte, kind byte, key, value []byte) []byte {
	b = appendBytes(append(b, OpSet, kind), key)
	return appendBytes(b, value)
}

// AppendDelete appends a delete operation.
func AppendDelete(b []byte, kind byte, key []byte) []byte {
	return appendBytes(append(b, OpDelete, kind), key)
}

// AppendDeleteRange appends the deletion of from ≤ key < to.
func AppendDeleteRange(b []byte, kind byte, from, to []byte) []byte {
	return appendBytes(appendBytes(append(b, OpDeleteRange, kind), from), to)
}

func appendBytes(b, v []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(v))), v...)
}

// AppendOps appends all operations of an entry to its header, compressed if that saves space. Entries compress well,
// because events repeat their records, and IDs appear in both keys and values.
func AppendOps(b []byte, ops []byte) []byte {
	if len(ops) >= minCompressed && len(ops) <= maxCompressed {
		b = slices.Grow(b, 1+snappy.MaxEncodedLen(len(ops)))
		if block := snappy.Encode(b[len(b)+1:cap(b)], ops); len(block) < len(ops)-len(ops)/8 {
			return append(append(b, opCompressed), block...)
		}
	}
	return append(b, ops...)
}

// Op is one operation of an entry. Its slices are valid until the reader is reset.
type Op struct {
	Op, Kind   byte
	Key, Value []byte // Value is the end of the range for OpDeleteRange
}

// EntryReader reads an entry's operations one after another.
type EntryReader struct {
	Header EntryHeader
	rest   []byte
	buffer []byte // for decompressed operations
}

// ReadEntry reads an entry's header. An unsupported format is an error, and such an entry must not be skipped.
func ReadEntry(b []byte) (*EntryReader, error) {
	r := new(EntryReader)
	if err := r.Reset(b); err != nil {
		return nil, err
	}
	return r, nil
}

// Reset is like [ReadEntry], but reuses the reader's memory.
func (r *EntryReader) Reset(b []byte) error {
	if len(b) == 0 {
		return fmt.Errorf("%w: it is empty", ErrEntry)
	}
	if known := Formats(); !known.Includes(int(b[0])) {
		return fmt.Errorf("%w: it uses cluster format %d; this binary supports formats %d to %d: %w",
			ErrEntry, b[0], known.Oldest, known.Newest, ErrTooOld)
	}

	r.rest = b[1:]
	r.Header.Format = int(b[0])
	var ok [4]bool
	r.Header.Base, ok[0] = r.uvarint()
	t, n := binary.Varint(r.rest)
	if ok[1] = n > 0; ok[1] {
		r.Header.Time, r.rest = t, r.rest[n:]
	}
	r.Header.Head, ok[2] = r.uvarint()
	r.Header.Events, ok[3] = r.uvarint()
	if ok != [4]bool{true, true, true, true} {
		return fmt.Errorf("%w: header", ErrEntry)
	}
	if len(r.rest) > 0 && r.rest[0] == opCompressed {
		return r.decompress(r.rest[1:])
	}
	return nil
}

func (r *EntryReader) decompress(block []byte) (err error) {
	if n, err := snappy.DecodedLen(block); err != nil || n > maxCompressed {
		return fmt.Errorf("%w: length of the compressed operations", ErrEntry)
	}
	if r.rest, err = snappy.Decode(r.buffer, block); err != nil {
		return fmt.Errorf("%w: %w", ErrEntry, err)
	}
	if cap(r.rest) <= 4*largestBuffer {
		r.buffer = r.rest[:cap(r.rest)] // Decode looks at the length
	}
	return nil
}

// Next returns the next operation; ok is false at the end.
func (r *EntryReader) Next() (op Op, ok bool, err error) {
	if len(r.rest) == 0 {
		return Op{}, false, nil
	}
	if len(r.rest) < 2 || r.rest[0] < OpSet || r.rest[0] > OpDeleteRange {
		return Op{}, false, fmt.Errorf("%w: unknown operation", ErrEntry)
	}

	op.Op = r.rest[0]
	op.Kind = r.rest[1]
	r.rest = r.rest[2:]
	if op.Key, ok = r.bytes(); !ok {
		return Op{}, false, fmt.Errorf("%w: key", ErrEntry)
	}
	if op.Op != OpDelete {
		if op.Value, ok = r.bytes(); !ok {
			return Op{}, false, fmt.Errorf("%w: value", ErrEntry)
		}
	}
	return op, true, nil
}

func (r *EntryReader) uvarint() (uint64, bool) {
	v, n := binary.Uvarint(r.rest)
	if n <= 0 {
		return 0, false
	}
	r.rest = r.rest[n:]
	return v, true
}

func (r *EntryReader) bytes() ([]byte, bool) {
	n, ok := r.uvarint()
	if !ok || n > uint64(len(r.rest)) {
		return nil, false
	}
	v := r.rest[:n:n]
	r.rest = r.rest[n:]
	return v, true
}
