package content

import (
	"slices"

	"ticketing"
)

// marked puts a mark in the place of each comment that is answered on the page and that its reader cannot see. Without
// it, answers would seem to be meant for somebody else.
func marked(t *ticketing.ThreadPage) []ticketing.Comment {
	gone := make(map[ticketing.ID]ticketing.GoneComment, len(t.Gone))
	for _, m := range t.Gone {
		gone[m.ID] = m
	}
	out := make([]ticketing.Comment, 0, len(t.Comments)+len(t.Gone))
	for _, m := range t.Comments {
		first := len(out)
		for p, ok := gone[m.Parent]; ok; p, ok = gone[p.Parent] {
			delete(gone, p.ID)
			out = slices.Insert(out, first, ticketing.Comment{ID: p.ID, Post: m.Post, Parent: p.Parent,
				Content: ticketing.Content{Deleted: true}})
		}
		out = append(out, m)
	}
	return out
}
