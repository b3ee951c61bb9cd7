package node

import (
	"runtime"
	"testing"

	"ticketing/config"
)

func TestDefaultShardsFitCoresAndMemory(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, tc := range []struct{ cores, memory, want int }{{4, 0, 4}, {16, 0, 8}, {16, 128, 4}, {16, 256, 8}} {
		runtime.GOMAXPROCS(tc.cores)
		if got := defaultShards(config.Config{Memory: tc.memory}); got != tc.want {
			t.Errorf("%+v: got %d shards", tc, got)
		}
	}
}
