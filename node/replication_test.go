package node

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/assert"
)

func raiseReplication(t *testing.T, n *Node, to int) error {
	return n.RaiseReplication(t.Context(), domain.RaiseReplication{By: rollout.System, Replication: to})
}

func currentStatus(t *testing.T, n *Node) domain.ClusterStatus {
	t.Helper()
	s, err := n.ClusterStatus(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// openWithReplication opens a standalone node with the setting cluster.replication.
func openWithReplication(t *testing.T, setting int, opts Options) *Node {
	t.Helper()
	cfg := smallConfig(1)
	cfg.ClusterReplication = setting
	n, err := Open(t.Context(), cfg, opts)
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

func TestOnlyTheCommandRaisesReplication(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, openWithReplication(t, 3, program{newest: domain.FloorFormat}.options(t, fs)))

	n := openWithReplication(t, 5, quietOptions(t, fs))
	raised(t, n, n.formats().Newest)
	s := currentStatus(t, n)
	assert.Equal(t, "after a new setting and an upgrade", s.Replication, 3)
	assert.Contains(t, "the warnings", strings.Join(s.Warnings, " "), "ticketing cluster replication 5")

	meta := n.localAudit("cluster.replication", nil)
	audited := domain.RaiseReplication{Meta: meta, By: rollout.System, Replication: 5}
	assert.Equal(t, "the command", n.RaiseReplication(t.Context(), audited), nil)
	assert.Equal(t, "the warnings afterward", currentStatus(t, n).Warnings, nil)
	eventually(t, "the audit log has the number", func() bool {
		log, _ := n.auditLog().ReadAudit(t.Context(), 0, 100)
		return slices.ContainsFunc(log.Entries, func(e domain.AuditEntry) bool {
			return e.Action == "cluster.replication" && e.Details["replication"] == "5"
		})
	})
	closeNode(t, n)

	s = currentStatus(t, openWithReplication(t, 3, quietOptions(t, fs)))
	assert.Equal(t, "after a restart with the default", s.Replication, 5)
	assert.Equal(t, "the warnings with the default", s.Warnings, nil)
}

// A restore creates a new cluster, whose replication factor comes from its own setting.
func TestRestoreTakesReplicationFromTheSetting(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 1)
	assert.Equal(t, "raising", raiseReplication(t, n, 5), nil)
	path := filepath.Join(t.TempDir(), "backup")
	newVisitor(t, n, nil).backup(path, "")

	for _, setting := range []int{3, 5} {
		opts := quietOptions(t, vfs.NewMem())
		if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{}, opts); err != nil {
			t.Fatal(err)
		}
		s := currentStatus(t, openWithReplication(t, setting, opts))
		assert.Equal(t, "the replication factor", s.Replication, setting)
		assert.Equal(t, "the warnings", s.Warnings, nil)
	}
}
