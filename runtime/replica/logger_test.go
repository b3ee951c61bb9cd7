package replica

import (
	"bytes"
	"io"
	"log/slog"
	"strings"
	"testing"
)

// Raft tries again and again to send a snapshot to a node that is away, which is reported once, elsewhere.
func TestAbsentNodeIsNoError(t *testing.T) {
	var out bytes.Buffer
	l := newLogger(slog.New(slog.NewTextHandler(&out, nil)), "posts/00", nil)
	l.Error("failed to install snapshot", "peer", "away", "error", &dialError{io.EOF})
	l.Error("failed to install snapshot", "peer", "there", "error", errTruncated)
	if said := out.String(); strings.Contains(said, "away") || !strings.Contains(said, "there") {
		t.Error(said)
	}
}
