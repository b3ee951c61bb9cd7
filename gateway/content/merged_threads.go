package content

import (
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// postOfComment returns the post that stores a comment, which may be any post of the given post's thread. For a zero
// or unknown comment, it returns the given post.
func (g *Handlers) postOfComment(c *edge.Call, post, comment domain.ID) (domain.ID, error) {
	thread := g.ThreadOf(post)
	if comment.IsZero() || len(thread.Merged) == 0 {
		return post, nil
	}
	switch m, err := g.Services.Comments.Comment(c.Context(), comment); {
	case err == nil && thread.Has(m.Post):
		return m.Post, nil
	case domain.KindOf(err) == domain.Unavailable:
		return post, domain.Wrap("gateway.postOfComment", err)
	}
	return post, nil
}

// admit checks that the caller may write or edit a comment on a post, as far as the post's shard cannot. That shard
// knows only the post's own status and lock. The results are for the command; see [domain.CreateComment].
func (g *Handlers) admit(c *edge.Call, post domain.ID) (autoLockAt time.Time, merged bool, err error) {
	thread := g.ThreadOf(post)
	switch {
	case post == thread.Root && thread.Inherited.Lock == domain.LockNone:
		autoLockAt, err = g.autoLockAt(c, post)
	case thread.Removed:
		err = domain.Errorf(domain.NotFound, "Post not found.")
	case !c.Viewer().Moderates:
		err = g.checkLock(c, thread)
	}
	return autoLockAt, g.vouchesFor(post, thread), err
}

// vouchesFor reports whether a command may tell a post's shard to ignore the post's own status and lock.
func (g *Handlers) vouchesFor(post domain.ID, thread domain.Thread) bool {
	return post != thread.Root && !thread.Removed
}

// checkLock returns an error if a thread is locked. It reads the root's lock from its shard's leader, so no request
// that starts after the lock was acknowledged gets through.
func (g *Handlers) checkLock(c *edge.Call, thread domain.Thread) error {
	state, err := g.itemState(c.Context(), c, thread.Root, thread.Root)
	if err != nil {
		return err
	}
	lockAt, err := g.autoLockAt(c, thread.Root)
	if err != nil {
		return err
	}
	return state.Thread.Join(thread.Inherited).Lock.At(c.At, lockAt).Err()
}

// releaseMerged repeats an unlock or unpin for the merged posts that would keep their thread locked or pinned.
func (g *Handlers) releaseMerged(c *edge.Call, thread domain.Thread, action domain.ThreadAction) error {
	if len(thread.Merged) == 0 {
		return nil
	}
	listed, err := g.Services.Query.Feed(c.Context(), c.Viewer(), domain.Page{Space: c.Slug(), IDs: thread.Merged})
	for i := 0; i < len(listed.Posts) && err == nil; i++ {
		p := &listed.Posts[i].Post
		if (action == domain.UnlockThread && p.Locked()) || (action == domain.UnpinThread && p.Pinned()) {
			var pos domain.Position
			cmd := domain.ChangeThread{Meta: c.FreshMeta(), By: c.Caller.Principal(), Post: p.Ref(), Action: action}
			if pos, err = g.Services.ThreadState.ChangeThread(c.Context(), cmd); err == nil {
				c.AwaitVisible(pos)
			}
		}
	}
	return domain.Wrap("gateway.releaseMerged", err)
}

// MergeThread merges a post into a thread for a moderator. The author of a topic is notified. They also follow their
// topic from then on, because new comments no longer reach them as replies.
func (g *Handlers) MergeThread(c *edge.Call, post *domain.Post, into domain.ID) (domain.Position, error) {
	cmd := domain.MergeThread{Meta: c.FreshMeta(), Thread: post.ID, Into: into}
	if !post.StandsForPage() && g.ThreadOf(post.ID).Root != into {
		cmd.Notify = post.Author.ID != c.Caller.User
		_, err := g.Services.Notifications.ChangeFollows(domain.WithoutAudit(c.Context()),
			domain.ChangeFollows{Meta: c.FreshMeta(), User: post.Author.ID, Follow: post.ID})
		if domain.KindOf(err) == domain.Unavailable { // a deleted account or a full list does not stop the merge
			return domain.Position{}, err
		}
	}
	return g.Services.PageLinks.MergeThread(c.Context(), cmd)
}

// ThreadPage is [Handlers.PostPage], except that it redirects from a merged post to the root of its thread. The query
// and the fragment of a permalink stay valid there.
func (g *Handlers) ThreadPage(c *edge.Call) error {
	post, _ := c.ID("post")
	root := g.ThreadOf(post).Root
	if root == post {
		return g.PostPage(c)
	}
	args := c.QueryArgs()
	args.Del("cursor") // which is valid for one thread only
	return c.SeeOther(strings.TrimSuffix("/posts/"+root.String()+"?"+args.String(), "?"))
}
