package domain

// A CategoryRequest is an author's change of their topic's category. Rules can depend on the category, so the change is
// part of an edit, and applies only once that edit or a later one is published.
type CategoryRequest struct {
	Rev  uint32 `cbor:"1,keyasint"` // of the edit; 0 if there is no request
	From string `cbor:"2,keyasint,omitempty"`
	To   string `cbor:"3,keyasint,omitempty"`
}

// CategoryAt returns the category that the post has while a revision is published.
func (p *Post) CategoryAt(rev uint32) string {
	switch r := p.Relocation.Request; {
	case r.Rev == 0:
		return p.Category
	case rev < r.Rev:
		return r.From
	default:
		return r.To
	}
}

// CheckCategoryEditor returns an error unless a principal's edit can change the post's category.
func (p *Post) CheckCategoryEditor(by Principal) error {
	movedByModerator := !p.Relocation.At.IsZero() && p.Relocation.Request.Rev == 0
	switch {
	case p.Space != FirstSpace:
		return InvalidField("category", "Only topics of the main forum have a category.")
	case p.Author.ID != by.ID:
		return InvalidField("category", "To change the category of someone else’s topic, move the topic.")
	case movedByModerator && !by.Moderates(p.Space):
		return InvalidField("category", "A moderator moved this topic, so you cannot change its category.")
	}
	return nil
}
