package imports

import (
	"context"

	"ticketing/domain"
)

// An import's record is in the control service, and its rows are in other shards. A node that dies between the two
// writes loses a batch's counts. The import log commits with each row, so the counts are corrected from it: what was
// created and not removed is what the log still has.

// uncounted returns how many more records the import log has than an import's counts say.
func (g *Handlers) uncounted(ctx context.Context, id domain.ID) (d domain.ImportCounts, _ error) {
	logged, err := g.Services.ImportUndoer.Remaining(ctx, id)
	if err != nil {
		return d, err
	}
	im, err := g.Services.Imports.Import(ctx, id)
	d = domain.ImportCounts{
		Users:    logged.Users + im.Removed.Users - im.Created.Users,
		Posts:    logged.Posts + im.Removed.Posts - im.Created.Posts,
		Comments: logged.Comments + im.Removed.Comments - im.Created.Comments,
	}
	return d, err
}

// surplus returns the positive counts after multiplying them by a sign.
func surplus(c domain.ImportCounts, sign int) domain.ImportCounts {
	return domain.ImportCounts{
		Users:    max(sign*c.Users, 0),
		Posts:    max(sign*c.Posts, 0),
		Comments: max(sign*c.Comments, 0),
	}
}

// recountCreated adds the rows that were created but not counted. If there are any, a running undo starts over.
func (g *Handlers) recountCreated(ctx context.Context, id domain.ID) error {
	d, err := g.uncounted(ctx, id)
	if d = surplus(d, 1); err == nil && d != (domain.ImportCounts{}) {
		_, err = g.Services.Imports.ChangeImport(ctx,
			domain.ChangeImport{ID: id, Action: domain.ImportCount, Counts: d})
	}
	return domain.Wrap("imports.recountCreated", err)
}

// recountRemoved adds the rows that the undo deleted but did not count.
func (j *job) recountRemoved() error {
	d, err := j.uncounted(j.ctx, j.record.ID)
	if err != nil {
		return err
	}
	return j.advance(j.record.Progress, surplus(d, -1))
}
