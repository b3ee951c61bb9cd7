package posts

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// reimport merges a post from an export into the stored one.
func reimport(tx *shard.Tx, have *domain.Post, c *domain.CreatePost) domain.Created {
	s := c.Standing
	authorDeleted := c.Remains != 0
	outcome := have.ReimportPost(s, authorDeleted)
	if outcome == domain.RestoreUnchanged && authorDeleted == have.Disowned() && refiledAtSource(have, c) {
		outcome = domain.RestoreUpdated
	}
	switch {
	case outcome != domain.RestoreUpdated:
	case authorDeleted && !have.Disowned():
		have.Update(&domain.Standing{Deleted: true, Restored: s.Restored})
		disown(tx, have, c.Remains, fieldsOf(c))
	case s.Deleted:
		have.Update(s)
		erase(tx, have, domain.RemainsIfAnswered)
	default:
		have.Update(s)
		have.SetPublicFields(fieldsOf(c))
		restoreShown(have, s.Restored)
		if have.Space == c.Space {
			have.Category = c.Category
			have.Relocation.Request = domain.CategoryRequest{}
		}
		tx.Put(key(have.ID), have)
		tx.Emit(&domain.PostEdited{Post: *have, By: s.By, Restored: s.Restored})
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

// refiledAtSource reports whether a later export has other tags or another category for the same revision, and nothing
// has changed here.
func refiledAtSource(have *domain.Post, c *domain.CreatePost) bool {
	r := c.Standing.Restored
	hasTags := r.Digest != 0 // the first version of the export format has neither
	return hasTags && !have.Deleted && have.LastChangedByImport() && r.ExportedAt.After(have.Baseline.ExportedAt) &&
		r.Rev == have.Rev && (c.Tags != have.Tags || r.ShownTags != have.ShownTags || c.Category != have.Category)
}

// importedFiling returns the category and the tags that a post has after a repeated import of its row. A row without
// them changes nothing, and the choices of moderators and rules stay.
func importedFiling(have *domain.Post, c *domain.CreatePost) (category string, tags domain.Tags) {
	category = have.Category
	tags = have.Tags

	if c.Category != "" && have.Relocation.At.IsZero() {
		category = c.Category
	}
	rulesMayTag := c.Standing == nil
	if c.Tags != "" && !have.Retagged && (tags == "" || !rulesMayTag) {
		tags = c.Tags
	}
	return category, tags
}

// restoreShown sets the texts of the earlier published revision from an export. r is nil for other imports.
func restoreShown(p *domain.Post, r *domain.Restored) {
	if r != nil {
		p.ShownTitle = r.ShownTitle
		p.ShownBody = r.ShownText
		p.ShownTags = r.ShownTags
	}
}
