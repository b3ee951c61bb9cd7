package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"ticketing/node"
	"ticketing/node/backup"
)

func (a *app) backupRecoverImages() *cobra.Command {
	var flags backupInput
	c := &cobra.Command{
		Use:   "recover-images [IN]",
		Args:  between(0, 1),
		Short: "Copy lost image files from a backup to the running server",
		Long: `Copy lost image files from a backup to the running server. Only missing or corrupt files are
written, and deleted images stay deleted. Run this on the server's machine, as root or as its user.

IN is a backup's file, directory or s3:// URL. The default is the backup that the server has kept
from before the loss, and then any backups in backup.to from before a restore.`,
	}
	flags.flags(c.Flags(), "YAML config file of a server on this machine")
	c.Flags().String("data", "", "data directory of a server on this machine")
	c.RunE = func(c *cobra.Command, args []string) error {
		cfg, err := localServerConfig(flags.file, c.Flags())
		if err != nil {
			return err
		}

		in := backup.Input{Config: cfg}
		if len(args) > 0 {
			in.Location = args[0]
		}
		if flags.identity != "" {
			if in.Identity, err = a.readIdentity(flags.identity); err != nil {
				return fmt.Errorf("--identity: %w", err)
			}
		}

		files, err := node.RecoverImagesHere(c.Context(), in)
		if err == nil || files > 0 {
			fmt.Fprintf(a.out, "recovered %s; after the next backup, ticketing status shows any that are still lost\n",
				plural(files, "image file"))
		}
		return withIdentityHint(err)
	}
	return c
}

func (a *app) backupAcceptLoss() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use:   "accept-loss",
		Args:  between(0, 0),
		Short: "Give up lost image files, and release the backup that has them",
		Long: `Give up lost image files, and release the backup that has them. The server then deletes that
backup like any other, so try ticketing backup recover-images first.

Run this on the server's machine, as root or as its user.`,
	}
	c.Flags().StringVar(&file, "config", "", "YAML config file of a server on this machine")
	c.Flags().String("data", "", "data directory of a server on this machine")
	c.RunE = func(c *cobra.Command, _ []string) error {
		cfg, err := localServerConfig(file, c.Flags())
		if err != nil {
			return err
		}
		files, err := node.AcceptImageLossHere(c.Context(), cfg.Data)
		if err != nil {
			return err
		}

		if files == 0 {
			_, err = fmt.Fprintln(a.out, "the last backup found no loss to accept")
			return err
		}
		_, err = fmt.Fprintf(a.out, "accepted the loss of %s; all backups rotate again\n", plural(files, "image file"))
		return err
	}
	return c
}
