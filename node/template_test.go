package node

import (
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// templates has the data directory of a node after its first start, by shard count.
var templates = struct {
	sync.Mutex
	byShards map[int]vfs.FS
}{byShards: map[int]vfs.FS{}}

// copyTemplate fills an empty in-memory file system from a template, which saves uploading the built-in rules. It
// leaves other file systems alone. A test of the first start itself calls Open.
func copyTemplate(t *testing.T, fs vfs.FS, shards int) {
	t.Helper()
	cfg := smallConfig(shards)
	if _, inMemory := fs.(*vfs.MemFS); !inMemory {
		return
	}
	if _, err := fs.Stat(cfg.Data); err == nil {
		return
	}
	templates.Lock()
	defer templates.Unlock()
	if templates.byShards[shards] == nil {
		template := vfs.NewMem()
		n, err := Open(t.Context(), cfg, quietOptions(t, template))
		if err != nil {
			t.Fatal(err)
		}
		closeNode(t, n)
		templates.byShards[shards] = template
	}
	if _, err := vfs.Clone(templates.byShards[shards], fs, cfg.Data, cfg.Data, vfs.CloneSync); err != nil {
		t.Fatal(err)
	}
}
