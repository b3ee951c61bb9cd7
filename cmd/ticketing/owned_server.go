package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/setup"
	"ticketing/domain"
	"ticketing/node"
)

// An ownedServer has the operations that need either an operator's session or access to the data directory.
type ownedServer interface {
	statusSource
	Backup(ctx context.Context, recipient string) (io.ReadCloser, error)
	RaiseFormat(ctx context.Context) (int, error)
}

// dataDirectory is the data directory of a server on this machine. Root and the server's user need no account for it.
type dataDirectory string

// Cluster implements ownedServer.
func (d dataDirectory) Cluster(ctx context.Context) (domain.ClusterStatus, error) {
	return node.StatusHere(ctx, string(d))
}

// Backup implements ownedServer.
func (d dataDirectory) Backup(ctx context.Context, recipient string) (io.ReadCloser, error) {
	return node.BackupHere(ctx, string(d), recipient)
}

// RaiseFormat implements ownedServer.
func (d dataDirectory) RaiseFormat(ctx context.Context) (int, error) {
	return node.FinalizeUpgradeHere(ctx, string(d))
}

const ownedServerHelp = `On the server's own machine, root and the server's user need not sign in. A saved session or
credentials take precedence, unless you pass --config or --data.`

// ownedServerFlags choose a server by its URL or by its data directory.
type ownedServerFlags struct {
	remote
	file string
}

func (o *ownedServerFlags) flags(c *cobra.Command) {
	o.remote.flags(c)
	c.Flags().StringVar(&o.file, "config", "", "YAML config file of a server on this machine")
	c.Flags().String("data", "", "data directory of a server on this machine")
}

// find returns the server that the flags, the environment or a saved session name, and otherwise the one on this
// machine. connect is a method of remote.
func (o *ownedServerFlags) find(c *cobra.Command,
	connect func(context.Context) (*client.Client, error)) (ownedServer, error) {
	o.useRememberedServer()
	namesLocal := o.file != "" || c.Flags().Changed("data")
	if !namesLocal && (o.serverNamed() || o.signedIn() || o.account() != "") {
		return connect(c.Context())
	}

	cfg, err := localServerConfig(o.file, c.Flags())
	if err == nil && !namesLocal {
		err = node.RunsHere(c.Context(), cfg.Data)
	}
	_, serviceErr := os.Stat(setup.ServiceConfig)
	switch {
	case err == nil:
		return dataDirectory(cfg.Data), nil
	case namesLocal:
		return nil, err
	case errors.Is(err, fs.ErrPermission):
		return nil, fmt.Errorf("%w; or run this command with sudo on the server's machine", o.errNotSignedIn())
	case serviceErr == nil:
		return nil, withServiceLogHint(err)
	}
	return nil, fmt.Errorf("%w; %w", err, o.errNotSignedIn())
}

// withServiceLogHint says where to look after the system service has not answered.
func withServiceLogHint(err error) error {
	return fmt.Errorf("%w; for the service's log, run: sudo journalctl -u ticketing", err)
}
