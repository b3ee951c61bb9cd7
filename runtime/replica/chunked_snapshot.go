package replica

import (
	"encoding/binary"
	"errors"
	"io"

	"github.com/hashicorp/raft"
)

// unsized is the size announced for a snapshot that is generated while it is sent. Such a stream uses chunked encoding:
// each chunk has a 4-byte length prefix, and an empty chunk ends the stream. Raft's transport scales its timeout by the
// size, so this value effectively disables the timeout. stallTimeout still closes a stalled connection.
const unsized = 1 << 40

// chunkHeaderLen is the size of a chunk's length prefix.
const chunkHeaderLen = 4

var errTruncated = errors.New("the snapshot is truncated")

// chunked returns the chunked encoding of src.
func chunked(src io.Reader) *writerStream {
	return &writerStream{write: func(dst io.Writer) error {
		if _, err := io.Copy(chunkWriter{dst}, src); err != nil {
			return err
		}
		_, err := dst.Write(make([]byte, chunkHeaderLen))
		return err
	}}
}

// chunkWriter sends each write as one length-prefixed chunk.
type chunkWriter struct{ io.Writer }

// Write implements io.Writer.
func (p chunkWriter) Write(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	if _, err := p.Writer.Write(binary.BigEndian.AppendUint32(make([]byte, 0, chunkHeaderLen),
		uint32(len(b)))); err != nil {
		return 0, err
	}
	return p.Writer.Write(b)
}

// chunkReader reads a chunked snapshot and nothing beyond it. At the end it sets the request's size, which Raft
// compares with the number of bytes received.
type chunkReader struct {
	src   io.Reader
	q     *raft.InstallSnapshotRequest
	total int64
	left  uint32 // bytes remaining in the current chunk
	err   error
}

// Read implements io.Reader.
func (j *chunkReader) Read(b []byte) (int, error) {
	if j.err == nil && j.left == 0 {
		j.next()
	}
	if j.err != nil {
		return 0, j.err
	}

	n, err := j.src.Read(b[:min(len(b), int(j.left))])
	j.left -= uint32(n)
	j.total += int64(n)
	if err == io.EOF && j.left > 0 {
		err = errTruncated
	} else if err == io.EOF {
		err = nil // the next header decides whether the stream is complete
	}

	j.err = err
	return n, err
}

// next reads the next chunk header.
func (j *chunkReader) next() {
	var h [chunkHeaderLen]byte
	if _, err := io.ReadFull(j.src, h[:]); err != nil {
		j.err = errors.Join(errTruncated, err)
		return
	}
	if j.left = binary.BigEndian.Uint32(h[:]); j.left == 0 {
		j.q.Size = j.total
		j.err = io.EOF
	}
}
