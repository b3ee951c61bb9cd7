//go:build !race

package replica

import "testing"

// TestChaosOfMoreSeeds goes on where [TestChaos] ends, without the race detector, which makes each
// seed take ten times as long.
func TestChaosOfMoreSeeds(t *testing.T) { chaosOfSeeds(t, firstSeed()+chaosSeeds(2), chaosSeeds(4)) }
