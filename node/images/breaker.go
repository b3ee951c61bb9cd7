package images

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
)

// A breaker is a circuit breaker for one operation of the file store. After a failure it admits one call at a time and
// fails the others at once, so that requests do not pile up while the bucket hangs. The first success closes it again.
// Each operation has its own, because a full or read-only store still serves files.
type breaker struct {
	operation string
	log       *slog.Logger
	failures  atomic.Uint64

	mu      sync.Mutex
	failure error // the last one; nil while the operation works
	probing bool
}

// do runs fn unless the breaker is open, and turns a failure of the store into Unavailable. A missing file and a domain
// error are not failures of the store.
func (b *breaker) do(ctx context.Context, fn func() error) error {
	b.mu.Lock()
	failure, busy := b.failure, b.probing
	b.probing = busy || failure != nil
	b.mu.Unlock()
	if failure != nil && busy {
		return storeError(failure)
	}

	err := fn()

	b.mu.Lock()
	defer b.mu.Unlock()
	if failure != nil {
		b.probing = false
	}
	switch _, ours := errors.AsType[*domain.Error](err); {
	case ours:
		return err
	case err == nil || errors.Is(err, fs.ErrNotExist):
		if b.failure != nil {
			b.log.Info("image storage is available again", "operation", b.operation)
		}
		b.failure = nil
		return err
	case !errors.Is(ctx.Err(), context.Canceled):
		if b.failure == nil {
			b.log.Error("image storage is unavailable", "operation", b.operation, "error", err)
		}
		b.failure = err
		b.failures.Add(1)
	}
	return storeError(err)
}

// storeError keeps the cause, which names hosts and paths, out of the message.
func storeError(cause error) error {
	return &domain.Error{Kind: domain.Unavailable, RetryAfter: 10 * time.Second, Err: cause,
		Msg: "Image storage is unavailable right now. Try again later, or continue without the image."}
}
