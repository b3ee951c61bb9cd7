//go:build !race

package replica

import (
	"testing"

	"ticketing/test/testutil/shortrun"
)

// TestChaosOfMoreSeeds goes on where [TestChaos] ends, without the race detector, which makes each
// seed take ten times as long.
func TestChaosOfMoreSeeds(t *testing.T) {
	shortrun.Skip(t, "repeats TestChaos with more seeds")
	chaosOfSeeds(t, firstSeed()+chaosSeeds(2), chaosSeeds(4))
}
