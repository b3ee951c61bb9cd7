package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// A refusal is the reason why a connection was refused. Refusals of the same kind share a rate limit in the log.
type refusal struct {
	kind      string
	err       error
	transient bool // resolves without intervention, as when a node starts or a replica moves
}

func (r *refusal) Error() string { return r.err.Error() }
func (r *refusal) Unwrap() error { return r.err }

func refusef(kind, format string, args ...any) error {
	return &refusal{kind: kind, err: fmt.Errorf(format, args...)}
}

// explain converts an error on an inbound connection to a refusal. It returns nil if the peer simply disconnected.
func explain(err error) *refusal {
	var r *refusal
	var record tls.RecordHeaderError
	var timeout net.Error
	switch {
	case errors.As(err, &r):
		return r
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, net.ErrClosed),
		errors.Is(err, syscall.ECONNRESET), errors.Is(err, syscall.EPIPE):
		return nil
	case errors.As(err, &record):
		return &refusal{kind: "plaintext", err: errors.New("the peer is not using TLS")}
	case errors.Is(err, os.ErrDeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return &refusal{kind: "slow", err: errors.New("the peer did not complete the handshake in time")}
	}
	return &refusal{kind: "handshake", err: fmt.Errorf("the handshake failed: %w", err)}
}

// Rate limits for logging refusals.
const (
	refusalEvery = time.Minute
	refusalHosts = 1024 // tracked pairs of reason and host
)

// refusals logs each reason at most once per host and minute.
type refusals struct {
	log *slog.Logger
	now func() time.Time

	mu   sync.Mutex
	last map[refusalKey]time.Time
}

type refusalKey struct{ kind, host string }

func (r *refusals) report(kind string, from net.Addr, err error) {
	host := "?"
	if from != nil {
		host = from.String()
		if h, _, err := net.SplitHostPort(host); err == nil {
			host = h
		}
	}
	if !r.first(refusalKey{kind, host}) {
		return
	}

	level := slog.LevelWarn
	if why := (*refusal)(nil); errors.As(err, &why) && why.transient {
		level = slog.LevelDebug
	}
	r.log.Log(context.Background(), level, "peer connection refused", "host", host, "reason", err.Error())
}

// first reports whether a key has not been logged within the last minute. Once refusalHosts keys are tracked, all
// further keys share one entry.
func (r *refusals) first(k refusalKey) bool {
	now := r.now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, known := r.last[k]; !known && len(r.last) >= refusalHosts {
		for old, at := range r.last {
			if now.Sub(at) >= refusalEvery {
				delete(r.last, old)
			}
		}
		if len(r.last) >= refusalHosts {
			k = refusalKey{}
		}
	}
	if at, known := r.last[k]; known && now.Sub(at) < refusalEvery {
		return false
	}

	r.last[k] = now
	return true
}
