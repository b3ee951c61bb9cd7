//go:build !race

// See backup_cluster_test.go for the reason.

package node

import "testing"

func TestWaitIdleOnCluster(t *testing.T) {
	t.Parallel()
	checkPostsArePublished(t, three(t)...)
}
