package placement

import "ticketing/domain"

func (pl *planner) slowDiskFaults(nodes []domain.NodeStatus) []string { return nil }
