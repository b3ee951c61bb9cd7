package expiry

import (
	"context"
	"slices"

	"ticketing/domain"
)

// deleteUnusedPage deletes the post and the links that a comment on another site has created, once spam was all that
// the page ever had. The spammer has chosen the page's path.
func (b *batch) deleteUnusedPage(ctx context.Context, id domain.ID) error {
	if id.IsZero() || id.Timeless() {
		return nil
	}
	post, err := b.Posts.Post(ctx, id)
	if err != nil || !post.Embedded {
		return err
	}

	links, err := b.Query.PageLinksTo(ctx, id)
	if err != nil {
		return err
	}
	if !post.Deleted { // otherwise a batch was interrupted before it removed the links
		if deleted, err := b.deletePageIfUnused(ctx, &post, links); !deleted {
			return err
		}
	}

	for _, link := range links {
		unlink := domain.LinkPage{Meta: b.meta(), Link: domain.PageLink{Name: link.Name}, Replaces: id}
		if _, _, err := b.Posts.LinkPage(ctx, unlink); err != nil {
			return err
		}
	}
	return nil
}

// deletePageIfUnused locks the page before its last look, so that no comment is acknowledged and then deleted with it.
func (b *batch) deletePageIfUnused(ctx context.Context, post *domain.Post, links []domain.PageLink) (bool, error) {
	linkedByStaff := slices.ContainsFunc(links, func(link domain.PageLink) bool { return link.Trusted })
	if linkedByStaff || len(b.Query.ThreadOf(post.ID).Posts()) > 1 {
		return false, nil
	}
	if used, err := b.pageHasComments(ctx, post.ID); used || err != nil {
		return false, err
	}
	state, err := b.Comments.ItemState(ctx, post.ID, post.ID, domain.ID{})
	if err != nil || state.Thread != (domain.ThreadState{}) { // staff have closed or opened it
		return false, err
	}

	if err := b.changeLock(ctx, post, domain.LockThread); err != nil {
		return false, err
	}
	used, err := b.pageHasComments(ctx, post.ID)
	if err == nil && !used {
		err = b.Posts.Expire(ctx, domain.ExpireItem{ID: post.ID, Moved: post.Moved, Page: true})
	}
	if err == nil && !used {
		return true, nil
	}

	unlockErr := b.changeLock(ctx, post, domain.UnlockThread)
	if err == nil || domain.KindOf(err) == domain.Conflict {
		err = unlockErr
	}
	return false, err
}

func (b *batch) pageHasComments(ctx context.Context, post domain.ID) (bool, error) {
	if err := b.AwaitCurrent(ctx); err != nil {
		return false, err
	}
	return b.Query.HasUndeletedComments(post)
}

func (b *batch) changeLock(ctx context.Context, post *domain.Post, action domain.ThreadAction) error {
	_, err := b.Comments.ChangeThread(ctx, domain.ChangeThread{
		Meta:     b.meta(),
		Post:     post.Ref(),
		By:       domain.Principal{Roles: domain.RoleModerator},
		Action:   action,
		Imported: true, // webhooks must not report it as a moderator's action
	})
	return err
}

func (b *batch) meta() domain.Meta { return domain.Meta{At: b.Now().UTC()} }
