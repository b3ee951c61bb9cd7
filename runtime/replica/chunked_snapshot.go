package replica

import (
	"encoding/binary"
	"errors"
	"io"

	"github.com/hashicorp/raft"
)

// unsized is the size that is announced of a snapshot that is made while it is sent. Its stream is sent in pieces, each
// behind its length of 4 bytes; an empty one is the end. Raft's transport grants a request time by its size, and this
// is more than any; a connection that stands still is given up much sooner, see stallTimeout.
const unsized = 1 << 40

// pieceHeader is the length of a piece's length.
const pieceHeader = 4

var errPieces = errors.New("the snapshot is truncated")

// inPieces returns a stream as it is sent.
func inPieces(src io.Reader) *written {
	return &written{write: func(dst io.Writer) error {
		if _, err := io.Copy(chunkWriter{dst}, src); err != nil {
			return err
		}
		_, err := dst.Write(make([]byte, pieceHeader))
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
	if _, err := p.Writer.Write(binary.BigEndian.AppendUint32(make([]byte, 0, pieceHeader), uint32(len(b)))); err != nil {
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
	left  uint32 // of the present piece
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
		err = errPieces
	} else if err == io.EOF {
		err = nil // the next piece says so
	}
	j.err = err
	return n, err
}

// next begins a piece.
func (j *chunkReader) next() {
	var h [pieceHeader]byte
	if _, err := io.ReadFull(j.src, h[:]); err != nil {
		j.err = errors.Join(errPieces, err)
		return
	}
	if j.left = binary.BigEndian.Uint32(h[:]); j.left == 0 {
		j.q.Size, j.err = j.total, io.EOF
	}
}
