package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// The owner of an existing server has not agreed to links between the networks of its members.
func TestNetworkLinksAreOffAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	fresh := program{newest: domain.Format8}.open(t, vfs.NewMem())
	defer closeNode(t, fresh)
	eventually(t, "a new server links networks", func() bool { return fresh.site.Site().SignUps.NetworkLinks })

	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format7}.open(t, fs))
	upgraded := program{newest: domain.Format8}.open(t, fs)
	raised(t, upgraded, domain.Format8)
	closeNode(t, upgraded)
	upgraded = program{newest: domain.Format8}.open(t, fs)
	defer closeNode(t, upgraded)
	if s := upgraded.site.Site().SignUps; s.NetworkLinks || s.NoMailboxLinks {
		t.Errorf("an upgraded server has the settings %+v", s)
	}
}
