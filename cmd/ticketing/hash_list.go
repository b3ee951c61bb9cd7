package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"ticketing/api"
	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/images/hashlist"
	"ticketing/internal/textfile"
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

// A hashEdit is a run of hash-list add, remove or replace.
type hashEdit struct {
	*app
	server      *client.Client
	list        string
	mode        domain.HashMode
	bare        string
	skip        bool
	unconfirmed bool

	hashes []domain.ImageHash
	images [][]byte
	total  client.ChangedHashes
}

func (a *app) hashListChange(mode domain.HashMode, short string) *cobra.Command {
	e := &hashEdit{app: a, mode: mode}
	c := hashListCommand(string(mode)+" NAME FILE...", short, between(2, -1),
		func(ctx context.Context, server *client.Client, args []string) error {
			e.server = server
			e.list = args[0]
			for _, path := range args[1:] { // a bad file must change nothing
				if err := e.read(path); err != nil {
					return fmt.Errorf("%s: %s", path, display.OneLine(err))
				}
			}
			err := e.send(ctx)
			if err == nil || e.total.Added+e.total.Removed > 0 { // also says how far a failed import got
				err = cmp.Or(err, a.printChangedHashes(&e.total))
			}
			return err
		})
	c.Long = short + ". The file - is standard input. Repeating an interrupted command is safe."
	c.Flags().StringVar(&e.bare, "type", "pdq",
		"type of the hashes that have none: pdq or sha256; without this flag, the output of sha256sum is detected")
	c.PreRun = func(c *cobra.Command, _ []string) {
		if !c.Flags().Changed("type") {
			e.bare = ""
		}
	}
	c.Flags().BoolVar(&e.skip, "skip", false, "skip invalid lines instead of failing")
	if e.unconfirmed = mode == domain.RemoveHashes; !e.unconfirmed {
		c.Flags().BoolVar(&e.unconfirmed, "unconfirmed", false,
			"include the hashes of ThreatExchange's categories INVESTIGATION_SEED and DISPUTED")
	}
	return c
}

func (a *app) printChangedHashes(c *client.ChangedHashes) error {
	_, err := fmt.Fprintf(a.out, "%s version %d: %d added, %d removed, %d in the list; %s skipped\n", c.List.Name,
		c.List.Version, c.Added, c.Removed, c.List.Count, plural(c.Ignored+c.Invalid, "line"))
	if err == nil && c.Unconfirmed > 0 {
		_, err = fmt.Fprintf(a.out, "Unconfirmed or disputed hashes skipped: %d. Pass --unconfirmed to include them.\n",
			c.Unconfirmed)
	}
	return err
}

func (e *hashEdit) read(path string) error {
	bare, err := hashlist.ParseType(e.bare)
	if err != nil {
		return err
	}
	in := e.in
	if path != "-" {
		file, err := os.Open(path)
		if err != nil {
			return errors.Unwrap(err)
		}
		defer file.Close()
		in = file
	}
	r := bufio.NewReader(in)
	if start, _ := r.Peek(hashlist.SniffLength); hashlist.IsImage(start) {
		image, err := io.ReadAll(io.LimitReader(r, domain.MaxImageBytes+1)) // the server refuses a larger one
		e.images = append(e.images, image)
		return err
	}
	text, err := textfile.Open(r, "")
	if err != nil {
		return err
	}
	f, err := hashlist.Parse(text, hashlist.Options{Bare: bare, Unconfirmed: e.unconfirmed})
	if err == nil && !e.skip {
		err = f.Check("file")
	}
	e.hashes = append(e.hashes, f.Hashes...)
	e.total.Ignored, e.total.Invalid = e.total.Ignored+f.Ignored, e.total.Invalid+f.Invalid
	e.total.Unconfirmed += f.Unconfirmed
	return err
}

func (e *hashEdit) send(ctx context.Context) (err error) {
	if e.total.List, err = e.server.HashList(ctx, e.list); err != nil {
		return err
	}
	if e.mode == domain.ReplaceHashes {
		return e.replace(ctx)
	}
	for _, image := range e.images {
		if err := e.request(ctx, client.HashChange{Mode: e.mode, File: image}); err != nil {
			return err
		}
	}
	return e.sendChunks(ctx, e.mode, e.hashes)
}

// replace sends a large list as its difference from the stored one, additions first, so that the hashes that stay are
// listed at all times.
func (e *hashEdit) replace(ctx context.Context) error {
	switch {
	case len(e.images) > 0 || len(e.hashes) == 0:
		return errors.New("replace needs list files with at least one hash, and no images")
	case len(e.hashes) <= api.MaxHashesPerRequest:
		return e.request(ctx, client.HashChange{Mode: domain.ReplaceHashes, Hashes: e.hashes})
	case e.total.List.Restricted:
		return fmt.Errorf("a restricted list cannot be replaced with more than %d hashes; use add and remove",
			api.MaxHashesPerRequest)
	}
	body, err := e.server.ExportHashes(ctx, e.list, 0)
	if err != nil {
		return err
	}
	defer body.Close()
	stored, err := hashlist.Parse(body, hashlist.Options{})
	if err != nil {
		return err
	}
	have := hashlist.NewHashes(stored.Hashes)
	want := hashlist.NewHashes(e.hashes)
	if err := e.sendChunks(ctx, domain.AddHashes, want.Without(have).List()); err != nil {
		return err
	}
	return e.sendChunks(ctx, domain.RemoveHashes, have.Without(want).List())
}

func (e *hashEdit) sendChunks(ctx context.Context, mode domain.HashMode, hashes []domain.ImageHash) error {
	for chunk := range slices.Chunk(hashes, api.MaxHashesPerRequest) {
		if err := e.request(ctx, client.HashChange{Mode: mode, Hashes: chunk}); err != nil {
			return err
		}
	}
	return nil
}

func (e *hashEdit) request(ctx context.Context, change client.HashChange) error {
	out, err := e.server.ChangeHashes(ctx, e.list, change)
	if err == nil {
		e.total.List, e.total.Added, e.total.Removed = out.List, e.total.Added+out.Added, e.total.Removed+out.Removed
	}
	return err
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
