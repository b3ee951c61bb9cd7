//go:build !race

package simulation

import "testing"

// TestChaosShards is for a few seeds; make chaos has more.
func TestChaosShards(t *testing.T) { chaosShards(t, 10) }
