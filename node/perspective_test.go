package node

import (
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// The clients of an existing server may have thresholds for the rule's own scale.
func TestPerspectiveDropInIsOffAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	refusesPartialAnswers := func(n *Node) {
		t.Helper()
		eventually(t, "the settings are loaded", func() bool { return n.site.Site().SignUps.NetworkLinks })
		browserFor(t, listenOn(t, n)).Do("POST", "/v1alpha1/comments:analyze",
			`{"comment":{"text":"Hello."},"requestedAttributes":{"TOXICITY":{},"FLIRTATION":{}}}`).
			Want(400, "FLIRTATION")
	}

	fs := vfs.NewMem()
	current := program{newest: domain.Format9}
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	n := current.open(t, fs)
	refusesPartialAnswers(n)

	path := filepath.Join(t.TempDir(), "backup")
	newBackupFixture(t, n).backup(path, "")
	raised(t, n, domain.Format9)
	closeNode(t, n)
	refusesPartialAnswers(current.open(t, fs))

	fs = vfs.NewMem()
	if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{}, current.options(t, fs)); err != nil {
		t.Fatal(err)
	}
	refusesPartialAnswers(current.open(t, fs))
}
