package node_test

import (
	"bytes"
	"context"
	"log/slog"
	"testing"

	"ticketing/config"
	"ticketing/node"
)

// retryWatcher is a log that cancels a startup at its first retry.
type retryWatcher struct{ cancel context.CancelFunc }

func (w retryWatcher) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(`retrying" step="built-in rules"`)) {
		w.cancel()
	}
	return len(line), nil
}

func TestStartupOutlastsTemporaryFailures(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = t.TempDir()
	cfg.Shards = 1

	// A compiler that is stopped gives the same kind of error as one that times out.
	_, err := node.Open(ctx, cfg, node.Options{Compile: []string{"sh", "-c", "kill $$"},
		Log: slog.New(slog.NewTextHandler(retryWatcher{cancel}, nil)), Fatal: func(err error) { t.Error(err) }})
	if ctx.Err() == nil {
		t.Errorf("the node gave up: %v", err)
	}
}
