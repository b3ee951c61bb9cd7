package membership

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestBehindMeansSlowAndNotFar(t *testing.T) {
	p := newProgress()
	report := func(node string, second int, commit, applied uint64) bool {
		r := domain.NodeReport{
			Node:   node,
			Groups: []domain.GroupReport{{Service: "posts", Commit: commit, Applied: applied}},
		}
		return p.observe(r, time.Unix(int64(second), 0))["posts/0"]
	}

	for second := range 60 {
		commit := uint64(5000 * (second + 2))
		report("leader", second, commit, commit)
		assert.Equal(t, "a busy replica is behind", report("busy", second, commit, commit-9000), false)
		assert.Equal(t, "a stuck replica is behind", report("stuck", second, 9999, 9999), second > 10)
	}
	assert.Equal(t, "a replica that has caught up is behind", report("stuck", 60, 305_000, 305_000), false)
}
