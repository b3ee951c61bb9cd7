package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/node"
	"ticketing/node/clusterconfig"
)

func (a *app) cluster() *cobra.Command {
	return group("cluster", "Create a cluster and manage its nodes", a.clusterInit(), a.clusterAdd(), a.clusterRenew(),
		a.clusterStatus(), a.clusterDrain(), a.clusterUndrain(), a.clusterRemove(), a.clusterUpgrade(), a.clusterLetters(),
		a.clusterRedeliver(), a.clusterRetry(), a.clusterVerify(), a.clusterRecover(), a.clusterReplication())
}

// shortNames maps flag aliases to the frequently used cluster settings that they stand for.
var shortNames = map[string]string{
	"node":      "node.id",
	"listen":    "cluster.listen",
	"advertise": "cluster.advertise",
	"join":      "cluster.join",
}

// memberFlags adds the settings' flags, and the aliases in shortNames.
func memberFlags(c *cobra.Command) {
	configFlags(c.Flags())
	c.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if long, ok := shortNames[name]; ok {
			name = long
		}
		return pflag.NormalizedName(name)
	})
}

func (a *app) clusterInit() *cobra.Command {
	var file, dir string
	var existing bool
	c := &cobra.Command{
		Use:   "init",
		Short: "Create a single-node cluster in an empty data directory",
		Args:  between(0, 0),
		Long: `Create a single-node cluster in an empty data directory. A node never creates a cluster on its own
(except with serve --dev), so that a lost disk does not go unnoticed.

To add more nodes later, pass --dir. The command then writes these files to that directory:

  ca.pem     the certificate of the cluster's certificate authority (CA)
  ca.key     the CA's private key; anyone who has it can add nodes, and no node needs it
  NODE.yaml  the first node's config file, for serve --config

With --dir and --existing, the standalone node that is already in the data directory becomes the
first node of the cluster. Its data is not modified. NODE.yaml gets the settings of the running
node, including its secrets; --config, environment variables and flags override them. A node that has
images needs the s3 settings, so that it can move the images to a bucket.`,
		Example: `  ticketing cluster init --data data
  ticketing cluster init --dir keys --node n1 --advertise 10.0.0.1:7000 --data /var/lib/ticketing
  ticketing cluster init --dir keys --config n1-settings.yaml`,
	}
	c.Flags().StringVar(&file, "config", "", "YAML config file; flags and environment variables override it")
	c.Flags().StringVar(&dir, "dir", "",
		"directory to write the cluster CA and the first node's config to; omit it for a standalone node")
	c.Flags().BoolVar(&existing, "existing", false,
		"create a CA and a config for the standalone node that is already in the data directory")
	memberFlags(c)
	c.RunE = func(c *cobra.Command, _ []string) error {
		switch {
		case existing && dir == "":
			return errors.New("--existing requires --dir DIR, the directory for the cluster CA")
		case existing:
			return a.extendNode(c.Context(), c.Flags(), file, dir)
		case dir != "":
			return a.createCluster(c.Flags(), file, dir)
		}
		cfg, err := a.findConfig(file, c.Flags()).load(c.Flags())
		if err != nil {
			return err
		}
		id, err := clusterconfig.ClusterOf(cfg)
		if err != nil {
			return err
		}
		shards, err := node.InitCluster(cfg, id, a.logger(cfg), a.fatal)
		if err = errors.Join(err, setup.GiveToService(cfg.Data)); err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "created a cluster with %s in %s\n", plural(shards, "shard"), cfg.Data)
		return err
	}
	return c
}

// createCluster creates the cluster CA, and the first node's configuration and data directory.
func (a *app) createCluster(flags *pflag.FlagSet, file, dir string) error {
	authority, err := clusterconfig.Found(clusterconfig.NewID(), time.Now())
	if err != nil {
		return err
	}
	draft, err := clusterconfig.ReadDraft(file, os.Environ(), flags)
	if err != nil {
		return err
	}
	cfg := draft.Config
	if cfg.NodeID == "" {
		cfg.NodeID = "n1"
	}
	if err := certify(authority, &cfg); err != nil {
		return err
	}
	if cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return err
	}
	undo, err := authority.Save(dir, cfg)
	if err != nil {
		return err
	}
	shards, err := node.InitCluster(cfg, authority.Cluster(), a.logger(cfg), a.fatal)
	if err != nil {
		undo()
		return err
	}
	if err := setup.GiveToService(cfg.Data); err != nil {
		return err
	}

	var notes settingsNotes
	notes.addRequirements(cfg)
	a.printNotes(&notes)

	path := clusterconfig.ConfigPath(dir, cfg.NodeID)
	_, err = fmt.Fprintf(a.out,
		"created cluster %s with %s in %s\n"+
			"the cluster CA is in %s: store ca.key securely, and not on a node\n"+
			"start the node:   ticketing serve --config %s\n"+
			"add another node: ticketing cluster add n2 --dir %s --advertise HOST:PORT\n",
		authority.Cluster(), plural(shards, "shard"), cfg.Data, dir, path, dir)
	return err
}

// extendNode creates the cluster CA and a cluster configuration for an existing standalone node. It does not modify the
// node's data.
func (a *app) extendNode(ctx context.Context, flags *pflag.FlagSet, file, dir string) error {
	source := a.findConfig(file, flags)
	draft, err := clusterconfig.ReadDraft(source.file, source.environ, flags)
	if err != nil {
		return err
	}
	if draft.Data, err = filepath.Abs(draft.Data); err != nil {
		return err
	}
	e, err := node.ReadExisting(draft.Config)
	if err != nil {
		return err
	}

	var notes settingsNotes
	if source.file != "" {
		notes.add("copied the settings in %s", source.file)
	}
	notes.inheritFromRunningNode(ctx, draft, source.file != "")
	cfg := draft.Config
	if err := notes.checkImages(cfg); err != nil {
		return err
	}

	if e.Cluster == "" {
		e.Cluster = clusterconfig.NewID()
	}
	authority, err := clusterconfig.Found(e.Cluster, time.Now())
	if err != nil {
		return err
	}
	cfg.NodeID = e.Node
	if err := certify(authority, &cfg); err != nil {
		return notes.explain(err)
	}
	if _, err := authority.Save(dir, cfg); err != nil {
		return err
	}
	notes.addRequirements(cfg)
	a.printNotes(&notes)

	path := clusterconfig.ConfigPath(dir, cfg.NodeID)
	restart := "stop the node, and start it with: ticketing serve --config " + path
	if source.service {
		restart = fmt.Sprintf("install the node's new config:    sudo install -m 0640 -g ticketing %s %s\n"+
			"restart the node:                 sudo systemctl restart ticketing", path, setup.ServiceConfig)
	}
	_, err = fmt.Fprintf(a.out,
		"cluster %s with %s in %s now has a CA in %s: store ca.key securely, and not on a node\n%s\n"+
			"then add another node:            ticketing cluster add n2 --dir %s --advertise HOST:PORT\n",
		e.Cluster, plural(e.Shards, "shard"), cfg.Data, dir, restart, dir)
	return err
}

// certify completes a cluster node's settings and validates them. It issues the node's certificate, and derives the
// listen address from the advertised address unless it is set.
func certify(authority *clusterconfig.Authority, cfg *config.Config) error {
	host, port, err := net.SplitHostPort(cfg.Advertised())
	if err != nil {
		return errors.New("--advertise HOST:PORT is required: the address that other nodes use to reach this node")
	}
	id, err := authority.Certify(cfg.NodeID, time.Now())
	if err != nil {
		return err
	}
	cfg.ClusterCA = id.CA
	cfg.ClusterCert = id.Cert
	cfg.ClusterKey = id.Key
	if cfg.ClusterListen == "" {
		if net.ParseIP(host) == nil {
			host = "" // on this machine, the name may resolve to a different address
		}
		cfg.ClusterListen = net.JoinHostPort(host, port)
	}
	return cfg.Validate()
}
