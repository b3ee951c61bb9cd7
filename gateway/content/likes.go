package content

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Like adds the caller's like to the post or comment in the path.
func (g *Handlers) Like(c *edge.Call) error { return g.serveLike(c, true) }

// Unlike removes the caller's like from the post or comment in the path.
func (g *Handlers) Unlike(c *edge.Call) error { return g.serveLike(c, false) }

func (g *Handlers) serveLike(c *edge.Call, liked bool) error {
	post, err := c.ID("post")
	item := post
	if err == nil && c.UserValue("comment") != nil {
		if item, err = c.ID("comment"); item == post {
			err = edge.NotFound()
		}
	}
	if err != nil {
		return err
	}
	result, err := g.SetLike(c, post, item, liked)
	if err != nil {
		return err
	}
	return c.Reply(200, api.Likes{Likes: int(result.Likes), Liked: liked})
}

// SetLike adds or removes the caller's like of a comment, or of the post if item is post. The request must be in the
// post's space.
func (g *Handlers) SetLike(c *edge.Call, post, item domain.ID, liked bool) (result domain.LikeResult, err error) {
	if err := c.Needs(domain.Format6); err != nil {
		return result, err
	}
	cmd := domain.SetLike{Like: domain.Like{Post: post, Item: item, User: c.Who.User}, Liked: liked}
	if cmd.Meta, err = c.Meta(); err != nil {
		return result, err
	}
	result, err = g.sendLike(c, cmd)
	if c.Outsider { // former members can remove their likes, but learn nothing about the space
		if result.Likes = 0; !result.Changed && domain.KindOf(err) != domain.Unavailable {
			return result, edge.NotFound()
		}
	}
	if err != nil {
		return result, domain.Wrap("gateway.SetLike", err)
	}
	c.SetPosition(result.Position)
	return result, nil
}

// sendLike retries with the post's current state if the comments shard has not heard of its publication yet.
func (g *Handlers) sendLike(c *edge.Call, cmd domain.SetLike) (domain.LikeResult, error) {
	result, err := g.Services.ThreadState.SetLike(c.Context(), cmd)
	if domain.KindOf(err) != domain.NotFound {
		return result, err
	}
	post, postErr := g.Services.Posts.Post(c.Context(), cmd.Like.Post)
	if domain.KindOf(postErr) == domain.Unavailable {
		return result, postErr
	}
	if postErr != nil || !post.Visible() {
		return result, err
	}
	cmd.Known = new(post.Ref())
	return g.Services.ThreadState.SetLike(c.Context(), cmd)
}

// likedItems returns the IDs that the caller likes among a post and its comments.
func (g *Handlers) likedItems(c *edge.Call, post domain.ID) (map[domain.ID]bool, error) {
	if c.Who == nil || g.Services.Likes == nil {
		return nil, nil
	}
	return g.Services.Likes.LikedItems(c.Context(), c.Who.User, post)
}

// markLiked sets Liked on those of a post and its comments that the caller likes.
func (g *Handlers) markLiked(c *edge.Call, post *domain.Post, comments []domain.Comment) error {
	liked, err := g.likedItems(c, post.ID)
	post.Liked = liked[post.ID]
	for i := range comments {
		comments[i].Liked = liked[comments[i].ID]
	}
	return err
}

// markLikedRows is markLiked for a comment tree, whose rows may come from threads that were merged into it.
func (g *Handlers) markLikedRows(c *edge.Call, t *domain.TreePage) error {
	post := &t.Post.Post
	liked, err := g.likedItems(c, post.ID)
	if liked == nil || err != nil {
		return err
	}
	post.Liked = liked[post.ID]
	byPost := map[domain.ID]map[domain.ID]bool{post.ID: liked}
	for i := range t.Rows {
		m := &t.Rows[i].Comment
		if byPost[m.Post] == nil {
			if byPost[m.Post], err = g.likedItems(c, m.Post); err != nil {
				return err
			}
		}
		m.Liked = byPost[m.Post][m.ID]
	}
	return nil
}
