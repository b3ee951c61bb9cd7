package edge

import (
	"ticketing/api"
	"ticketing/domain"
)

// Follows lists the threads that the caller follows, oldest follow first. It includes threads that the caller can no
// longer read, and is empty for visitors.
func (c *Call) Follows() ([]domain.Follow, error) {
	if c.Caller == nil {
		return nil, nil
	}
	follows, err := c.Edge.Services.Follows.Follows(c.Context(), c.Caller.User)
	return follows, domain.Wrap("gateway.Follows", err)
}

// Following reports whether the caller follows a thread.
func (c *Call) Following(post domain.ID) (bool, error) {
	follows, err := c.Follows()
	return len(c.Edge.FollowsOfThread(follows, post)) > 0, err
}

// FollowsOfThread returns the followed posts that are part of a post's thread.
func (g *Edge) FollowsOfThread(follows []domain.Follow, post domain.ID) (followed []domain.ID) {
	thread := g.ThreadOf(post)
	for _, f := range follows {
		if thread.Has(f.Post) {
			followed = append(followed, f.Post)
		}
	}
	return followed
}

// Follow makes the caller follow a thread in the request's space, and sets the response's position. A post that the
// caller cannot see is NotFound.
func (c *Call) Follow(post domain.ID) error {
	post = c.Edge.ThreadOf(post).Root
	p, err := c.Edge.Services.Posts.Post(c.Context(), post)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return domain.Wrap("gateway.Follow", err)
	}
	if err != nil || p.Deleted || p.Space != c.Slug() || (!p.Visible() && !c.Viewer().Sees(p.Author.ID)) {
		return NotFound()
	}
	return c.changeFollows(domain.ChangeFollows{Follow: post, Unfollow: c.deletedFollows()})
}

// Unfollow reverses [Call.Follow]. It succeeds whether or not the caller follows the thread.
func (c *Call) Unfollow(post domain.ID) error {
	return c.changeFollows(domain.ChangeFollows{Unfollow: c.Edge.ThreadOf(post).Posts()})
}

func (c *Call) changeFollows(cmd domain.ChangeFollows) (err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return err
	}
	cmd.User = c.Caller.User
	position, err := c.Edge.Services.Notifications.ChangeFollows(c.Context(), cmd)
	if err == nil {
		c.SetPosition(position)
	}
	return domain.Wrap("gateway.changeFollows", err)
}

// deletedFollows finds the caller's follows of deleted threads, so that they do not count toward the limit. It is best
// effort: the next follow finds what an error hid. It reads every followed thread, so it does nothing until the caller
// is close to the limit.
func (c *Call) deletedFollows() (deleted []domain.ID) {
	const unseen = 10 // allows for follows that the read model does not show yet
	follows, _ := c.Follows()
	if len(follows)+unseen < domain.MaxFollows {
		return nil
	}

	for _, f := range follows {
		if c.ThreadStatus(f.Post) == api.ThreadDeleted {
			deleted = append(deleted, f.Post)
		}
	}
	return deleted
}
