package placement

import "ticketing/domain"

func (pl *planner) settingsFaults(nodes []domain.NodeStatus, heard map[string]ReceivedReport) []string {
	return nil
}
