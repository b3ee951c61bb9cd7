package node

import (
	"log/slog"
	"maps"
	"testing"
)

// Control has one shard, and every shard of tickets reads it.
func TestConsumers(t *testing.T) {
	n := &Node{cfg: smallConfig(4), log: slog.New(slog.DiscardHandler)}
	for producer, want := range map[string]map[string]int{
		"control": {"audit": 1, "hooks": 1, "tickets": 4}, "tickets": {"audit": 1, "moderation": 4}, "query": {}} {
		if got := n.consumers(producer); !maps.Equal(got, want) {
			t.Errorf("%s: %v, want %v", producer, got, want)
		}
	}
}
