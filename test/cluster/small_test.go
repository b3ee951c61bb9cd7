//go:build !chaos

package cluster

// Sizes in make test, where many clusters share the processors.
const (
	shards    = 1  // of tests that are not about several: each has its heartbeats
	failovers = 1  // unless CHAOS_ROUNDS says otherwise
	fixedRate = 40 // writes a second in place of half of what the cluster takes
)
