package dashboard

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ownPosts lists the caller's posts. Those in spaces that the caller cannot read have only the caller's own words.
func (g *Handlers) ownPosts(c *edge.Call, only domain.Status, p domain.Page) (domain.FeedPage, error) {
	found, err := g.Services.Query.OwnPosts(c.Context(), c.Who.User, only, p)
	canRead := c.SpaceReader()
	for i := range found.Posts {
		if post := &found.Posts[i].Post; canRead(post.Space) {
			c.ApplyAutoLock(post)
		} else {
			found.Posts[i] = domain.FeedPost{Post: post.ForOutsider(), ActiveAt: post.CreatedAt}
		}
	}
	return found, err
}

// ownComments is ownPosts for comments.
func (g *Handlers) ownComments(c *edge.Call, only domain.Status, p domain.Page) (domain.CommentPage, error) {
	found, err := g.Services.Query.OwnComments(c.Context(), c.Who.User, only, p)
	canRead := c.SpaceReader()
	for i, comment := range found.Comments {
		if !canRead(comment.Space) {
			found.Comments[i] = comment.ForOutsider()
		}
	}
	return found, err
}
