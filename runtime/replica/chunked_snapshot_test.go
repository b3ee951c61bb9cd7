package replica

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/iotest"

	"github.com/hashicorp/raft"
)

// TestPieces: what is sent in pieces comes as it was, with its size, and what follows on the connection is left there.
// One that is cut short says so.
func TestPieces(t *testing.T) {
	body := bytes.Repeat([]byte("snapshot"), 30_000)
	var sent bytes.Buffer
	if _, err := io.Copy(&sent, chunked(iotest.HalfReader(bytes.NewReader(body)))); err != nil {
		t.Fatal(err)
	}
	read, err := io.ReadAll(struct{ io.Reader }{chunked(bytes.NewReader(body))})
	if err != nil || len(read) <= len(body) {
		t.Errorf("read, and not copied: %d bytes (%v)", len(read), err)
	}
	for name, reader := range map[string]func(io.Reader) io.Reader{"whole": func(r io.Reader) io.Reader { return r },
		"bytes": iotest.OneByteReader} {
		q := &raft.InstallSnapshotRequest{Size: unsized}
		src := io.MultiReader(bytes.NewReader(sent.Bytes()), bytes.NewReader([]byte("next")))
		got, err := io.ReadAll(&chunkReader{src: reader(src), q: q})
		if err != nil || !bytes.Equal(got, body) || q.Size != int64(len(body)) {
			t.Errorf("%s: %d of %d bytes came, the size is said to be %d (%v)", name, len(got), len(body), q.Size, err)
		}
		if rest, err := io.ReadAll(src); string(rest) != "next" || err != nil {
			t.Errorf("%s: %q is left (%v)", name, rest, err)
		}
	}
	for _, n := range []int{0, 2, chunkHeaderLen, 1000, sent.Len() - 1} {
		q := &raft.InstallSnapshotRequest{Size: unsized}
		if _, err := io.ReadAll(&chunkReader{src: bytes.NewReader(sent.Bytes()[:n]), q: q}); !errors.Is(err, errTruncated) ||
			q.Size != unsized {
			t.Errorf("%d bytes count as whole (%v)", n, err)
		}
	}
}

// TestWrittenClosed: who is read and closed writes no more when Close returns, and one that is closed is not read.
func TestWrittenClosed(t *testing.T) {
	ended := false
	w := &writerStream{write: func(dst io.Writer) error {
		defer func() { ended = true }()
		for {
			if _, err := dst.Write([]byte("for ever")); err != nil {
				return err
			}
		}
	}}
	if _, err := io.ReadFull(w, make([]byte, 100)); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil || !ended {
		t.Errorf("it has ended: %v (%v)", ended, err)
	}
	if _, err := w.Read(make([]byte, 1)); !errors.Is(err, io.ErrClosedPipe) {
		t.Error(err)
	}
	never := &writerStream{}
	if err := never.Close(); err != nil {
		t.Error(err)
	}
	if _, err := never.Read(make([]byte, 1)); !errors.Is(err, io.ErrClosedPipe) {
		t.Error(err)
	}
}
