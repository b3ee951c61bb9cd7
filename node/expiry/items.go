package expiry

import (
	"context"

	"ticketing/actors/control"
	"ticketing/domain"
)

// An item is a post or a comment, as its service has it.
type item struct {
	domain.Content
	author domain.ID
	post   domain.ID // of a comment
	expire func(context.Context, domain.ExpireItem) error
}

func (j *Job) readItem(ctx context.Context, e control.ExpiryEntry) (item, error) {
	if e.Kind == domain.KindPost {
		p, err := j.Posts.Post(ctx, e.ID)
		return item{p.Content, p.Author.ID, domain.ID{}, j.Posts.Expire}, err
	}
	c, err := j.Comments.Comment(ctx, e.ID)
	return item{c.Content, c.Author.ID, c.Post, j.Comments.Expire}, err
}

func (b *batch) handleItem(ctx context.Context, e control.ExpiryEntry) error {
	it, err := b.readItem(ctx, e)
	if err != nil {
		return err
	}
	if it.Deleted && e.Notice != nil && it.Moved == e.Notice.Moved+1 { // by a batch that was interrupted
		return b.finishDeletion(ctx, e, &it)
	}

	class, err := b.examine(ctx, e, &it)
	if err != nil || class == spared {
		return err
	}

	switch {
	case it.Rev != e.Rev:
		e.Rev = it.Rev
		b.restartPeriod(e)
	case e.Notice == nil || e.Notice.Moved != it.Moved:
		b.giveNotice(e, it.Moved)
		if class == unreviewedSpam {
			b.unreviewed[it.Space] = true
		}
	case b.Now().Sub(e.WrittenAt) < b.Period-Interval: // the wall clock was ahead when retention was turned on
		b.restartPeriod(e)
	default:
		return b.deleteItem(ctx, e, &it)
	}
	return nil
}

// examine asks every service that may have a reason to spare an item. Tickets come last, because they are the most
// likely to change.
func (b *batch) examine(ctx context.Context, e control.ExpiryEntry, it *item) (class, error) {
	if !it.Withheld() || it.Roles.Moderates() {
		return spared, nil
	}
	if it.FromImport() { // it was moderated elsewhere, and its reports, appeals and notes did not come with it
		return spared, nil
	}
	if e.Kind == domain.KindPost {
		if discussed, err := b.Query.HasComments(e.ID); discussed || err != nil {
			return spared, err
		}
	}

	decisions, err := b.Moderation.Decisions(ctx, it.author, e.ID)
	if err != nil {
		return spared, err
	}
	class := classify(decisions, b.Site())
	if class == spared {
		return spared, nil
	}

	training, err := b.trainingIn(ctx, it.Space)
	if err != nil || training.uses(decisions) {
		return spared, err
	}
	if disputed, err := b.Tickets.Spares(ctx, it.author, e.ID); disputed || err != nil {
		return spared, err
	}
	return class, nil
}

func (b *batch) deleteItem(ctx context.Context, e control.ExpiryEntry, it *item) error {
	err := it.expire(ctx, domain.ExpireItem{ID: e.ID, Moved: it.Moved})
	if domain.KindOf(err) == domain.Conflict {
		b.withdrawNotice(e)
		return nil
	}
	if err != nil {
		return err
	}

	b.deletedItems++
	return b.finishDeletion(ctx, e, it)
}

// finishDeletion erases a deleted item's tickets and its unused page, and makes its author due, who may have nothing
// else now.
func (b *batch) finishDeletion(ctx context.Context, e control.ExpiryEntry, it *item) error {
	author := it.author
	if err := b.Tickets.Expire(ctx, author, e.ID); err != nil {
		return err
	}
	if err := b.deleteUnusedPage(ctx, it.post); err != nil && domain.KindOf(err) != domain.NotFound {
		return err
	}

	u, err := b.Users.User(ctx, author)
	if err != nil {
		return err
	}

	due := control.ExpiryEntry{ID: author, Since: e.Since, Notice: e.Notice}
	if u.Guest {
		b.change.Put = append(b.change.Put, due)
	} else { // a member keeps the rest of their own period, in which they may return
		b.change.Add = append(b.change.Add, due)
	}
	return nil
}
