//go:build race

package simulation

import "testing"

// TestChaosShards is for a few seeds: under the race detector one costs ten times as much.
func TestChaosShards(t *testing.T) { chaosShards(t, 4) }
