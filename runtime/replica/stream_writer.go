package replica

import (
	"io"
	"sync"
)

// written is a stream that a function writes: right away to where it is copied to ([io.Copy] uses WriteTo), or through
// a pipe to who reads it. On a node whose processors are busy each exchange between two goroutines waits for its turn,
// and a copy that needs many is slow whatever it costs.
type written struct {
	write func(dst io.Writer) error

	mu     sync.Mutex
	pipe   *io.PipeReader // nil: nobody has read
	done   chan struct{}  // closed when what writes to the pipe has ended
	closed bool
}

// WriteTo implements io.WriterTo, once, and not for who reads.
func (w *written) WriteTo(dst io.Writer) (int64, error) {
	n := &counted{Writer: dst}
	err := w.write(n)
	return n.bytes, err
}

// Read implements io.Reader.
func (w *written) Read(p []byte) (int, error) {
	pipe := w.begin()
	if pipe == nil {
		return 0, io.ErrClosedPipe
	}
	return pipe.Read(p)
}

func (w *written) begin() *io.PipeReader {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.pipe == nil && !w.closed {
		r, in := io.Pipe()
		w.pipe, w.done = r, make(chan struct{})
		go func() {
			defer close(w.done)
			in.CloseWithError(w.write(in))
		}()
	}
	return w.pipe
}

// Close implements io.Closer. Nothing is written to a pipe any more when it returns.
func (w *written) Close() error {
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

// counted counts what is written.
type counted struct {
	io.Writer
	bytes int64
}

func (c *counted) Write(p []byte) (int, error) {
	n, err := c.Writer.Write(p)
	c.bytes += int64(n)
	return n, err
}
