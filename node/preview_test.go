package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// A node of release 916abab cannot answer a preview's queries.
func TestPreviewWaitsForFormat6(t *testing.T) {
	t.Parallel()
	n := program{newest: domain.Format6 - 1}.open(t, vfs.NewMem())
	defer closeNode(t, n)
	_, err := n.Services().Previews.PreviewRules(t.Context(), domain.PreviewRequest{Config: []byte("{}")})
	if domain.KindOf(err) != domain.Conflict {
		t.Errorf("got %v, want a conflict", err)
	}
}

// A node of release 8bd709b0 has no deployment records.
func TestDeploymentsWaitForFormat9(t *testing.T) {
	t.Parallel()
	n := program{newest: domain.Format8}.open(t, vfs.NewMem())
	defer closeNode(t, n)
	if _, err := n.Services().Deployments.Deployment(t.Context(), ""); domain.KindOf(err) != domain.Conflict {
		t.Errorf("got %v, want a conflict", err)
	}
}
