package node

import "testing"

func TestWaitIdleOnCluster(t *testing.T) {
	t.Parallel()
	checkPostsArePublished(t, three(t)...)
}
