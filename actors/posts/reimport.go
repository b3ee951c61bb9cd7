package posts

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// reimport merges a post from an export into the stored one.
func reimport(tx *shard.Tx, have *domain.Post, c *domain.CreatePost) domain.Created {
	s := c.Standing
	outcome := have.Reimport(s)
	switch {
	case outcome != domain.RestoreUpdated:
	case s.Deleted:
		have.Update(s)
		erase(tx, have)
	default:
		have.Update(s)
		have.Title, have.Body, have.Tags, have.Images = c.Title, c.Body, c.Tags, c.Images
		restoreShown(have, s.Restored)
		tx.Put(key(have.ID), have)
		tx.Emit(&domain.PostEdited{Post: *have, By: s.By, Restored: s.Restored})
	}
	return domain.Created{ID: have.ID, CreatedAt: have.CreatedAt, Status: have.Status, Existed: true,
		Changed: outcome == domain.RestoreUpdated, Kept: outcome == domain.RestoreKept}
}

// restoreShown sets the texts of the earlier published revision from an export. r is nil for other imports.
func restoreShown(p *domain.Post, r *domain.Restored) {
	if r != nil {
		p.ShownTitle, p.ShownBody, p.ShownTags = r.ShownTitle, r.ShownText, r.ShownTags
	}
}
