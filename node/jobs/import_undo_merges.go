package jobs

import (
	"context"
	"slices"

	"ticketing/actors/importlog"
	"ticketing/actors/posts"
	"ticketing/domain"
)

// undoSurveys remembers, by slot, which posts an undo could delete if there were no merges.
type undoSurveys map[domain.Slot][]domain.ID

// holdsMergedThread reports whether a post must outlive an undo, because a page would otherwise lose a thread that was
// merged into it. A merged thread with a page of its own returns to that page instead.
func (u importUndoer) holdsMergedThread(ctx context.Context, id, post domain.ID, known undoSurveys) (bool, error) {
	thread := u.ReadModel.ThreadOf(post)
	if thread.Root != post {
		return false, nil
	}
	for _, merged := range thread.Merged {
		links, err := u.ReadModel.PageLinksTo(ctx, merged)
		if err != nil {
			return false, err
		}
		hasPage := func(link domain.PageLink) bool { return link.Name.Address != "" || !link.Trusted }
		if slices.ContainsFunc(links, hasPage) {
			continue
		}
		if stays, err := u.outlivesUndo(ctx, id, merged, known); stays || err != nil {
			return stays, err
		}
	}
	return false, nil
}

// outlivesUndo reports whether a page's post belongs to another import, or has comments that do.
func (u importUndoer) outlivesUndo(ctx context.Context, id, post domain.ID, known undoSurveys) (bool, error) {
	if _, ok := known[post.Slot()]; !ok {
		c, err := u.survey(ctx, importlog.Query{Import: id, Slot: post.Slot()})
		if err != nil {
			return false, err
		}
		known[post.Slot()] = c.posts
	}
	if slices.Contains(known[post.Slot()], post) {
		return false, nil
	}
	// The survey also omits a post that this undo has just deleted, so the post is read after it.
	p, err := posts.NewClient(u.System).Post(ctx, post)
	return err == nil && !p.Deleted && p.StandsForPage(), err
}
