package health

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestWarningFailsTheClusterCheck(t *testing.T) {
	r := checkCluster(&domain.ClusterStatus{Warnings: []string{"A setting has no effect."}})
	assert.Equal(t, "the state", r.State, domain.HealthFailing)
	assert.Equal(t, "the details", r.sentences, []string{"A setting has no effect."})
}
