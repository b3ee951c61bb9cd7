//go:build chaos

package cluster

// Sizes in make faults and make chaos; small_test.go says what they mean.
const (
	shards    = 2
	failovers = 2
	fixedRate = 0
)
