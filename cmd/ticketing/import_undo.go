package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// recordedImport sends rows as one import that can be undone. It records the import before the first batch, so that a
// file that cannot be read leaves no record.
type recordedImport struct {
	api   *client.Client
	about client.NewImport

	started bool
	id      domain.ID
}

// Import implements upload.Server.
func (r *recordedImport) Import(ctx context.Context, rows []client.Row) ([]client.RowResult, error) {
	if !r.started {
		if err := r.start(ctx); err != nil {
			return nil, err
		}
	}
	return r.api.ImportInto(ctx, r.id, rows)
}

func (r *recordedImport) start(ctx context.Context) error {
	im, err := r.api.StartImport(ctx, r.about)
	r.started = err == nil
	r.id = im.ID
	return err
}

func hasStatus(err error, status int) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && e.Status == status
}

// finish returns the ID for an undo, which is zero if the import created nothing.
func (r *recordedImport) finish(ctx context.Context) (domain.ID, error) {
	if r.id.IsZero() {
		return r.id, nil
	}
	im, err := r.api.FinishImport(ctx, r.id)
	if im.Created == (domain.ImportCounts{}) {
		im.ID = domain.ID{}
	}
	return im.ID, err
}

// previewedImport sends rows for a dry run.
type previewedImport struct{ api *client.Client }

// Import implements upload.Server.
func (p previewedImport) Import(ctx context.Context, rows []client.Row) ([]client.RowResult, error) {
	return p.api.PreviewImport(ctx, rows)
}

func importCounts(c domain.ImportCounts) string {
	return fmt.Sprintf("%s, %s, %s", plural(c.Comments, "comment"), plural(c.Posts, "post"), plural(c.Users, "user"))
}

func (a *app) importList() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{Use: "list", Short: "List imports, newest first", Args: between(0, 0)}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return withServer(c, func(c *cobra.Command, api *client.Client, _ []string) error {
		all, err := api.Imports(c.Context())
		if err != nil {
			return err
		}
		if asJSON {
			return a.json(all)
		}
		var rows [][]string
		for _, im := range all {
			rows = append(rows, []string{im.ID.String(), im.CreatedAt.UTC().Format("2006-01-02 15:04"),
				string(im.State), cmp.Or(im.Space, "-"), display.Printable(im.Name), importCounts(im.Created)})
		}
		return a.table([]string{"ID", "STARTED (UTC)", "STATE", "SPACE", "NAME", "CREATED"}, rows)
	})
}

type undoCommand struct {
	*app
	yes, dryRun bool
}

func (a *app) importUndo() *cobra.Command {
	var r remote
	u := undoCommand{app: a}
	c := &cobra.Command{
		Use:   "undo ID",
		Short: "Delete everything that an import created",
		Args:  between(1, 1),
		Long: `Delete the comments, posts and unclaimed accounts that an import created. Comments that were added
since are kept, and so are the posts that they are on. Nobody is notified, and the same file can be
imported again afterward. The undo runs on the server, and continues if you interrupt the command.`,
	}
	r.flags(c)
	c.Flags().BoolVarP(&u.yes, "yes", "y", false, "do not ask for confirmation; required without a terminal")
	c.Flags().BoolVar(&u.dryRun, "dry-run", false, "only print what would be deleted and kept")
	c.RunE = func(c *cobra.Command, args []string) error {
		id, err := domain.ParseID(args[0])
		if err != nil {
			return fmt.Errorf("%.40q is not the ID of an import; see ticketing import list", args[0])
		}
		api, err := r.connect(c.Context())
		if err != nil {
			return err
		}
		return u.run(c.Context(), api, id)
	}
	return c
}

func (u *undoCommand) run(ctx context.Context, api *client.Client, id domain.ID) error {
	im, err := api.ImportByID(ctx, id)
	if err != nil {
		return err
	}
	plan, err := api.PlanImportUndo(ctx, id)
	if err != nil {
		return err
	}
	u.printPlan(&im, &plan)
	if u.dryRun {
		return nil
	}
	if !u.yes && !confirm(u.in, u.err, "Undo this import?") {
		return errors.New("nothing was deleted; pass --yes to undo without a question")
	}
	bar := u.progress(100, "undoing", "%")
	shown := 0
	im, err = api.UndoImport(ctx, id)
	for tick := time.Tick(200 * time.Millisecond); err == nil && im.State == domain.ImportUndoing; {
		<-tick
		im, err = api.ImportByID(ctx, id)
		bar.add(max(0, im.Progress-shown))
		shown = max(shown, im.Progress)
	}
	bar.done()
	if err != nil {
		return err
	}
	if im.State == domain.ImportFailed {
		return fmt.Errorf("%s Run this command again to continue", display.Printable(im.Error))
	}
	_, err = fmt.Fprintf(u.out, "Undone. Deleted %s.\n", importCounts(im.Removed))
	return err
}

func (u *undoCommand) printPlan(im *domain.Import, plan *domain.ImportUndoPlan) {
	fmt.Fprintf(u.out, "Undoing %s deletes %s, %s and up to %s, including later edits, likes and moderation.\n",
		display.Printable(im.Name), plural(plan.Remove.Comments, "comment"), plural(plan.Remove.Posts, "post"),
		plural(plan.Remove.Users, "unclaimed account"))
	if plan.KeptComments > 0 {
		fmt.Fprintf(u.out, "It keeps %s from members or other imports, and %s with such comments. "+
			"A deleted comment with replies becomes a placeholder.\n",
			plural(plan.KeptComments, "comment"), plural(plan.KeptPosts, "imported post"))
	}
	if im.Updated > 0 {
		fmt.Fprintf(u.out, "Changes to %s from earlier imports are not reverted.\n", plural(im.Updated, "item"))
	}
}
