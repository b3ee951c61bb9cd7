package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"ticketing/node/clusterconfig"
)

func (a *app) clusterAdd() *cobra.Command {
	var file, dir, out string
	var life time.Duration
	c := &cobra.Command{
		Use:   "add NODE",
		Short: "Generate the config, certificate and join token for a new node",
		Args:  between(1, 1),
		Long: `Generate a complete config file for a new node. The file contains the node's private key, a
single-use join token and secrets such as smtp.url, so keep it secret.

The command does not contact the cluster. The node joins when you start it with this config. To add
a node again after removing it, run the same command for a new config.

The node inherits the settings of the first node's config in --dir, except for those that depend on
the machine, such as data, http and tls.cert. The command lists what it copies and what it leaves out.
You can add or override any setting of serve, as a flag or with --config.`,
		Example: `  ticketing cluster add n2 --dir keys --advertise 10.0.0.2:7000 --data /var/lib/ticketing --out n2.yaml
  ticketing cluster add n2 --dir keys --config n2-settings.yaml --out n2.yaml`,
	}
	c.Flags().StringVar(&file, "config", "", "YAML file with the node's settings; flags override it")
	c.Flags().StringVar(&dir, "dir", "", "directory with the cluster CA, as created by cluster init")
	c.Flags().StringVar(&out, "out", "", "output file, which must not exist yet (default: standard output)")
	c.Flags().DurationVar(&life, "token-life", 24*time.Hour, "how long the join token is valid")
	memberFlags(c)
	c.Flags().Lookup("cluster.join").Usage = "addresses of existing cluster nodes, as host:port (default: the " +
		"addresses in the configs in --dir)"
	c.RunE = func(c *cobra.Command, args []string) error {
		authority, err := openAuthority(dir)
		if err != nil {
			return err
		}
		name := args[0]
		token, err := authority.Token(name, life, time.Now())
		if err != nil {
			return err
		}
		// Ignore the environment, which belongs to this machine and not to the new node.
		draft, err := clusterconfig.ReadDraft(file, nil, c.Flags())
		if err != nil {
			return err
		}
		var notes settingsNotes
		if err := notes.inheritFromTemplate(draft, authority, dir); err != nil {
			return err
		}

		cfg := draft.Config
		if cfg.NodeID != "" && cfg.NodeID != name {
			return fmt.Errorf("the settings are for node %s, not %s", cfg.NodeID, name)
		}
		cfg.NodeID = name
		cfg.ClusterToken = token
		if len(cfg.ClusterJoin) == 0 {
			if cfg.ClusterJoin, err = clusterconfig.Addresses(dir, name); err != nil {
				return err
			}
			if len(cfg.ClusterJoin) == 0 {
				return fmt.Errorf("no config in %s contains a node address; pass the address of a cluster node "+
					"with --join HOST:PORT", dir)
			}
		}
		if err := certify(authority, &cfg); err != nil {
			return notes.explain(err)
		}
		text, err := clusterconfig.Render(cfg, fmt.Sprintf("Node %s of cluster %s. This file contains the node's "+
			"private key and a single-use join token that is valid until %s: keep it secret.",
			name, authority.Cluster(), time.Now().Add(life).UTC().Format(time.RFC3339)))
		if err != nil {
			return err
		}
		if err := a.writeSecret(out, text); err != nil {
			return err
		}

		notes.addRequirements(cfg)
		a.printNotes(&notes)
		return nil
	}
	return c
}

func (a *app) clusterRenew() *cobra.Command {
	var dir, out string
	var asPEM bool
	c := &cobra.Command{
		Use:   "renew NODE",
		Short: "Issue a new certificate and key for a node",
		Args:  between(1, 1),
		Long: `Issue a new certificate and key for a node. By default they are printed as YAML, to replace the
existing entries in the node's config file.

With --pem, the output is a single PEM file that both cluster.cert and cluster.key can point to. A
running node reloads that file when it changes.`,
	}
	c.Flags().StringVar(&dir, "dir", "", "directory with the cluster CA, as created by cluster init")
	c.Flags().StringVar(&out, "out", "", "output file, which must not exist yet (default: standard output)")
	c.Flags().BoolVar(&asPEM, "pem", false, "print PEM instead of YAML")
	c.RunE = func(_ *cobra.Command, args []string) error {
		authority, err := openAuthority(dir)
		if err != nil {
			return err
		}
		id, err := authority.Certify(args[0], time.Now())
		if err != nil {
			return err
		}
		text := []byte(id.Cert + id.Key)
		if !asPEM {
			text, err = clusterconfig.RenderIdentity(id, "New certificate and key for node "+args[0]+
				" of cluster "+authority.Cluster()+": keep it secret.")
			if err != nil {
				return err
			}
		}
		return a.writeSecret(out, text)
	}
	return c
}

func openAuthority(dir string) (*clusterconfig.Authority, error) {
	if dir == "" {
		return nil, errors.New("--dir DIR is required: the directory with the cluster CA, as passed to cluster init")
	}
	return clusterconfig.Open(dir)
}

// writeSecret writes text to a new file that only this user can read, or to standard output if path is empty.
func (a *app) writeSecret(path string, text []byte) error {
	if path != "" {
		return clusterconfig.WriteNew(path, text, 0o600)
	}
	_, err := a.out.Write(text)
	return err
}
