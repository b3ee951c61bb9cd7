package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// titleThread publishes the new title at once, and does not mark the post as edited.
func titleThread(tx *shard.Tx, c *domain.TitleThread) (struct{}, error) {
	if err := domain.NeedsFormat(tx.Format(), domain.Format7); err != nil {
		return struct{}{}, err
	}
	if err := domain.CheckPost(c.Title, c.Body); err != nil {
		return struct{}{}, domain.Wrap("posts.titleThread", err)
	}

	rev, titledBy := max(c.Rev, 1), c.TitledBy
	if tx.Format() < domain.Format10 {
		rev, titledBy = 1, domain.ID{}
	}

	var p domain.Post
	if tx.Get(key(c.Thread), &p) && p.Embedded && p.Rev == rev && p.Visible() {
		p.TitledBy = titledBy
		p.Title = c.Title
		p.Body = c.Body
		by := p.Correct(&domain.Standing{By: p.Author.ID, Status: domain.Approved})
		tx.Put(key(p.ID), p)
		tx.Emit(&domain.PostEdited{Post: p, By: by})
	}
	return struct{}{}, nil
}

// TitleThread implements domain.PageLinkService.
func (c Client) TitleThread(ctx context.Context, cmd domain.TitleThread) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Thread.Slot(), opTitleThread, &cmd)
	return pos, err
}
