package web

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ContentCount is the number of an author's posts and comments that a ban would remove.
type ContentCount struct {
	Posts, Comments int
	More            bool // older content was not counted
	Hidden          int  // other people's comments, which are hidden with the posts
}

// CountContent counts an author's content that is not already rejected, in one space or on the entire server.
func (g *Web) CountContent(c *edge.Call, author domain.ID, space string, serverWide bool) (ContentCount, error) {
	var items domain.AuthorItems
	var err error
	spaces := edge.SpaceSet{All: serverWide}
	if serverWide {
		items, err = g.Services.Query.AuthorItems(c.Context(), author)
	} else {
		spaces.Spaces = []string{space}
		items, err = g.Services.Query.AuthorItemsIn(c.Context(), space, author)
	}

	n := ContentCount{Posts: notRejected(items.Posts), Comments: notRejected(items.Comments), More: items.More}
	if err == nil && n.Posts > 0 {
		err = g.CountThreads(c, author, spaces, &n)
	}
	return n, err
}

func notRejected(byStatus map[string]int) int {
	return byStatus[domain.Approved.String()] + byStatus[domain.Held.String()] + byStatus[domain.Pending.String()]
}

// CountThreads counts other people's published comments on an author's posts in some spaces. It takes pages out of the
// number of posts, because a ban leaves them.
func (g *Web) CountThreads(c *edge.Call, author domain.ID, spaces edge.SpaceSet, n *ContentCount) error {
	for page, more := (domain.Page{Limit: domain.MaxLimit}), true; more; more = page.After != "" {
		own, err := g.Services.Query.OwnPosts(c.Context(), author, 0, page)
		if err != nil {
			return err
		}

		for i := range own.Posts {
			switch p := &own.Posts[i]; {
			case !spaces.Has(p.Post.Space) || (p.Post.Status == domain.Rejected && !p.Post.Visible()):
			case g.IsPage(p.Post.ID):
				n.Posts = max(0, n.Posts-1)
			case p.Comments > 0:
				n.Hidden += g.CommentsByOthers(p.Post.ID)
			}
		}
		page.After = own.Next
	}
	return nil
}

// CommentsByOthers counts the published comments that are hidden with a post, apart from its author's. A confirmation
// does without the number after a failed read.
func (g *Web) CommentsByOthers(post domain.ID) int {
	n, _ := g.Services.Pages.CommentsByOthers(post)
	return n
}
