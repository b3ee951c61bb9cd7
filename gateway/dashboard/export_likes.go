package dashboard

import (
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// exportedLike is the user's like of a comment, or of the post if there is no CommentID.
type exportedLike struct {
	PostID    domain.ID `json:"postId"`
	CommentID domain.ID `json:"commentId,omitzero"`
	CreatedAt time.Time `json:"createdAt"`
}

// exportLikes adds the user's likes.
func (g *Handlers) exportLikes(c *edge.Call, out *personalData) error {
	return eachPage(func(p domain.Page) (string, error) {
		page, err := g.Services.Likes.UserLikes(c.Context(), c.Caller.User, p)
		for _, l := range page.Likes {
			like := exportedLike{PostID: l.Post, CreatedAt: l.At}
			if !l.OfPost() {
				like.CommentID = l.Item
			}
			out.Likes = append(out.Likes, like)
		}
		return page.Next, err
	})
}
