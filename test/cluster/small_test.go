//go:build !chaos

package cluster

// Sizes for "make test", where many clusters share the CPUs.
const (
	shards    = 1  // for tests that do not need several; each shard adds heartbeats
	failovers = 1  // overridden by CHAOS_ROUNDS
	fixedRate = 40 // writes per second; 0 means half of the cluster's maximum throughput
)
