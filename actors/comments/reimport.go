package comments

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// reimport merges a comment from an export into the stored one.
func reimport(tx *shard.Tx, have *domain.Comment, c *domain.CreateComment) domain.Created {
	s := c.Standing
	outcome := have.Reimport(s)
	switch {
	case outcome != domain.RestoreUpdated:
	case s.Deleted:
		have.Update(s)
		erase(tx, have)
	default:
		have.Update(s)
		have.Text = c.Text
		have.ShownText = s.Restored.ShownText
		have.Images = c.Images
		tx.Put(key(have.ID), have)
		tx.Emit(&domain.CommentEdited{Comment: *have, By: s.By, Restored: s.Restored, Topic: c.Topic})
	}
	return domain.Created{
		ID:        have.ID,
		CreatedAt: have.CreatedAt,
		Status:    have.Status,
		Existed:   true,
		Changed:   outcome == domain.RestoreUpdated,
		Kept:      outcome == domain.RestoreKept,
	}
}
