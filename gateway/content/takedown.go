package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// deletePost deletes the caller's post, or removes another user's post as a moderator.
func (g *Handlers) deletePost(c *edge.Call, cmd domain.DeleteItem) (domain.PostChange, error) {
	if err := citeRemoval(c, &cmd); err != nil {
		return domain.PostChange{}, err
	}
	if err := g.checkDeletable(c, cmd.ID); err != nil {
		return domain.PostChange{}, err
	}
	return g.Services.Posts.DeletePost(c.Context(), cmd)
}

// checkDeletable refuses a member's deletion of their post in a topic that a moderator has locked. A lock by age does
// not count, because nobody has decided that the post should stay.
func (g *Handlers) checkDeletable(c *edge.Call, post domain.ID) error {
	if c.Caller.Principal().Moderates(c.Slug()) {
		return nil
	}

	thread := g.ThreadOf(post)
	state, err := g.itemState(c.Context(), c, thread.Root, thread.Root)
	if err != nil || state.Thread.Join(thread.Inherited).Lock != domain.LockManual {
		return err
	}

	// The posts service answers anybody else, and a retry, without revealing the lock.
	p, err := g.Services.Posts.Post(c.Context(), post)
	if err != nil || p.Deleted || p.Author.ID != c.Caller.User {
		return domain.Wrap("gateway.checkDeletable", err)
	}
	return domain.CodeThreadLocked.Errorf("A moderator has locked this topic, so you cannot delete your post.")
}

// deleteComment deletes the caller's comment, or removes another user's comment as a moderator.
func (g *Handlers) deleteComment(c *edge.Call, cmd domain.DeleteItem) (domain.CommentChange, error) {
	if err := citeRemoval(c, &cmd); err != nil {
		return domain.CommentChange{}, err
	}
	return g.Services.Comments.DeleteComment(c.Context(), cmd)
}

// citeRemoval adds the policy that ?policy= names, or that the reason starts with, unless a form has cited one.
func citeRemoval(c *edge.Call, cmd *domain.DeleteItem) error {
	id, err := c.Query("policy")
	if err == nil && cmd.Policy.IsZero() {
		cmd.Policy, err = c.Cite(c.Slug(), id, &cmd.Reason)
	}
	return err
}
