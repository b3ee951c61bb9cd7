package health

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestClockCheckNamesOnlyWrongClocks(t *testing.T) {
	const stored = "The clock shows 08:00, but data was written at 17:00."
	node := func(name string, ahead time.Duration, clockError string) domain.NodeStatus {
		return domain.NodeStatus{Node: name, Alive: true, ClockAhead: ahead.Seconds(), ClockError: clockError}
	}

	for _, tc := range []struct {
		name     string
		nodes    []domain.NodeStatus
		problems []string
		detail   string
	}{
		{"all is well", []domain.NodeStatus{node("n1", 0, ""), node("n2", 0, "")}, nil, ""},
		{"a single node", []domain.NodeStatus{node("n1", 0, stored)}, []string{"clock/n1"}, stored},
		{
			"n3 is ahead",
			[]domain.NodeStatus{node("n1", 0, stored), node("n2", 0, stored), node("n3", 9*time.Hour, "")},
			[]string{"clock/n3"},
			"The clock of node n3 is 9h0m0s ahead of the other nodes.",
		},
		{
			"n3 was corrected",
			[]domain.NodeStatus{node("n1", 0, stored), node("n2", time.Second, stored), node("n3", 0, stored)},
			[]string{"clock"},
			stored,
		},
		{
			"n3 was stopped",
			[]domain.NodeStatus{node("n1", 0, stored), node("n2", 0, stored), {Node: "n3"}},
			[]string{"clock"},
			stored,
		},
		{
			"n3 is behind",
			[]domain.NodeStatus{node("n1", 0, ""), node("n2", 0, ""), node("n3", -9*time.Hour, stored)},
			[]string{"clock/n3"},
			"The clock of node n3 is 9h0m0s behind the other nodes.",
		},
		{
			"one against one",
			[]domain.NodeStatus{node("n1", 0, stored), node("n2", 9*time.Hour, ""), {Node: "n3"}},
			[]string{"clock"},
			stored,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r := checkClock(&domain.ClusterStatus{Nodes: tc.nodes})
			assert.Equal(t, "the problems", r.problemKeys(), tc.problems)
			assert.Equal(t, "the detail", r.Detail, tc.detail)
			assert.Equal(t, "fits a chat message", len(r.Summary+" "+r.Remedy) <= domain.MaxProblemMessage, true)
		})
	}
}
