package replica

import (
	"io"
	"sync"
)

// A writerStream is a reader whose content a function writes. [io.Copy] uses WriteTo, which runs the function directly,
// and only Read needs a pipe and a goroutine. On a node with busy CPUs, every handoff between goroutines waits for the
// scheduler, which makes a transfer slow however little CPU time it needs.
type writerStream struct {
	write func(dst io.Writer) error

	mu     sync.Mutex
	pipe   *io.PipeReader // nil until the first Read
	done   chan struct{}  // closed when the pipe's writer has returned
	closed bool
}

// WriteTo implements io.WriterTo. It may be called once, and must not be mixed with Read.
func (w *writerStream) WriteTo(dst io.Writer) (int64, error) {
	n := &countingWriter{Writer: dst}
	err := w.write(n)
	return n.bytes, err
}

// Read implements io.Reader.
func (w *writerStream) Read(p []byte) (int, error) {
	pipe := w.begin()
	if pipe == nil {
		return 0, io.ErrClosedPipe
	}
	return pipe.Read(p)
}

func (w *writerStream) begin() *io.PipeReader {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.pipe == nil && !w.closed {
		r, in := io.Pipe()
		w.pipe = r
		w.done = make(chan struct{})
		go func() {
			defer close(w.done)
			in.CloseWithError(w.write(in))
		}()
	}
	return w.pipe
}

// Close implements io.Closer. It waits for the pipe's writer to return.
func (w *writerStream) Close() error {
	w.mu.Lock()
	w.closed = true
	pipe := w.pipe
	w.mu.Unlock()
	if pipe != nil {
		_ = pipe.Close()
		<-w.done
	}
	return nil
}

// countingWriter counts the bytes written.
type countingWriter struct {
	io.Writer
	bytes int64
}

func (c *countingWriter) Write(p []byte) (int, error) {
	n, err := c.Writer.Write(p)
	c.bytes += int64(n)
	return n, err
}
