package content

import (
	"slices"

	"ticketing/domain"
)

// marked puts a mark in the place of each comment that is answered on the page and that its reader cannot see. Without
// it, answers would seem to be meant for somebody else.
func marked(t *domain.ThreadPage) []domain.Comment {
	gone := make(map[domain.ID]domain.GoneComment, len(t.Gone))
	for _, m := range t.Gone {
		gone[m.ID] = m
	}
	out := make([]domain.Comment, 0, len(t.Comments)+len(t.Gone))
	for _, m := range t.Comments {
		first := len(out)
		for p, ok := gone[m.Parent]; ok; p, ok = gone[p.Parent] {
			delete(gone, p.ID)
			out = slices.Insert(out, first, domain.Comment{ID: p.ID, Post: m.Post, Parent: p.Parent,
				Content: domain.Content{Deleted: true}})
		}
		out = append(out, m)
	}
	return out
}
