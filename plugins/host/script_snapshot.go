package host

import (
	"bytes"

	"github.com/klauspost/compress/s2"

	"ticketing/plugins/javascript"
)

// restoreBytesPerFuel is the number of bytes that one unit of fuel pays for when a script's instance is restored.
const restoreBytesPerFuel = 4

// A snapshot is the state of a script's instance after its start, before it has seen an item. It is immutable.
//
// The engine keeps all of its state in its memory, apart from the stack pointer, which is at its initial value between
// calls. Restoring a snapshot therefore runs no guest code, and gives the same verdicts and fuel as a start.
type snapshot struct {
	segments   []segment    // the parts of the memory that differ from that of a new instance
	image      *scriptImage // takes the place of the segments; may be nil
	lacksImage bool         // only the disk has prevented an image
	memorySize uint32
	buffer     uint32
	bufferSize int
}

// A segment is a compressed part of a memory.
type segment struct {
	address    int
	compressed []byte
}

// engineData returns the part of a script's memory that precedes its payload: the engine's constants, variables and
// stack.
func (in *instance) engineData() []byte {
	data, _ := in.memory.Read(0, javascript.PayloadAddress)
	return data
}

// takeSnapshot returns the snapshot of an instance that has just started. original is its engineData before the start.
func (in *instance) takeSnapshot(original []byte) *snapshot {
	const blockSize = 4 << 10
	s := &snapshot{memorySize: in.memory.Size(), buffer: in.buffer, bufferSize: in.bufferSize}
	memory, _ := in.memory.Read(0, s.memorySize)
	add := func(from, to int) { // copies the result, which has spare capacity
		compressed := s2.Encode(nil, memory[from:to]) //lint:ignore SA1019 its successor would be another dependency
		s.segments = append(s.segments, segment{from, bytes.Clone(compressed)})
	}

	for from := 0; from < len(original); from += blockSize {
		if to := from + blockSize; !bytes.Equal(memory[from:to], original[from:to]) {
			add(from, to)
		}
	}
	add(len(original), len(memory)) // in one piece, so that the second copy of the heap takes no space
	return s
}

// restore returns a new instance of v, which must be the version of the snapshot.
func (s *snapshot) restore(h *Host, v *version) (*instance, error) {
	in := &instance{buffer: s.buffer, bufferSize: s.bufferSize, snapshot: s}
	if err := in.instantiate(v, s.memorySize); err != nil {
		return nil, err
	}

	if err := s.fill(in.backing); err != nil {
		in.close()
		return nil, err
	}

	in.markStarted(h)
	return in, nil
}

// fill gives the memory of a new instance the snapshot's contents.
func (s *snapshot) fill(m *linearMemory) error {
	if s.image != nil {
		return m.mapping.Overlay(s.image.Image)
	}

	for _, segment := range s.segments {
		if _, err := s2.Decode(m.b[segment.address:], segment.compressed); err != nil {
			return err
		}
	}
	return nil
}

// fuel returns what restoring the snapshot costs.
func (s *snapshot) fuel() uint64 { return uint64(s.memorySize / restoreBytesPerFuel) }

// bytes returns the memory that a snapshot takes, or 0 if it is nil.
func (s *snapshot) bytes() (n int64) {
	if s == nil {
		return 0
	}
	if s.image != nil {
		return int64(len(s.image.Bytes()) / imageStoredDivisor)
	}
	for _, segment := range s.segments {
		n += int64(len(segment.compressed))
	}
	return n
}
