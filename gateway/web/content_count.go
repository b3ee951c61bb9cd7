package web

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ContentCount is the number of an author's posts and comments that a ban would remove.
type ContentCount struct {
	Posts, Comments int
	More            bool // older content was not counted
}

// CountContent counts an author's content that is not already rejected, in one space or on the entire server.
func (g *Web) CountContent(c *edge.Call, author domain.ID, space string, serverWide bool) (ContentCount, error) {
	var items domain.AuthorItems
	var err error
	if serverWide {
		items, err = g.Services.Query.AuthorItems(c.Context(), author)
	} else {
		items, err = g.Services.Query.AuthorItemsIn(c.Context(), space, author)
	}
	return ContentCount{notRejected(items.Posts), notRejected(items.Comments), items.More}, err
}

func notRejected(byStatus map[string]int) int {
	return byStatus[domain.Approved.String()] + byStatus[domain.Held.String()] + byStatus[domain.Pending.String()]
}
