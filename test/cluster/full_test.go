//go:build chaos

package cluster

// Sizes for "make faults" and "make chaos". They are documented in small_test.go.
const (
	shards    = 2
	failovers = 2
	fixedRate = 0
)
