package placement

import (
	"testing"

	"ticketing/domain"
)

// A node with a damaged file may run only long enough to report it.
func TestStorageProblemsOutliveTheirNode(t *testing.T) {
	heard := map[string]ReceivedReport{"n1": {Report: domain.NodeReport{DamagedFiles: "000010.sst",
		PurgeError: "no space"}}}

	n := new(planner).nodeStatus(&domain.Member{Node: "n1"}, heard)
	if n.Alive || n.DamagedFiles != "000010.sst" || n.PurgeError != "no space" {
		t.Errorf("got %+v", n)
	}
}
