//go:build netns

package cluster

import "testing"

// TestChaosIsLinearizable with every node in a network namespace, where packets are lost and nobody's connection is
// closed for that. make chaos runs it, as root.
func TestChaosInNamespaces(t *testing.T) {
	chaos(t, Options{Spaces: true})
}
