package node

import "ticketing/domain"

func (n *Node) settingsReport() domain.SettingsReport { return domain.SettingsReport{} }
