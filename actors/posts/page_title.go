package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// titleThread publishes the new title at once, and does not mark the post as edited.
func titleThread(tx *shard.Tx, c *domain.TitleThread) (struct{}, error) {
	byStaff := c.ByStaff
	text := domain.CreatePost{Title: c.Title, Body: c.Body, Import: byStaff} // an imported page may have no body
	if err := text.Check(); err != nil {
		return struct{}{}, domain.Wrap("posts.titleThread", err)
	}

	rev, titledBy := max(c.Rev, 1), c.TitledBy

	var p domain.Post
	found := tx.Get(key(c.Thread), &p) && p.Rev == rev
	provisional := p.Embedded && p.Visible()
	if found && (provisional || (byStaff && !p.Deleted && p.StandsForPage())) {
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
