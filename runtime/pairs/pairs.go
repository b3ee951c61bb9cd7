// Package pairs implements a checksummed stream of sorted key-value pairs. It carries a database, or a key range of
// one, to another node or into a backup.
//
// # Format
//
//	header: "tktsnap" 1 (version) content ID(2)
//	frames: length(4) crc32c of the payload(4) payload
//	payload 1: pairs, each as uvarint key length, uvarint value length, key, value
//	payload 2, the last: mark(8) number of pairs(8) crc32c of the checksums of all previous frames(4)
//
// Numbers are big endian. The writer chooses the ID and the mark. For a shard, they are the shard number and the index
// of the newest entry in the stream. Keys are non-empty and strictly increasing. A stream is rejected if the last frame
// is missing or is followed by more data.
package pairs

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
)

var magic = []byte("tktsnap\x01")

const (
	framePairs   byte = 1
	frameTrailer byte = 2

	frameHeader  = 8
	frameTarget  = 64 << 10  // size in bytes at which a frame of pairs is flushed
	frameLimit   = 256 << 20 // maximum frame size in bytes that a reader accepts
	trailerLen   = 1 + 8 + 8 + 4
	streamHeader = 8 + 2
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// A Writer writes a stream. The same pairs always yield the same bytes. Errors are sticky. A Writer is not safe for
// concurrent use.
type Writer struct {
	dst   io.Writer
	frame []byte // starts with space for the header
	pairs uint64
	chain uint32
	err   error
}

// NewWriter writes a stream's header, and returns its Writer.
func NewWriter(dst io.Writer, id uint16) *Writer {
	w := &Writer{dst: dst, frame: make([]byte, 0, frameTarget+frameTarget/8)} // the last pair exceeds the target
	w.write(binary.BigEndian.AppendUint16(bytes.Clone(magic), id))
	return w
}

func (w *Writer) write(b []byte) {
	if w.err == nil {
		_, w.err = w.dst.Write(b)
	}
}

// Pair adds a pair, and returns the stream's first error. Keys must be non-empty and strictly increasing.
func (w *Writer) Pair(key, value []byte) error {
	if len(w.frame) == 0 {
		w.begin(framePairs)
	}
	w.frame = binary.AppendUvarint(w.frame, uint64(len(key)))
	w.frame = binary.AppendUvarint(w.frame, uint64(len(value)))
	w.frame = append(append(w.frame, key...), value...)
	w.pairs++
	if len(w.frame) >= frameTarget {
		w.flush()
	}
	return w.err
}

// Finish flushes the pairs, and writes the last frame with the mark.
func (w *Writer) Finish(mark uint64) error {
	w.flush()
	w.begin(frameTrailer)
	w.frame = binary.BigEndian.AppendUint64(w.frame, mark)
	w.frame = binary.BigEndian.AppendUint64(w.frame, w.pairs)
	w.frame = binary.BigEndian.AppendUint32(w.frame, w.chain)
	w.flush()
	return w.err
}

func (w *Writer) begin(kind byte) {
	w.frame = append(w.frame[:0], make([]byte, frameHeader)...)
	w.frame = append(w.frame, kind)
}

func (w *Writer) flush() {
	if len(w.frame) == 0 {
		return
	}
	payload := w.frame[frameHeader:]
	sum := crc32.Checksum(payload, castagnoli)
	binary.BigEndian.PutUint32(w.frame, uint32(len(payload)))
	binary.BigEndian.PutUint32(w.frame[4:], sum)
	w.chain = crc32.Update(w.chain, castagnoli, w.frame[4:8])
	w.write(w.frame)
	w.frame = w.frame[:0]
}

// Read reads a stream with the given ID, calls each for every pair in order, and returns the mark. The arguments are
// valid only during the call. Each frame is verified before its pairs are passed on, but the stream is known to be
// complete only if the error is nil. src must have no trailing data. An error from each stops Read, and is returned
// unwrapped.
func Read(src io.Reader, id uint16, each func(key, value []byte) error) (mark uint64, err error) {
	r := &reader{src: bufio.NewReaderSize(src, frameTarget)}
	if err := r.header(id); err != nil {
		return 0, err
	}

	for {
		payload, err := r.payload()
		if err != nil {
			return 0, fmt.Errorf("the stream is truncated or corrupt: %w", err)
		}
		switch {
		case payload[0] == framePairs:
			if err := r.eachPair(payload[1:], each); err != nil {
				return 0, err
			}
		case payload[0] == frameTrailer && len(payload) == trailerLen:
			return r.trailer(payload[1:])
		default:
			return 0, errors.New("the stream has a part of an unknown type")
		}
	}
}

// reader reads and checks frames.
type reader struct {
	src   *bufio.Reader
	frame []byte
	last  []byte // the previous key
	pairs uint64
	chain uint32
}

func (r *reader) header(id uint16) error {
	var h [streamHeader]byte
	if _, err := io.ReadFull(r.src, h[:]); err != nil {
		return fmt.Errorf("the stream has no header: %w", err)
	}
	if !bytes.Equal(h[:len(magic)], magic) {
		return errors.New("the stream has an unknown format")
	}
	if got := binary.BigEndian.Uint16(h[len(magic):]); got != id {
		return fmt.Errorf("the stream has ID %#04x, expected %#04x", got, id)
	}
	return nil
}

func (r *reader) payload() ([]byte, error) {
	var h [frameHeader]byte
	if _, err := io.ReadFull(r.src, h[:]); err != nil {
		return nil, noEOF(err)
	}

	n := binary.BigEndian.Uint32(h[:])
	sum := binary.BigEndian.Uint32(h[4:])
	if n == 0 || n > frameLimit {
		return nil, fmt.Errorf("invalid part size: %d bytes", n)
	}

	for r.frame = r.frame[:0]; len(r.frame) < int(n); { // grow gradually, so that a corrupt length allocates little
		at := len(r.frame)
		step := min(int(n)-at, max(at, 16*frameTarget))
		r.frame = slices.Grow(r.frame, step)[:at+step]
		if _, err := io.ReadFull(r.src, r.frame[at:]); err != nil {
			return nil, noEOF(err)
		}
	}

	if crc32.Checksum(r.frame, castagnoli) != sum {
		return nil, errors.New("checksum mismatch")
	}
	if r.frame[0] == framePairs {
		r.chain = crc32.Update(r.chain, castagnoli, h[4:8])
	}
	return r.frame, nil
}

func (r *reader) trailer(t []byte) (mark uint64, err error) {
	pairs := binary.BigEndian.Uint64(t[8:])
	chain := binary.BigEndian.Uint32(t[16:])
	if pairs != r.pairs || chain != r.chain {
		return 0, errors.New("parts of the stream are missing")
	}
	if _, err := r.src.ReadByte(); err == nil {
		return 0, errors.New("the stream has trailing data")
	} else if err != io.EOF {
		return 0, fmt.Errorf("reading the end of the stream: %w", err)
	}
	return binary.BigEndian.Uint64(t), nil
}

func noEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

var (
	errMalformed = errors.New("the stream has a malformed part")
	errOrder     = errors.New("the stream's keys are not in order")
)

// eachPair calls fn with the pairs of a frame.
func (r *reader) eachPair(pairs []byte, fn func(key, value []byte) error) error {
	for len(pairs) > 0 {
		kl, n := binary.Uvarint(pairs)
		if n <= 0 {
			return errMalformed
		}
		vl, m := binary.Uvarint(pairs[n:])
		if m <= 0 || kl == 0 {
			return errMalformed
		}
		pairs = pairs[n+m:]
		if kl > uint64(len(pairs)) || vl > uint64(len(pairs))-kl {
			return errMalformed
		}
		key := pairs[:kl:kl]
		if bytes.Compare(key, r.last) <= 0 {
			return errOrder
		}
		if err := fn(key, pairs[kl:kl+vl]); err != nil {
			return err
		}
		r.last = append(r.last[:0], key...)
		r.pairs++
		pairs = pairs[kl+vl:]
	}
	return nil
}
