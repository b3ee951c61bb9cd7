package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/node"
	"ticketing/node/backup"
)

// restoreOptions are the flags of restore.
type restoreOptions struct {
	backupInput
	node                  string
	keys, fromStdin, json bool
}

func (a *app) restore() *cobra.Command {
	var o restoreOptions
	c := &cobra.Command{
		Use:   "restore [IN]",
		Short: "Restore a backup as the first node of a new cluster",
		Args:  between(0, 1),
		Long: `Restore a backup as the first node of a new cluster. The data directory must be missing or
empty. Add other nodes afterward, as for any new cluster.

With the package, sudo ticketing restore restores the system service, and prints the remaining steps.

` + backupInputHelp + `

If --shards differs from the backup's shard count, the command first delivers all pending events on
a temporary node that runs in this process and accepts no connections.`,
	}
	f := c.Flags()
	f.String("data", config.Default().Data, "data directory of the new node")
	f.Int("shards", 0, "number of shards per service, a power of two; 0 keeps the backup's count")
	f.StringVar(&o.node, "node", "", "name of the new node (default n1, or node.id from the config)")
	o.flags(f, "YAML file with the new node's settings")
	f.BoolVar(&o.keys, "keys", false, "also restore the cluster's signing keys; prompts for their passphrase")
	f.BoolVar(&o.fromStdin, "passphrase-stdin", false, "read the passphrase from standard input")
	f.BoolVar(&o.json, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, args []string) error {
		input, err := a.resolveBackup(&o.backupInput, args, c.Flags())
		if err != nil {
			return err
		}
		if input.Config, err = o.nodeConfig(input.Config); err != nil {
			return err
		}
		return a.runRestore(c.Context(), input, o)
	}
	return c
}

// nodeConfig completes the settings of the restored node. It refuses flags that contradict the file or the environment,
// because serve would then refuse the data directory.
func (o restoreOptions) nodeConfig(cfg config.Config) (config.Config, error) {
	configured, err := o.source.read(nil)
	if err != nil {
		return configured, err
	}

	cfg.Shards = cmp.Or(cfg.Shards, configured.Shards)
	cfg.NodeID = cmp.Or(o.node, cfg.NodeID)
	const conflict = "%s %v contradicts the setting %s: %v, so the node would not start; change one of them"
	switch {
	case configured.Shards != 0 && cfg.Shards != configured.Shards:
		return cfg, fmt.Errorf(conflict, "--shards", cfg.Shards, "shards", configured.Shards)
	case configured.NodeID != "" && cfg.NodeID != configured.NodeID:
		return cfg, fmt.Errorf(conflict, "--node", cfg.NodeID, "node.id", configured.NodeID)
	}
	return cfg, cfg.Validate()
}

// The effects of a restore, as docs/operations/backup.md lists them.
const (
	restoreEffects = `webhooks and external models are disabled until you enable them, and queued emails are dropped
if you have webhooks or chats, enable them under Advanced → Integrations
ticketing status fails until you have enabled or deleted each one that has a URL
`
	keylessRestoreEffects = `without the keys, these have ended:
  invitations: create new ones
  links that were sent for appeals, legal notices and unsubscribing: later emails have new links
  secrets of webhooks and single sign-on apps: give the other side a new one
  chat URLs, and secrets of OpenID Connect providers and external models: enter them again
  recognition of banned authors by their network
  open forms, sign-ins in progress and page cursors
`
)

func (a *app) runRestore(ctx context.Context, in backup.Input, o restoreOptions) (err error) {
	cfg := in.Config
	r := node.Restoration{Shards: cfg.Shards, Identity: in.Identity}
	if o.keys && in.Identity == nil {
		if r.Passphrase, err = a.readSecret(secretPassphrase(), o.fromStdin); err != nil {
			return err
		}
	}
	var bar bytesBar
	step := ""
	r.Progress = func(s string, p backup.Progress) {
		if s != step {
			bar.done()
			step = s
			bar = a.progressBytes(s)
		}
		bar.show(p)
	}
	began := time.Now()
	cfg.Log = "error"
	out, err := node.Restore(ctx, cfg, in.Location, r, a.nodeOptions(cfg))
	bar.done()
	if err := errors.Join(withIdentityHint(err), setup.GiveToService(cfg.Data)); err != nil {
		return err
	}

	if o.json {
		return a.json(struct {
			Data    string `json:"data"`
			Cluster string `json:"cluster"`
			Node    string `json:"node"`
			Shards  int    `json:"shards"`
			Epoch   uint64 `json:"epoch"`
			Bytes   int64  `json:"bytes"`
			Keys    bool   `json:"keys"`
			Lost    int    `json:"lostAuthenticators,omitzero"`
			Backup  string `json:"backup"`
		}{cfg.Data, out.Cluster, out.Node, out.Shards, out.Epoch, out.Backup.Bytes(), out.Keys, out.LostTOTP,
			out.From})
	}

	a.printChosenBackup(in, out.From)
	ended := "all users must sign in again"
	effects := restoreEffects + keylessRestoreEffects
	if out.Keys {
		ended = "existing sessions remain valid"
		effects = restoreEffects
	}
	_, err = fmt.Fprintf(a.out, "restored %s into %s in %.1f s: cluster %s, node %s, %s; %s\n%s%s",
		size(out.Backup.Bytes()), cfg.Data, time.Since(began).Seconds(), out.Cluster, out.Node,
		plural(out.Shards, "shard"), ended, describeImages(out.Backup.Images), effects)
	if err == nil && out.LostTOTP > 0 {
		_, err = fmt.Fprintf(a.out, "warning: without the keys, authenticator apps no longer work for %s; the owners "+
			"must sign in with a recovery code or passkey, or have an operator reset their two-factor authentication\n",
			plural(out.LostTOTP, "account"))
	}
	if err == nil && o.source.service {
		_, err = fmt.Fprint(a.out, setup.StepsAfterRestore(cfg))
	}
	return err
}
