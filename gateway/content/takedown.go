package content

import (
	"fmt"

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

// takeDown removes another user's item while the cluster may have nodes older than [domain.RemovalFormat], which would
// delete it silently. The moderator reports the item and immediately rejects it, so the author sees the reason and can
// appeal. The published revision is rejected first, and then any newer one. Retries are idempotent.
func (g *Handlers) takeDown(c *edge.Call, cmd *domain.DeleteItem, item *domain.Content,
	t domain.OpenTicket) (pos domain.Position, err error) {
	if !item.Matches(cmd.IfMatch) {
		return pos, domain.Errorf(domain.Precondition, "This content has changed since you loaded it.")
	}
	if err := domain.CheckReason(cmd.Reason); err != nil {
		return pos, err
	}
	if item.ShownRev != 0 && item.ShownRev != item.Rev {
		if pos, err = g.reject(c, cmd, t, item.ShownRev); err != nil {
			return pos, err
		}
	}
	if item.Status == domain.Rejected {
		return pos, nil
	}
	return g.reject(c, cmd, t, item.Rev)
}

// reject opens a report about a revision in the moderator's name, and decides it as rejected.
func (g *Handlers) reject(c *edge.Call, cmd *domain.DeleteItem, t domain.OpenTicket, rev uint32) (
	domain.Position, error) {
	step := func(name string) domain.Meta {
		m := cmd.Meta
		m.ID = domain.KeyCommandID(cmd.By.ID, name, fmt.Sprintf("%x/%d", cmd.Meta.ID, rev))
		return m
	}
	t.Meta = step("report")
	t.By = cmd.By
	t.Kind = domain.TicketReport
	t.Subject = cmd.ID
	t.Rev = rev
	t.ID = c.NewID(t.Author.Slot(), t.Meta)
	if t.Text = cmd.Reason; t.Text == "" {
		t.Text = "Removed by a moderator."
	}
	opened, err := g.Services.Tickets.OpenTicket(c.Context(), t)
	if err != nil {
		return domain.Position{}, err
	}
	done, err := g.Services.Tickets.DecideTicket(c.Context(), domain.DecideTicket{
		Meta:    step("take down"),
		By:      cmd.By,
		ID:      opened.Ticket.ID,
		Outcome: domain.OutcomeReject,
		Note:    cmd.Reason,
		IfMatch: domain.AnyMatch,
	})
	return done.Position, err
}
