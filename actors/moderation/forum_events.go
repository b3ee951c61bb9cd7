package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// postCreated marks a new post's images as used, and moderates it. An imported post keeps the decisions that came with
// it instead.
func (s *service) postCreated(tx *shard.Tx, _ *domain.Event, e *domain.PostCreated) error {
	usePostImages(tx, &e.Post)
	item := postItem(&e.Post, e.Post.CreatedAt, nil)
	if imported := !e.By.IsZero(); imported {
		s.profiles.changed()
		restoreDecisions(tx, item, &e.Post.Content, e.By, e.Restored)
		return nil
	}

	e.Email.AddTo(item)
	return s.moderateOnce(tx, &evaluation{item: item, source: forumContent})
}

// postEdited moderates a new revision of a post. The same event also announces a move, new tags, a moderator's removal,
// an erased original and a change by an import, none of which runs the rules.
func (s *service) postEdited(tx *shard.Tx, ev *domain.Event, e *domain.PostEdited) error {
	p := &e.Post
	switch {
	case e.SpaceChanged:
		return itemMoved(tx, ev, &domain.ItemMoved{Subject: p.ID, Author: p.Author.ID, Space: p.Space})
	case e.OriginalErased:
		s.eraseOriginal(tx, p.Author.ID, p.ID, &p.Content)
		return nil
	case e.CategoryChanged:
		return nil
	case e.TagsChanged: // there is no new revision
		trackStaffTags(tx, e)
		return nil
	case e.Removal != nil:
		return s.recordRemoval(tx, &domain.Decision{
			Kind:    domain.KindPost,
			Subject: p.ID,
			Rev:     p.Rev,
			Author:  p.Author.ID,
			At:      p.ReviewedAt,
			Space:   p.Space,
		}, e.Removal)
	}

	usePostImages(tx, p)
	if e.Restored != nil {
		replaceDecisions(tx, postItem(p, p.CreatedAt, e.Topic), &p.Content, e.By, e.Restored)
		return nil
	}
	if imported := !e.By.IsZero(); imported {
		recordImportedDecision(tx, postItem(p, p.CreatedAt, e.Topic), &p.Content, e.By)
		return nil
	}

	item := postItem(p, writtenAt(&p.Content), e.Topic)
	e.Email.AddTo(item)
	trackStaffTags(tx, e)
	addCurrentTags(tx, item, nil)
	return s.moderateEdit(tx, item, p.Amendment)
}

// commentCreated marks a new comment's images as used, and moderates it. An imported comment keeps the decisions that
// came with it instead.
func (s *service) commentCreated(tx *shard.Tx, _ *domain.Event, e *domain.CommentCreated) error {
	c := &e.Comment
	useCommentImages(tx, c)
	item := withTopic(commentItem(c, c.CreatedAt), e.Topic)
	if imported := !e.By.IsZero(); imported {
		s.profiles.changed()
		restoreDecisions(tx, item, &c.Content, e.By, e.Restored)
		return nil
	}

	e.Email.AddTo(item)
	markOnTopic(item, e.OnTopicLink)
	omitQuotes(item, c, e.Quotes, e.Attributions)

	// Nearly all comments can skip the lookup in moderateOnce: the event is not a redelivery, and the ID is as new as the
	// event, so no import has used it.
	if tx.InOrder() && item.ID.Time().Equal(tx.At()) {
		return s.moderate(tx, &evaluation{item: item, source: forumContent, newItem: surelyUndecided(tx, e)})
	}
	return s.moderateOnce(tx, &evaluation{item: item, source: forumContent})
}

// commentEdited moderates a new revision of a comment. The same event also announces a moderator's removal, an erased
// original and a change by an import, none of which runs the rules.
func (s *service) commentEdited(tx *shard.Tx, _ *domain.Event, e *domain.CommentEdited) error {
	c := &e.Comment
	if e.OriginalErased {
		s.eraseOriginal(tx, c.Author.ID, c.ID, &c.Content)
		return nil
	}
	if e.Removal != nil {
		return s.recordRemoval(tx, &domain.Decision{
			Kind:    domain.KindComment,
			Subject: c.ID,
			Rev:     c.Rev,
			Author:  c.Author.ID,
			At:      c.ReviewedAt,
			Post:    c.Post,
			Space:   c.Space,
		}, e.Removal)
	}

	useCommentImages(tx, c)
	if e.Restored != nil {
		replaceDecisions(tx, withTopic(commentItem(c, c.CreatedAt), e.Topic), &c.Content, e.By, e.Restored)
		return nil
	}
	if imported := !e.By.IsZero(); imported {
		recordImportedDecision(tx, withTopic(commentItem(c, c.CreatedAt), e.Topic), &c.Content, e.By)
		return nil
	}

	item := withTopic(commentItem(c, writtenAt(&c.Content)), e.Topic)
	markOnTopic(item, e.OnTopicLink)
	omitQuotes(item, c, e.Quotes, e.Attributions)
	e.Email.AddTo(item)
	return s.moderateEdit(tx, item, c.Amendment)
}

// postDeleted erases a deleted post's text from its decisions and their evidence.
func (s *service) postDeleted(tx *shard.Tx, _ *domain.Event, e *domain.PostDeleted) error {
	return s.withdraw(tx, &domain.Withdrawn{
		Kind:         domain.KindPost,
		Subject:      e.Post.ID,
		Author:       e.Post.Author.ID,
		ImportUndone: e.Post.ImportUndone,
		Imported:     e.Post.LastChangedByImport(),
	})
}

// commentDeleted erases a deleted comment's text from its decisions and their evidence.
func (s *service) commentDeleted(tx *shard.Tx, _ *domain.Event, e *domain.CommentDeleted) error {
	return s.withdraw(tx, &domain.Withdrawn{
		Kind:         domain.KindComment,
		Subject:      e.Comment.ID,
		Author:       e.Comment.Author.ID,
		ImportUndone: e.Comment.ImportUndone,
		Imported:     e.Comment.LastChangedByImport(),
	})
}

// moderateEdit moderates a new revision of a post or a comment. amendment is nil unless a moderator wrote it.
func (s *service) moderateEdit(tx *shard.Tx, item *domain.Item, amendment *domain.Amendment) error {
	if amendment == nil {
		addOpenReports(tx, item)
	}
	return s.moderateOnce(tx, &evaluation{item: item, source: forumContent, amendment: amendment})
}

// moderateOnce moderates a revision unless it already has its first decision, so a repeated event changes nothing.
func (s *service) moderateOnce(tx *shard.Tx, e *evaluation) error {
	if tx.Has(firstDecisionKey(e.item)) {
		return nil
	}
	return s.moderate(tx, e)
}

// relay emits another service's event again, such as a lock, pin or move. The hooks and posts services read
// the events about content only from the moderation log.
func relay[E domain.EventData](tx *shard.Tx, _ *domain.Event, e E) error {
	tx.Emit(e)
	return nil
}
