package content

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// mergedInto returns the thread that shows a thread's comments.
func (g *Handlers) mergedInto(thread domain.ID) domain.ID {
	if g.Services.Pages == nil {
		return thread
	}
	return g.Services.Pages.MergedInto(thread)
}

// mergedFrom returns the other threads whose comments a thread shows.
func (g *Handlers) mergedFrom(thread domain.ID) []domain.ID {
	if g.Services.Pages == nil {
		return nil
	}
	return g.Services.Pages.MergedFrom(thread)
}

// postForReply returns the post that stores a new comment. A reply stays with its parent, which may be in a thread that
// was merged. The lock of the thread that shows the comment applies, too.
func (g *Handlers) postForReply(c *edge.Call, post, parent domain.ID) (domain.ID, error) {
	root := g.mergedInto(post)
	if !parent.IsZero() && len(g.mergedFrom(root)) > 0 {
		m, err := g.Services.Comments.Comment(c.Context(), parent)
		if err == nil && g.mergedInto(m.Post) == root {
			post = m.Post
		} else if domain.KindOf(err) == domain.Unavailable {
			return post, domain.Wrap("gateway.postForReply", err)
		}
	}
	if post == root || c.Viewer().Moderates {
		return post, nil
	}
	state, err := g.itemState(c.Context(), c, root, root)
	if err != nil {
		return post, err
	}
	lockAt, err := g.autoLockAt(c, root)
	return post, cmp.Or(err, state.Thread.Lock.At(c.At, lockAt).Err())
}

// ThreadPage is [Handlers.PostPage], except that it redirects from a merged thread to the one that shows its comments.
// The query and the fragment of a permalink stay valid there.
func (g *Handlers) ThreadPage(c *edge.Call) error {
	post, _ := c.ID("post")
	root := g.mergedInto(post)
	if root == post {
		return g.PostPage(c)
	}
	args := c.QueryArgs()
	args.Del("cursor") // which is valid for one thread only
	return c.SeeOther(strings.TrimSuffix("/posts/"+root.String()+"?"+args.String(), "?"))
}
