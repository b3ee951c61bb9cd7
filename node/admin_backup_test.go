package node

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/poll"
)

func TestLocalUpgradeIsAudited(t *testing.T) {
	t.Parallel()
	cfg := smallConfig(1)
	cfg.Data = t.TempDir()
	open := func(newest int) *Node {
		opts := quietOptions(t, vfs.Default)
		opts.formats = domain.Formats{Oldest: 1, Newest: newest}
		n, err := Open(t.Context(), cfg, opts)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	if err := open(domain.FloorFormat).Close(t.Context()); err != nil {
		t.Fatal(err)
	}

	newest := wire.Formats().Newest
	n := open(newest)
	defer n.Close(t.Context())
	if format, err := FinalizeUpgradeHere(t.Context(), cfg.Data); format != newest || n.Format() != newest || err != nil {
		t.Fatalf("got the format %d, and the node has %d: %v", format, n.Format(), err)
	}
	poll.Until(t, "the upgrade is recorded", func() bool { return slices.Contains(auditActions(t, n), "cluster.upgrade:") })
}
