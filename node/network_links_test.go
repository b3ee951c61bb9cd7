package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// The owner of an existing server has not agreed to links between the networks of its members.
func TestNetworkLinksAreOffAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	fresh := openShards(t, vfs.NewMem(), 2)
	eventually(t, "a new server links networks", func() bool { return fresh.site.Site().SignUps.NetworkLinks })

	upgraded := openReleasedData(t, unpackReleasedData(t, "c03cc67-alone"))
	if s := upgraded.site.Site().SignUps; s.NetworkLinks || s.NoMailboxLinks {
		t.Errorf("an upgraded server has the settings %+v", s)
	}
}
