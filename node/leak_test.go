package node

import (
	"math/rand/v2"
	"runtime"
	"runtime/pprof"
	"strings"
	"testing"
	"weak"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// closeAtEnd closes a node when the test ends. A node that the test has closed earlier can be collected at once,
// because the reference is weak. A running node is kept alive by its goroutines.
func closeAtEnd(t *testing.T, n *Node) {
	ref := weak.Make(n)
	t.Cleanup(func() {
		if n := ref.Value(); n != nil {
			closeNode(t, n)
		}
	})
}

func TestClosedNodeIsCollected(t *testing.T) {
	var ref weak.Pointer[Node]
	t.Run("use and close", func(t *testing.T) {
		w := newBackupFixture(t, openShards(t, vfs.NewMem(), 1))
		serve(t, w.Node)
		w.post(rand.New(rand.NewPCG(51, 51)))
		waitIdle(t, w.Node)
		ref = weak.Make(w.Node)
	})

	eventually(t, "the closed node is collected", func() bool {
		runtime.GC()
		return ref.Value() == nil
	})
}

// runningNodes counts the nodes of this process that are still open, by a goroutine that each of them runs.
func runningNodes() int {
	var stacks strings.Builder
	_ = pprof.Lookup("goroutine").WriteTo(&stacks, 2) // writing to a Builder cannot fail
	return strings.Count(stacks.String(), "(*Node).watchDisk(")
}
