package content

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// threadStateWait bounds how long reading a post waits for the comments shard, which is not the post's owner.
const threadStateWait = 500 * time.Millisecond

// ThreadAction returns the handler that locks, unlocks, pins or unpins the post in the path.
func (g *Handlers) ThreadAction(action domain.ThreadAction) func(*edge.Call) error {
	return func(c *edge.Call) error {
		id, err := c.ID("post")
		if err != nil {
			return err
		}
		post, pos, err := g.changeThread(c, id, action)
		if err != nil {
			return err
		}
		c.AwaitVisible(pos) // so that this node's lists agree with the response
		return g.sendPost(c, &post)
	}
}

// ChangeThread locks, unlocks, pins or unpins a thread for a moderator.
func (g *Handlers) ChangeThread(c *edge.Call, post domain.ID, action domain.ThreadAction) error {
	_, _, err := g.changeThread(c, post, action)
	return err
}

func (g *Handlers) changeThread(c *edge.Call, id domain.ID, action domain.ThreadAction) (
	post domain.Post, pos domain.Position, err error) {
	cmd := domain.ChangeThread{By: c.Caller.Principal(), Action: action}
	if cmd.Meta, err = c.Meta(); err != nil {
		return post, pos, err
	}
	if post, err = g.Post(c, id); err != nil {
		return post, pos, err
	}
	thread := g.ThreadOf(id)
	root := post
	if thread.Root != id {
		if root, err = g.Post(c, thread.Root); err != nil {
			return post, pos, err
		}
	}
	cmd.Post = root.Ref()
	if pos, err = g.Services.ThreadState.ChangeThread(c.Context(), cmd); err != nil {
		return post, pos, domain.Wrap("gateway.changeThread", err)
	}
	c.SetPosition(pos)
	return post, pos, g.releaseMerged(c, thread, action)
}

// itemState reads an item's likes and its thread's state from their owner.
func (g *Handlers) itemState(ctx context.Context, c *edge.Call, post, item domain.ID) (domain.ItemState, error) {
	state, err := g.Services.ThreadState.ItemState(ctx, post, item, c.Viewer().ID)
	return state, domain.Wrap("gateway.itemState", err)
}

// addLikes completes a comment that was read from its owner. For touched, see [domain.ItemState].
func (g *Handlers) addLikes(c *edge.Call, m *domain.Comment) (touched bool, err error) {
	state, err := g.itemState(c.Context(), c, m.Post, m.ID)
	m.Likes = state.Likes
	m.Liked = state.Liked
	return state.Touched, err
}

// addThreadState completes a post that was read from its owner. If the comments shard is unavailable, it uses the read
// model's copy of the post. It reports whether the post may have changed in a way that its version does not show.
func (g *Handlers) addThreadState(c *edge.Call, p, listed *domain.Post) (touched bool) {
	ctx, cancel := context.WithTimeout(c.Context(), threadStateWait)
	defer cancel()
	state, err := g.itemState(ctx, c, p.ID, p.ID)
	if err == nil {
		p.Likes = state.Likes
		p.Liked = state.Liked
		p.PinnedAt = state.Thread.PinnedAt
		p.Lock = state.Thread.Lock
	} else {
		liked, _ := g.likedItems(c, p.ID) // the post is still worth returning
		p.Likes = listed.Likes
		p.Liked = liked[p.ID]
		p.PinnedAt = listed.PinnedAt
		p.Lock = listed.Lock
	}
	c.ApplyAutoLock(p)
	return err != nil || state.Touched || p.Locked() || len(g.ThreadOf(p.ID).Merged) > 0
}

// autoLockAt returns when a thread in the request's space locks by age, or zero if it does not.
func (g *Handlers) autoLockAt(c *edge.Call, id domain.ID) (time.Time, error) {
	days := c.AutoLockDays(c.Slug())
	if days == 0 {
		return time.Time{}, nil
	}
	listed, err := g.Services.Query.Feed(c.Context(), domain.Viewer{Moderates: true},
		domain.Page{Space: c.Slug(), IDs: []domain.ID{id}})
	if err == nil && len(listed.Posts) == 1 {
		return listed.Posts[0].Post.AutoLockAt(days), nil
	}
	post, err := g.Services.Posts.Post(c.Context(), id) // an import may be too new for the read model
	return post.AutoLockAt(days), domain.Wrap("gateway.autoLockAt", err)
}

// autoLockEpoch is part of the key of cached lists. It changes with the setting, and every minute while that is on.
type autoLockEpoch struct {
	days   int
	minute int64
}

func autoLockEpochOf(c *edge.Call) (e autoLockEpoch) {
	if e.days = c.AutoLockDays(c.Slug()); e.days > 0 {
		e.minute = c.At.Unix() / 60
	}
	return e
}

// editComment edits a comment that is stored with the given post.
func (g *Handlers) editComment(c *edge.Call, post domain.ID, cmd domain.EditComment) (_ domain.CommentChange,
	err error) {
	if cmd.AutoLockAt, cmd.Merged, err = g.admit(c, post); err != nil {
		return domain.CommentChange{}, err
	}
	if cmd.EraseOriginal {
		if err := g.beginOriginalErasure(c); err != nil {
			return domain.CommentChange{}, err
		}
	}
	return g.Services.Comments.EditComment(c.Context(), cmd)
}

// beginOriginalErasure notes the erasure in the edit's audit entry. It checks the format, because an older release
// would apply the edit and ignore the erasure.
func (g *Handlers) beginOriginalErasure(c *edge.Call) error {
	c.AuditDetail("original", "erased")
	return domain.NeedsFormat(g.Format(), domain.Format12)
}

// editPost edits a post, unless a member does so in a locked thread.
func (g *Handlers) editPost(c *edge.Call, cmd domain.EditPost) (_ domain.PostChange, err error) {
	if !cmd.By.Moderates(c.Slug()) {
		if err := g.checkLock(c, g.ThreadOf(cmd.ID)); err != nil {
			_, hidden := g.Post(c, cmd.ID) // a hidden post must not reveal its lock
			return domain.PostChange{}, cmp.Or(hidden, err)
		}
	}

	if cmd.Category != nil {
		if err := g.checkCategoryEdit(c, cmd.ID, *cmd.Category); err != nil {
			_, hidden := g.Post(c, cmd.ID)
			return domain.PostChange{}, cmp.Or(hidden, err)
		}
	}

	if err := g.withdrawRefusedRequest(c, &cmd); err != nil {
		return domain.PostChange{}, err
	}
	if cmd.Topic, err = g.editedPostTopic(c.Context(), cmd.ID, cmd.Category); err != nil {
		return domain.PostChange{}, err
	}
	if cmd.EraseOriginal {
		if err := g.beginOriginalErasure(c); err != nil {
			return domain.PostChange{}, err
		}
	}
	return g.Services.Posts.EditPost(c.Context(), cmd)
}
