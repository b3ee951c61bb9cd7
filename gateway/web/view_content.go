package web

import "ticketing/domain"

// With returns the view with other data, for a template that belongs to another page.
func (v *View) With(data any) *View {
	part := *v
	part.Data = data
	return &part
}

// IsPage reports whether a post stands for a page of another site, and so is not listed as content.
func (v *View) IsPage(post domain.ID) bool { return v.web.IsPage(post) }

// CommentLink returns where staff see a comment in its context.
func (v *View) CommentLink(post, comment domain.ID) string {
	return v.web.StaffLink(v.call.Context(), domain.KindComment, comment, post)
}

// HiddenWith counts other people's comments that are hidden with the posts among some items.
func (v *View) HiddenWith(items []domain.ID) (n int) {
	for _, id := range items {
		n += v.web.CommentsByOthers(id)
	}
	return n
}
