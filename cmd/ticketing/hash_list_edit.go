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

	"github.com/spf13/cobra"

	"ticketing/api"
	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/images/hashlist"
	"ticketing/internal/textfile"
)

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
		func(ctx context.Context, server *client.Client, args []string) (err error) {
			defer leaveMemoryToServer()()
			e.server = server
			e.list = args[0]
			if e.total.List, err = server.HashList(ctx, e.list); err != nil {
				return err
			}

			for _, path := range args[1:] { // a bad file must change nothing
				if err := e.read(path); err != nil {
					return fmt.Errorf("%s: %s", path, display.OneLine(err))
				}
			}
			err = e.send(ctx)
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

	options := hashlist.Options{Bare: bare, Unconfirmed: e.unconfirmed}
	if capacity, limited := e.capacity(); limited {
		options.Max = max(capacity, 1)
	}
	f, err := hashlist.Parse(text, options)
	switch {
	case errors.Is(err, hashlist.ErrTooMany):
		return e.errNoRoom()
	case err == nil && !e.skip:
		err = f.Check("file")
	}

	e.hashes = append(f.Hashes, e.hashes...) // does not copy the first file
	e.total.Ignored, e.total.Invalid = e.total.Ignored+f.Ignored, e.total.Invalid+f.Invalid
	e.total.Unconfirmed += f.Unconfirmed
	return err
}

// capacity returns how many hashes the list can have. It is not limited for a removal, or if the server does not say.
func (e *hashEdit) capacity() (hashes int, limited bool) {
	if e.mode == domain.RemoveHashes || e.total.List.Capacity == nil {
		return 0, false
	}
	return *e.total.List.Capacity, true
}

func (e *hashEdit) errNoRoom() error {
	capacity, _ := e.capacity()
	return fmt.Errorf("nothing was changed, because the list has room for %d hashes, and contains %d; the other lists "+
		"and the server's memory limit determine that room", capacity, e.total.List.Count)
}

// checkRoom refuses additions that the server would refuse only after some of their requests had taken effect.
func (e *hashEdit) checkRoom(ctx context.Context) error {
	capacity, limited := e.capacity()
	switch {
	case !limited || len(e.hashes) <= api.MaxHashesPerRequest || e.total.List.Count+len(e.hashes) <= capacity:
		return nil
	case len(e.hashes) > capacity:
		return e.errNoRoom()
	case e.total.List.Restricted: // its hashes cannot be compared
		return nil
	}

	stored, err := e.storedHashes(ctx)
	if err != nil {
		return err
	}
	total := len(e.hashes)
	for _, h := range stored {
		if _, repeated := slices.BinarySearchFunc(e.hashes, h, hashlist.Compare); !repeated {
			total++
		}
	}
	if total > capacity {
		return e.errNoRoom()
	}
	return nil
}

func (e *hashEdit) storedHashes(ctx context.Context) ([]domain.ImageHash, error) {
	body, err := e.server.ExportHashes(ctx, e.list, 0)
	if err != nil {
		return nil, err
	}
	defer body.Close()

	stored, err := hashlist.Parse(body, hashlist.Options{})
	return stored.Hashes, err
}

func (e *hashEdit) send(ctx context.Context) error {
	e.hashes = hashlist.Distinct(e.hashes)
	if err := e.checkRoom(ctx); err != nil {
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
	stored, err := e.storedHashes(ctx)
	if err != nil {
		return err
	}
	have := hashlist.NewHashes(stored)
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
