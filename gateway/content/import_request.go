package content

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// ImportTarget says where rows go, and on whose behalf.
type ImportTarget struct {
	By     domain.ID
	Space  *domain.Space   // nil: the default space
	Import domain.ID       // the record that the rows count toward; zero: none, and they cannot be undone
	DryRun bool            // rows are checked and looked up, but nothing is written
	MapURL pageurl.Mapping // for the links of posts
}

func (t *ImportTarget) slug() string {
	if t.Space == nil {
		return domain.FirstSpace
	}
	return t.Space.Slug
}

// scoped puts a key into the namespace of the target space. A space that is deleted and created again gets a new one.
func (t *ImportTarget) scoped(key string) string {
	if t.Space == nil {
		return key
	}
	return fmt.Sprintf("\x00%s\x00%d\x00%s", t.Space.Slug, t.Space.CreatedAt.UnixMilli(), key)
}

// ImportRows takes NDJSON and creates what does not exist yet. IDs are derived from keys, so repeating a request
// changes nothing. A row's error is in its result, and does not stop the other rows.
func (g *Handlers) ImportRows(c *edge.Call) error { return g.serveImport(c, ImportTarget{}) }

// PreviewRows returns the results that ImportRows would return, and writes nothing.
func (g *Handlers) PreviewRows(c *edge.Call) error {
	return g.serveImport(c, ImportTarget{DryRun: true})
}

func (g *Handlers) serveImport(c *edge.Call, target ImportTarget) error {
	body, err := c.Body("application/x-ndjson", "application/ndjson")
	if err != nil {
		return err
	}
	if len(body) == 0 {
		return domain.Errorf(domain.BadRequest, "The request body is empty. Send one JSON object per line.")
	}
	if err := g.readImportTarget(c, &target); err != nil {
		return err
	}
	im := g.newImporter(c.Context(), target, c.At)
	if err := im.parse(body); err != nil {
		return err
	}
	err = im.run()
	out := struct {
		Items   []api.RowResult `json:"items"`
		Created int             `json:"created"`
		Failed  int             `json:"failed"`
	}{Items: edge.OrEmpty(im.results)}
	for _, r := range im.results {
		if r.Error != "" {
			out.Failed++
		} else if r.Created {
			out.Created++
		}
	}
	if !target.DryRun {
		g.Audit(c, slog.LevelInfo, "rows imported", c.Caller.User, slog.Int("created", out.Created),
			slog.Int("failed", out.Failed))
	}
	return c.Respond(&out, err)
}

// readImportTarget reads the space, mapUrl and import parameters.
func (g *Handlers) readImportTarget(c *edge.Call, target *ImportTarget) (err error) {
	if err := c.SelectSpace(""); err != nil {
		return err
	}
	if target.MapURL, err = ParseURLMapping(c.QueryAll("mapUrl")); err != nil {
		return err
	}
	target.By = c.Caller.User
	target.Space = c.Space
	id, err := c.Query("import")
	if err != nil || id == "" {
		return err
	}
	if target.Import, err = domain.ParseID(id); err != nil {
		return domain.InvalidField("import", "This is not a valid ID.")
	}
	record, err := g.Services.Imports.Import(c.Context(), target.Import)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return domain.InvalidField("import", "Import not found.")
	case err != nil:
		return domain.Wrap("content.readImportTarget", err)
	case record.Space != target.slug():
		return domain.InvalidField("space", "The import was started for a different space.")
	case record.State != domain.ImportRunning || record.Size > 0:
		return domain.Errorf(domain.Conflict, "The import no longer accepts rows: its state is %s.", record.State)
	}
	return nil
}

// ParseURLMapping is [pageurl.ParseMapping] with an error for the field mapUrl.
func ParseURLMapping(entries []string) (pageurl.Mapping, error) {
	mapping, err := pageurl.ParseMapping(entries)
	if err != nil {
		return nil, domain.InvalidField("mapUrl", "Enter at most %d mappings of the form OLD=NEW, such as "+
			"http://old.example/blog/=https://blog.example/.", pageurl.MaxMappings)
	}
	return mapping, nil
}

// ImportBatch is ImportRows for files that the server reads itself.
func (g *Handlers) ImportBatch(ctx context.Context, target ImportTarget, rows []api.Row) ([]api.RowResult, error) {
	ctx, cancel := context.WithTimeout(ctx, edge.ImportExpiry)
	defer cancel()
	im := g.newImporter(ctx, target, g.newMeta().At)
	for i, r := range rows {
		im.add(i+1, r, nil)
	}
	err := im.run()
	return im.results, err
}

func (g *Handlers) newImporter(ctx context.Context, target ImportTarget, at time.Time) *importer {
	return &importer{g: g, ctx: ctx, at: at, target: target, stored: map[*api.Row]*storedItem{}}
}

// run imports the rows. An Unavailable error means that some rows failed for a temporary reason.
func (im *importer) run() error {
	im.index()
	im.orderTies()
	im.findStored()
	im.importRows("user", im.user)
	im.filePosts()
	im.importRows("post", im.post)
	im.importRows("comment", im.comment)
	err := im.count()
	if im.busy {
		return &domain.Error{
			Kind:       domain.Unavailable,
			RetryAfter: 10 * time.Second,
			Msg:        "The server is too busy to import all rows. Send the same request again.",
		}
	}
	return err
}

// fail records a row's error. A recorded import is retried if a shard is unavailable, so a failover loses no rows.
func (im *importer) fail(row int, err error) {
	im.results[row].Error = edge.Sentence(err)
	e, ok := errors.AsType[*domain.Error](err)
	im.busy = im.busy || (ok && e.Code == domain.CodeBusy) ||
		(domain.KindOf(err) == domain.Unavailable && (im.target.DryRun || !im.target.Import.IsZero()))
}

// count adds the results to the import's record, even if the request has run out of time.
func (im *importer) count() error {
	if im.target.DryRun || im.target.Import.IsZero() {
		return nil
	}
	cmd := domain.ChangeImport{ID: im.target.Import, Action: domain.ImportCount}
	cmd.Counts.Users = int(im.signedUp.Load())
	for i, res := range im.results {
		switch typ := im.rows[i].Type; {
		case res.Changed:
			cmd.Updated++
		case res.Created && typ == "post":
			cmd.Counts.Posts++
		case res.Created && typ == "comment":
			cmd.Counts.Comments++
		}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(im.ctx), im.g.Config.RequestTimeout)
	defer cancel()
	_, err := im.g.Services.Imports.ChangeImport(ctx, cmd)
	return domain.Wrap("content.countImport", err)
}
