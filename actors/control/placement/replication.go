package placement

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"ticketing/domain"
)

// replicationWarnings describes the settings cluster.replication that differ from the replication factor in the map.
// The setting is read only when a cluster is created.
func (pl *planner) replicationWarnings() (warnings []string) {
	nodes := map[int][]string{} // by setting; 0 if it is unknown
	for _, m := range pl.m.Members {
		setting := 0
		if r := pl.alive[m.Node]; r != nil {
			setting = r.Replication
		}
		if m.State.Stays() {
			nodes[setting] = append(nodes[setting], m.Node)
		}
	}

	// A node with the default may never have been given the setting. The default therefore counts only if it promises
	// more replicas than there are, and no node can have the actual value.
	actual := pl.m.Replication
	if actual > domain.DefaultReplication || len(nodes[actual])+len(nodes[0]) > 0 {
		delete(nodes, domain.DefaultReplication)
	}
	delete(nodes, actual)
	delete(nodes, 0)

	for _, setting := range slices.Sorted(maps.Keys(nodes)) {
		remedy := fmt.Sprintf("To raise it, run: ticketing cluster replication %d. Otherwise change the setting to %d.",
			setting, actual)
		if setting < actual {
			remedy = fmt.Sprintf("It cannot be lowered, so change the setting to %d.", actual)
		}
		warnings = append(warnings, fmt.Sprintf("The setting cluster.replication is %d on %s, but has no effect on an "+
			"existing cluster. The replication factor is %d. %s", setting, strings.Join(nodes[setting], ", "), actual,
			remedy))
	}
	return warnings
}
