package images

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/node/bucket"
)

const (
	// outageUploads is how many different uploads must fail in a row before the store counts as unavailable.
	outageUploads = 3
	// probeWait is how long calls wait for a probe, from the start of the call or of the probe, whichever was first.
	probeWait = 2 * time.Second
	// failureLogEvery limits the log lines about single uploads.
	failureLogEvery = time.Minute
)

// A breaker is a circuit breaker for one operation of the file store. It opens when several uploads fail in a row. It
// then admits one call at a time as a probe, and the other calls wait briefly for its result, so that requests do not
// pile up while the bucket hangs. The first response from the store closes it again. Each operation has its own breaker,
// because a full or read-only store still serves files.
type breaker struct {
	operation string
	log       *slog.Logger
	failures  atomic.Uint64

	mu         sync.Mutex
	failed     []domain.ID   // the uploads that have failed since the last response
	outage     error         // the failure that opened the breaker; nil while it is closed
	probe      chan struct{} // closed when the running probe ends; nil if none runs
	probeStart time.Time
	logged     time.Time
}

// do runs fn, which accesses an upload's files, and turns a failure of the store into Unavailable. A missing file and a
// domain error are not failures of the store.
func (b *breaker) do(ctx context.Context, upload domain.ID, fn func() error) error {
	probing, err := b.admit(ctx)
	if err != nil {
		return err
	}
	if probing {
		defer b.endProbe()
	}
	err = fn()
	switch _, ours := errors.AsType[*domain.Error](err); {
	case ours:
		return err
	case err == nil || errors.Is(err, fs.ErrNotExist):
		b.responded()
		return err
	case errors.Is(ctx.Err(), context.Canceled):
		return storeError(err)
	case bucket.Refused(err):
		b.responded()
	}
	b.fail(upload, err)
	return storeError(err)
}

// admit waits until the breaker is closed or the call can be the probe.
func (b *breaker) admit(ctx context.Context) (probing bool, err error) {
	for start := time.Now(); ; {
		b.mu.Lock()
		outage := b.outage
		probe := b.probe
		if outage != nil && probe == nil {
			b.probe = make(chan struct{})
			b.probeStart = time.Now()
			probing = true
		}
		waited := max(time.Since(start), time.Since(b.probeStart))
		b.mu.Unlock()
		if outage == nil || probing {
			return probing, nil
		}
		select {
		case <-probe:
			continue
		case <-time.After(probeWait - waited):
		case <-ctx.Done():
		}
		return false, storeError(outage)
	}
}

func (b *breaker) endProbe() {
	b.mu.Lock()
	defer b.mu.Unlock()
	close(b.probe)
	b.probe = nil
}

func (b *breaker) responded() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.outage != nil {
		b.log.Info("image storage is available again", "operation", b.operation)
	}
	b.outage = nil
	b.failed = nil
}

func (b *breaker) fail(upload domain.ID, err error) {
	b.failures.Add(1)
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.outage != nil {
		return
	}
	if !slices.Contains(b.failed, upload) {
		b.failed = append(b.failed, upload)
	}
	if len(b.failed) >= outageUploads {
		b.outage = err
		b.log.Error("image storage is unavailable", "operation", b.operation, "error", err)
	} else if time.Since(b.logged) >= failureLogEvery {
		b.logged = time.Now()
		b.log.Error("image storage request failed", "operation", b.operation, "upload", upload.String(), "error", err)
	}
}

// storeError keeps the cause, which names hosts and paths, out of the message.
func storeError(cause error) error {
	return &domain.Error{
		Kind:       domain.Unavailable,
		RetryAfter: 10 * time.Second,
		Err:        cause,
		Msg:        "Image storage is unavailable right now. Try again later, or continue without the image.",
	}
}
