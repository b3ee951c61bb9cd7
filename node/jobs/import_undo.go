package jobs

import (
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/actors/importlog"
	"ticketing/actors/posts"
	"ticketing/domain"
)

const (
	importPoll = 500 * time.Millisecond
	undoSlots  = 32  // slots that an undo works on at once
	undoBatch  = 100 // records in one command
)

// Imports previews, runs and undoes imports while this node leads the control service.
func (r *Runner) Imports() Job {
	return Job{
		Name:  "imports",
		Every: importPoll,
		Step: func(ctx context.Context) (bool, error) {
			return r.Gateway.RunImportJob(ctx, r.DataDir)
		},
	}
}

// ImportUndoer returns the service that undoes imports.
func (r *Runner) ImportUndoer() domain.ImportUndoer { return importUndoer{r} }

// importUndoer implements domain.ImportUndoer. It works slot by slot, because a post and its comments share a slot. It
// keeps no state: deleting a record also deletes its entry in the import log, so a new run finds only what is left.
type importUndoer struct{ *Runner }

// importedContent is what an import has in one slot.
type importedContent struct {
	comments, posts         []domain.ID // to delete
	keptPosts, keptComments int
}

func (u importUndoer) content(ctx context.Context, q importlog.Query) (c importedContent, err error) {
	if c, err = u.survey(ctx, q); err != nil {
		return c, err
	}
	known := undoSurveys{q.Slot: c.posts}
	candidates := c.posts
	c.posts = nil
	for _, post := range candidates {
		switch holds, err := u.holdsMergedThread(ctx, q.Import, post, known); {
		case err != nil:
			return c, err
		case holds:
			c.keptPosts++
		default:
			c.posts = append(c.posts, post)
		}
	}
	return c, nil
}

// survey is content without regard to merges.
func (u importUndoer) survey(ctx context.Context, q importlog.Query) (c importedContent, err error) {
	imported, err := posts.NewClient(u.System).Imported(ctx, q)
	if err != nil {
		return c, err
	}
	survey, err := comments.NewClient(u.System).SurveyImport(ctx, q, imported)
	for _, n := range survey.Others {
		c.keptComments += n
	}
	c.comments = survey.Imported
	c.posts = slices.DeleteFunc(imported, func(post domain.ID) bool { return survey.Others[post] > 0 })
	c.keptPosts = len(imported) - len(c.posts)
	return c, err
}

// inSlots calls do concurrently for undoSlots slots from first, and adds up the results.
func inSlots(ctx context.Context, id domain.ID, first int,
	do func(context.Context, importlog.Query) (domain.ImportUndoPlan, error)) (sum domain.ImportUndoPlan, err error) {
	var mu sync.Mutex
	var slots errgroup.Group
	for slot := first; slot < first+undoSlots; slot++ {
		slots.Go(func() error {
			one, err := do(ctx, importlog.Query{Import: id, Slot: domain.Slot(slot)})
			mu.Lock()
			defer mu.Unlock()
			addPlan(&sum, one)
			return err
		})
	}
	err = slots.Wait()
	return sum, err
}

func addPlan(sum *domain.ImportUndoPlan, p domain.ImportUndoPlan) {
	sum.Remove.Add(p.Remove)
	sum.KeptPosts += p.KeptPosts
	sum.KeptComments += p.KeptComments
}

// PlanUndo implements domain.ImportUndoer.
func (u importUndoer) PlanUndo(ctx context.Context, id domain.ID) (plan domain.ImportUndoPlan, err error) {
	for first := 0; first < domain.Slots && err == nil; first += undoSlots {
		var part domain.ImportUndoPlan
		part, err = inSlots(ctx, id, first, u.planSlot)
		addPlan(&plan, part)
	}
	return plan, domain.Wrap("jobs.PlanUndo", err)
}

func (u importUndoer) planSlot(ctx context.Context, q importlog.Query) (plan domain.ImportUndoPlan, err error) {
	c, err := u.content(ctx, q)
	if err != nil {
		return plan, err
	}
	accounts, err := u.Users.Imported(ctx, q)
	return domain.ImportUndoPlan{
		KeptPosts:    c.keptPosts,
		KeptComments: c.keptComments,
		Remove:       domain.ImportCounts{Users: len(accounts), Posts: len(c.posts), Comments: len(c.comments)},
	}, err
}

// Remaining implements domain.ImportUndoer.
func (u importUndoer) Remaining(ctx context.Context, id domain.ID) (sum domain.ImportCounts, err error) {
	for first := 0; first < domain.Slots && err == nil; first += undoSlots {
		var part domain.ImportUndoPlan
		part, err = inSlots(ctx, id, first, u.countSlot)
		sum.Add(part.Remove)
	}
	return sum, domain.Wrap("jobs.RemainingImport", err)
}

func (u importUndoer) countSlot(ctx context.Context, q importlog.Query) (domain.ImportUndoPlan, error) {
	q.All = true
	accounts, err := u.Users.Imported(ctx, q)
	if err != nil {
		return domain.ImportUndoPlan{}, err
	}
	threads, err := posts.NewClient(u.System).Imported(ctx, q)
	if err != nil {
		return domain.ImportUndoPlan{}, err
	}
	survey, err := comments.NewClient(u.System).SurveyImport(ctx, q, nil)
	if err != nil {
		return domain.ImportUndoPlan{}, err
	}

	counts := domain.ImportCounts{Users: len(accounts), Posts: len(threads), Comments: len(survey.Imported)}
	return domain.ImportUndoPlan{Remove: counts}, nil
}

// Undo implements domain.ImportUndoer. Accounts come last, because only then is it known which ones have other content.
func (u importUndoer) Undo(ctx context.Context, id domain.ID, progress func(int, domain.ImportCounts) error) error {
	if err := u.CaughtUp(ctx); err != nil { // the read model must have the import's merges
		return domain.Wrap("jobs.UndoImport", err)
	}
	for step := 0; step < 2*domain.Slots; step += undoSlots {
		remove := u.removeContent
		if step >= domain.Slots {
			remove = u.removeAccounts
		}
		done, err := inSlots(ctx, id, step%domain.Slots, remove)
		removed := done.Remove != domain.ImportCounts{}
		if removed {
			if err := progress(100*step/(2*domain.Slots), done.Remove); err != nil {
				return err
			}
		}
		// Waiting for the read model paces the undo, and removeAccounts needs it to be current.
		if err == nil && (removed || step+undoSlots == domain.Slots) {
			err = u.CaughtUp(ctx)
		}
		if err != nil {
			return domain.Wrap("jobs.UndoImport", err)
		}
	}
	return nil
}

func (u importUndoer) removeContent(ctx context.Context, q importlog.Query) (done domain.ImportUndoPlan, err error) {
	c, err := u.content(ctx, q)
	if err == nil && len(c.comments) > 0 {
		done.Remove.Comments, err = undoRecords(ctx, q.Import, c.comments, comments.NewClient(u.System).UndoImport)
		if err == nil { // somebody may have replied in the meantime
			c, err = u.content(ctx, q)
		}
	}
	if err == nil {
		done.Remove.Posts, err = undoRecords(ctx, q.Import, c.posts, posts.NewClient(u.System).UndoImport)
	}
	return done, err
}

func (u importUndoer) removeAccounts(ctx context.Context, q importlog.Query) (done domain.ImportUndoPlan, err error) {
	accounts, err := u.Users.Imported(ctx, q)
	if err != nil {
		return done, err
	}
	var unused []domain.ID
	for _, id := range accounts {
		items, err := u.ReadModel.AuthorItemsIn(ctx, "", id)
		if err != nil {
			return done, err
		}
		if len(items.Recent) == 0 {
			unused = append(unused, id)
		}
	}
	done.Remove.Users, err = undoRecords(ctx, q.Import, unused, u.Users.UndoImport)
	return done, err
}

func undoRecords(ctx context.Context, id domain.ID, records []domain.ID,
	send func(context.Context, importlog.Undo) (int, error)) (removed int, _ error) {
	for batch := range slices.Chunk(records, undoBatch) {
		n, err := send(ctx, importlog.Undo{Import: id, Records: batch})
		removed += n
		if err != nil {
			return removed, err
		}
	}
	return removed, nil
}
