package node

import (
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
)

// program simulates a release, by its newest cluster format and any additional services.
type program struct {
	newest  int
	further furtherServices
}

func (p program) options(t *testing.T, fs vfs.FS) Options {
	opts := quietOptions(t, fs)
	opts.Log = slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))
	opts.formats, opts.further = domain.Formats{Oldest: domain.FirstFormat, Newest: p.newest}, p.further
	return opts
}

// open starts a standalone node.
func (p program) open(t *testing.T, fs vfs.FS) *Node {
	t.Helper()
	n, err := Open(t.Context(), smallConfig(2), p.options(t, fs))
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

// raised raises a standalone node's format, and checks that the status and the services report the new format.
func raised(t *testing.T, n *Node, want int) {
	t.Helper()
	format, err := n.RaiseFormat(t.Context(), domain.RaiseFormat{By: rollout.System})
	s, statusErr := n.ClusterStatus(t.Context())
	if format != want || s.Format != want || s.Common != want || n.members.Format() != want || err != nil || statusErr != nil {
		t.Errorf("format %d, status %d of %d, entries of %d, want %d; %v, %v", format, s.Format, s.Common, n.members.Format(), want, err, statusErr)
	}
}

// A standalone node keeps the format of an older release, and can be rolled back, until an operator raises the format.
// The new format takes effect without a restart.
func TestLoneNodeReachesTheNewestFormat(t *testing.T) {
	old, now := program{newest: domain.FloorFormat}, program{newest: domain.Format12}
	fs := vfs.NewMem()
	closeNode(t, old.open(t, fs))

	n := now.open(t, fs)
	if s, err := n.ClusterStatus(t.Context()); s.Format != old.newest || s.Common != now.newest || err != nil {
		t.Errorf("format %d, all programs know %d, %v", s.Format, s.Common, err)
	}
	closeNode(t, n)

	n = old.open(t, fs)
	raised(t, n, old.newest) // not to the format of the newer release that ran before
	closeNode(t, n)

	n = now.open(t, fs)
	raised(t, n, now.newest)
	closeNode(t, n)
	n = now.open(t, fs)
	raised(t, n, now.newest)
	closeNode(t, n)
}
