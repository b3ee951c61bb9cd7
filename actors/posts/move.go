package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// move changes a post's space or category. It makes no revision, so no rule runs and every decision stands.
func move(tx *shard.Tx, c *domain.MovePost) (domain.PostChange, error) {
	if err := domain.CheckCategoryIn(c.Category, c.To); err != nil {
		return domain.PostChange{}, err
	}

	var p domain.Post
	switch {
	case !tx.Get(key(c.ID), &p) || p.Deleted:
		return domain.PostChange{}, domain.Errorf(domain.NotFound, "Post not found.")
	case !c.By.Moderates(c.From):
		return domain.PostChange{}, domain.Errorf(domain.Forbidden, "Only a moderator can move a topic.")
	case p.Space == c.To && p.Category == c.Category:
		return domain.PostChange{Post: p}, nil
	case p.Space != c.From:
		return domain.PostChange{}, domain.Errorf(domain.Conflict, "This topic has just been moved to another site.")
	case p.Space == c.To:
		changeCategory(tx, &p, c)
		return domain.PostChange{Post: p}, nil
	case isMerged(tx, p.ID):
		return domain.PostChange{}, domain.Errorf(domain.Conflict,
			"This topic is merged with another one. Undo the merge before you move it.")
	}

	p.Relocation.Request = domain.CategoryRequest{}
	p.Space = c.To
	p.Category = c.Category
	p.Relocated = true
	p.Moved++
	p.Relocation.Record(c.From, tx.At())
	p.Relocation.Notify = p.Author.ID != c.By.ID && !p.Embedded
	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: p, SpaceChanged: true})
	tx.Emit(&domain.ThreadMoved{Post: p.ID, Author: p.Author.ID, Rev: p.Rev, From: c.From, To: c.To})
	return domain.PostChange{Post: p}, nil
}

// changeCategory moves a post within the default space. The author is not notified of a post's first category, because
// an owner who adds categories sorts many old topics into them.
func changeCategory(tx *shard.Tx, p *domain.Post, c *domain.MovePost) {
	p.Relocation.Request = domain.CategoryRequest{}
	p.Relocation.Notify = p.Author.ID != c.By.ID && !p.Embedded && p.Category != ""
	setCategory(tx, p, c.Category)
	tx.Emit(&domain.ThreadMoved{Post: p.ID, Author: p.Author.ID, Rev: p.Rev})
}

func setCategory(tx *shard.Tx, p *domain.Post, category string) {
	p.Relocation.At = tx.At()
	p.Category = category
	p.Moved++
	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: *p, CategoryChanged: true})
}

// MovePost implements domain.PostService.
func (c Client) MovePost(ctx context.Context, cmd domain.MovePost) (domain.PostChange, error) {
	r, pos, err := system.Command[domain.PostChange](ctx, c.sys, Name, cmd.ID.Slot(), opMove, &cmd)
	r.Position = pos
	return r, err
}
