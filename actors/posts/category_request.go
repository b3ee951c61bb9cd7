package posts

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// changesCategory reports whether an edit has another category than the post's newest revision.
func changesCategory(p *domain.Post, c *domain.EditPost) bool {
	return c.Category != nil && *c.Category != p.CategoryAt(p.Rev)
}

// requestCategory records an edit's change of the category, if any, for the revision that is about to begin.
func requestCategory(p *domain.Post, c *domain.EditPost) error {
	if !changesCategory(p, c) {
		return nil
	}
	if err := p.CheckCategoryEditor(c.By); err != nil {
		return err
	}

	p.Relocation.Request = domain.CategoryRequest{Rev: p.Rev + 1, From: p.Category, To: *c.Category}
	return nil
}

// editedTopic returns the facts with which rules evaluate a new revision, or nil if the post has them all.
func editedTopic(p *domain.Post, c *domain.EditPost) *domain.TopicFacts {
	if category := p.CategoryAt(p.Rev); c.Topic == nil && category != p.Category {
		return &domain.TopicFacts{Category: category}
	}
	return c.Topic
}

// applyCategoryRequest gives a post the category of its published revision, after a decision or its undo.
func applyCategoryRequest(tx *shard.Tx, p *domain.Post) {
	category := p.CategoryAt(p.ShownRev)
	if !p.Visible() || category == p.Category {
		return
	}

	p.Relocation.Notify = false
	setCategory(tx, p, category)
}
