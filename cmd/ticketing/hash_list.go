package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) hashList() *cobra.Command {
	return group("hash-list", "Manage lists of image hashes", a.hashListList(), a.hashListCreate(),
		a.hashListChange(domain.AddHashes, "Add images, or the hashes in list files"),
		a.hashListChange(domain.RemoveHashes, "Remove images, or the hashes in list files"),
		a.hashListChange(domain.ReplaceHashes, "Replace all hashes with those in list files"),
		a.hashListExport(), a.hashListRestore(), a.hashListDelete())
}

func hashListCommand(use, short string, args cobra.PositionalArgs,
	run func(ctx context.Context, server *client.Client, args []string) error) *cobra.Command {
	var r remote
	c := &cobra.Command{
		Use:   use,
		Short: short,
		Args:  args,
		RunE: func(c *cobra.Command, args []string) error {
			server, err := r.connect(c.Context())
			if err != nil {
				return err
			}
			return run(c.Context(), server, args)
		},
	}
	r.flags(c)
	c.Flags().StringVar(&r.space, "space", "", "slug of a space; without it, lists are server-wide")
	return c
}

func (a *app) hashListList() *cobra.Command {
	var asJSON bool
	c := hashListCommand("list", "List the hash lists", between(0, 0),
		func(ctx context.Context, server *client.Client, _ []string) error {
			all, err := server.HashLists(ctx)
			if err != nil {
				return err
			} else if asJSON {
				return a.json(all)
			}
			var rows [][]string
			for _, l := range all {
				rows = append(rows, []string{l.Name, cmp.Or(l.Space, "-"), strconv.Itoa(l.Count),
					strconv.FormatUint(l.Version, 10), l.Action.String(), strconv.FormatBool(l.Restricted)})
			}
			return a.table([]string{"LIST", "SPACE", "HASHES", "VERSION", "ACTION", "RESTRICTED"}, rows)
		})
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func (a *app) hashListCreate() *cobra.Command {
	var s client.HashListSettings
	c := hashListCommand("create NAME", "Create an empty hash list", between(1, 1),
		func(ctx context.Context, server *client.Client, args []string) error {
			_, err := server.SaveHashList(ctx, args[0], "", s)
			if e := new(client.Error); errors.As(err, &e) && e.Status == 428 {
				return fmt.Errorf("the list %s already exists", args[0])
			}
			return err
		})
	c.Flags().StringVar(&s.Description, "description", "", "what the list contains")
	c.Flags().TextVar(&s.Action, "action", s.Action,
		"what a match does: reject (a near match holds), hold, or none (only rules act)")
	c.Flags().BoolVar(&s.Restricted, "restricted", false, "refuse every match, and never show or export the hashes")
	return c
}

func (a *app) hashListExport() *cobra.Command {
	var version uint64
	c := hashListCommand("export NAME", "Print the hashes of a list, one per line", between(1, 1),
		func(ctx context.Context, server *client.Client, args []string) error {
			body, err := server.ExportHashes(ctx, args[0], version)
			if err != nil {
				return err
			}
			defer body.Close()
			_, err = io.Copy(a.out, body)
			return err
		})
	c.Flags().Uint64Var(&version, "version", 0, "version to export (default: the current one)")
	return c
}

func (a *app) hashListRestore() *cobra.Command {
	return hashListCommand("restore NAME VERSION", "Return to the hashes of an earlier version", between(2, 2),
		func(ctx context.Context, server *client.Client, args []string) error {
			version, err := strconv.ParseUint(args[1], 10, 64)
			if err != nil {
				return fmt.Errorf("%q is not a version number", args[1])
			}
			changed, err := server.RestoreHashList(ctx, args[0], "", version)
			if err != nil {
				return err
			}
			return a.printChangedHashes(&changed)
		})
}

func (a *app) hashListDelete() *cobra.Command {
	return hashListCommand("delete NAME", "Delete a hash list with all its versions", between(1, 1),
		func(ctx context.Context, server *client.Client, args []string) error {
			return server.DeleteHashList(ctx, args[0], "")
		})
}
