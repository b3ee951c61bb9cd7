package node

import (
	"path/filepath"
	"testing"

	"ticketing/test/testutil/shortrun"
)

// The clients of an existing server may have thresholds for the rule's own scale.
func TestPerspectiveDropInIsOffAfterAnUpgrade(t *testing.T) {
	shortrun.Skip(t, "opens and upgrades released data")
	t.Parallel()
	dir := unpackReleasedData(t, "c03cc67-killed")
	for _, n := range []*Node{openReleasedData(t, filepath.Join(dir, "alone")), restoreReleasedBackup(t, dir)} {
		browserFor(t, listenOn(t, n)).Do("POST", "/v1alpha1/comments:analyze",
			`{"comment":{"text":"Hello."},"requestedAttributes":{"TOXICITY":{},"FLIRTATION":{}}}`).
			Want(400, "FLIRTATION")
	}
}
