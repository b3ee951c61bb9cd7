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
	if liked && !c.MayLike() {
		return domain.Errorf(domain.Forbidden, "You can like comments once a moderator has approved one of yours.")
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
	cmd := domain.SetLike{Like: domain.Like{Post: post, Item: item, User: c.Caller.User}, Liked: liked}
	if cmd.Meta, err = c.Meta(); err != nil {
		return result, err
	}
	if item != post {
		if cmd.Like.Post, err = g.postOfComment(c, post, item); err != nil {
			return result, err
		}
	}
	thread := g.ThreadOf(post)
	cmd.Merged = g.vouchesFor(cmd.Like.Post, thread)
	if thread.Removed && liked {
		return result, edge.NotFound()
	}
	result, err = g.sendLike(c, cmd)
	if c.Outsider { // former members can remove their likes, but learn nothing about the space
		result.Likes = 0
		if !result.Changed && domain.KindOf(err) != domain.Unavailable {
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
	if c.Caller == nil {
		return nil, nil
	}
	return g.Services.Likes.LikedItems(c.Context(), c.Caller.User, post)
}

// likeMarker sets Liked on the items of one thread, which may be stored with different posts.
type likeMarker struct {
	g     *Handlers
	c     *edge.Call
	liked map[domain.ID]map[domain.ID]bool // by post
	err   error
}

// completePosts sets Liked on a thread's posts and the lock on the merged ones. It returns a marker for the comments.
func (g *Handlers) completePosts(c *edge.Call, root *domain.Post, merged []domain.Post) *likeMarker {
	m := &likeMarker{g: g, c: c, liked: map[domain.ID]map[domain.ID]bool{}}
	root.Liked = m.likes(root.ID, root.ID)
	for i := range merged {
		c.ApplyAutoLock(&merged[i])
		merged[i].Liked = m.likes(merged[i].ID, merged[i].ID)
	}
	return m
}

func (m *likeMarker) likes(post, item domain.ID) bool {
	liked, known := m.liked[post]
	if !known && m.err == nil {
		liked, m.err = m.g.likedItems(m.c, post)
		m.liked[post] = liked
	}
	return liked[item]
}

func (m *likeMarker) mark(comment *domain.Comment) { comment.Liked = m.likes(comment.Post, comment.ID) }
