package content

import (
	"context"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

func (g *Handlers) newMeta() domain.Meta { return freshMeta(g.Now().UTC().Truncate(time.Millisecond)) }

// LinkPage links a page to a thread, unless the page has a thread that is not deleted. It returns the page's link.
func (g *Handlers) LinkPage(ctx context.Context, cmd domain.LinkPage) (domain.PageLink, domain.Position, error) {
	for {
		cmd.Meta = g.newMeta()
		link, pos, err := g.Services.PageLinks.LinkPage(ctx, cmd)
		if err != nil || link.Thread == cmd.Link.Thread {
			return link, pos, err
		}
		post, err := g.Services.Posts.Post(ctx, link.Thread)
		if domain.KindOf(err) != domain.NotFound && !post.Deleted {
			return link, pos, err
		}
		cmd.Replaces = link.Thread
	}
}

func commentInputOf(in *api.NewEmbedComment) *commentInput {
	return &commentInput{Text: in.Text, Parent: in.ParentID, Locale: in.Locale, Format: in.Format, Images: in.Images}
}

// Reply creates a comment in a page's thread.
func (g *Handlers) Reply(c *edge.Call, thread domain.ID, in *api.NewEmbedComment) (domain.Created, error) {
	return g.reply(c, thread, commentInputOf(in))
}

// CreateCommentIn creates a comment in a page's thread, responds like [Handlers.CreateComment], and returns its ID.
func (g *Handlers) CreateCommentIn(c *edge.Call, thread domain.ID, in *api.NewEmbedComment,
	page *domain.ReportedPage) (domain.ID, error) {
	comment := commentInputOf(in)
	comment.page = page
	return g.createComment(c, thread, comment)
}

// TreeRequest reads the query parameters that select a page of a comment tree.
func TreeRequest(c *edge.Call) (domain.TreeRequest, error) { return treeRequest(c) }
