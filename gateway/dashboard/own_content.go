package dashboard

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/outsider"
)

// ownPosts lists the caller's posts. Those in spaces that the caller cannot read have only the caller's own words.
func (g *Handlers) ownPosts(c *edge.Call, only domain.Status, p domain.Page) (domain.FeedPage, error) {
	found, err := g.Services.Query.OwnPosts(c.Context(), c.Caller.User, only, p)
	canRead := c.SpaceReader().CanRead
	for i := range found.Posts {
		if post := &found.Posts[i].Post; canRead(post.Space) {
			c.ApplyAutoLock(post)
		} else {
			found.Posts[i] = domain.FeedPost{Post: outsider.Post(*post), ActiveAt: post.CreatedAt}
		}
	}
	return found, err
}

// ownComment is one of the caller's comments.
type ownComment struct {
	domain.Comment
	ThreadStatus api.ThreadStatus
}

// Reachable reports whether the comment's thread is one that its author can open.
func (m ownComment) Reachable() bool { return !m.Inaccessible && m.ThreadStatus == "" }

func (m ownComment) toAPI() api.Comment {
	out := edge.CommentOf(&m.Comment)
	out.ThreadStatus = m.ThreadStatus
	return out
}

// ownComments is ownPosts for comments. Those of a deleted thread are neither published nor waiting for a review, so
// only the unfiltered list has them.
func (g *Handlers) ownComments(c *edge.Call, only domain.Status, p domain.Page) (own []ownComment, next string,
	err error) {
	found, err := g.Services.Query.OwnComments(c.Context(), c.Caller.User, only, p)
	canRead := c.SpaceReader().CanRead
	for _, comment := range found.Comments {
		if !canRead(comment.Space) {
			comment = outsider.Comment(comment)
		}
		if thread := c.ThreadStatus(comment.Post); only == 0 || thread != api.ThreadDeleted {
			own = append(own, ownComment{comment, thread})
		}
	}
	return own, found.Next, err
}
