package replica

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// newLogger forwards Raft's warnings and errors to slog, except those for which drop returns true. drop may be nil.
func newLogger(to *slog.Logger, group string, drop func(args []any) bool) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Level: hclog.Warn, Output: io.Discard})
	l.RegisterSink(&logSink{to.With("group", group), drop})
	return l
}

// dropsConnection reports whether a message is about a closed connection. That is normal when a node stops, and Raft
// reports unreachable peers separately.
func dropsConnection(args []any) bool {
	for _, a := range args {
		err, ok := a.(error)
		var op net.Error
		if ok && (errors.Is(err, net.ErrClosed) || errors.Is(err, io.ErrUnexpectedEOF) ||
			errors.Is(err, raft.ErrTransportShutdown) || errors.As(err, &op)) {
			return true
		}
	}
	return false
}

// routine lists the prefixes of Raft warnings that occur in normal operation: restarts, empty new replicas and
// elections. They are logged at debug level. The cluster's leader reports an unresponsive node once.
var routine = []string{"failed to heartbeat to", "failed to appendEntries to", "failed to contact",
	"failed to make request", "failed to get previous log", "appendEntries rejected", "rejecting pre-vote request",
	"rejecting vote request", "rejecting appendEntries", "no known peers", "not part of stable configuration",
	"peer has newer term", "failed to pipeline appendEntries", "heartbeat timeout reached", "Election timeout reached",
	"pre-vote campaign", "aborting pipeline",
	"unable to get address for server", "skipping application of old log", "failed to start pipeline"}

func isRoutine(msg string) bool {
	for _, r := range routine {
		if strings.HasPrefix(msg, r) {
			return true
		}
	}
	return false
}

// lacksEntry reports whether a message is about a missing log entry, which is normal for a replica that started from a
// snapshot.
func lacksEntry(msg string, args []any) bool {
	return strings.HasPrefix(msg, "failed to get log") && slices.ContainsFunc(args, func(a any) bool {
		err, ok := a.(error)
		return ok && errors.Is(err, raft.ErrLogNotFound)
	})
}

// isUnreached reports whether a message argument is a dial error.
func isUnreached(arg any) bool {
	err, ok := arg.(error)
	return ok && errors.As(err, new(*dialError))
}

type logSink struct {
	to   *slog.Logger
	drop func(args []any) bool
}

// Accept implements hclog.SinkAdapter.
func (s *logSink) Accept(_ string, level hclog.Level, msg string, args ...any) {
	to := slog.LevelWarn
	switch {
	case level < hclog.Warn:
		return
	case level > hclog.Warn:
		to = slog.LevelError
	}

	if isRoutine(msg) || lacksEntry(msg, args) || slices.ContainsFunc(args, isUnreached) {
		to = slog.LevelDebug
	}
	if !s.to.Enabled(context.Background(), to) || (s.drop != nil && s.drop(args)) {
		return
	}

	for i, a := range args {
		if f, ok := a.(hclog.Format); ok && len(f) > 0 {
			args[i] = fmt.Sprintf(fmt.Sprint(f[0]), f[1:]...)
		}
	}

	s.to.Log(context.Background(), to, "raft: "+msg, args...)
}
