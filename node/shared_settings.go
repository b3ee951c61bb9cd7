package node

import (
	"context"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/clusterconfig"
)

// configPath is the admin socket's path for the node's settings.
const configPath = "/config"

// summarizeSettings computes the part of the settings report that cannot change while the node runs.
func (n *Node) summarizeSettings() {
	if n.cfg.Clustered() {
		n.settings = domain.SettingsReport{
			Known:  true,
			Shared: clusterconfig.Fingerprints(n.cfg),
			Joined: n.record.Joining,
		}
	}
}

func (n *Node) settingsReport() domain.SettingsReport {
	r := n.settings
	r.LocalImages = n.images != nil && n.images.HasUnsharedFiles()
	return r
}

// configResponse is the response to configPath.
type configResponse struct {
	Config config.Config `json:"config"`
}

func (n *Node) readConfig(context.Context) (configResponse, error) {
	cfg := n.cfg
	cfg.OperatorPassword = "" // a person's password, which no other node needs
	return configResponse{Config: cfg}, nil
}

// ConfigHere fetches the settings of the server that runs in dir from its admin socket. They include secrets.
func ConfigHere(ctx context.Context, dir string) (config.Config, error) {
	var r configResponse
	if err := readAdminSocket(ctx, dir, configPath, &r); err != nil {
		return config.Config{}, err
	}
	return r.Config, nil
}
