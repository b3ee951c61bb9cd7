package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
	"ticketing/internal/text/topic"
)

// onTopicLink computes [domain.Signals.OnTopicLink] for a comment. It uses the thread's post as the caller sees it, so
// that a verdict reveals nothing about a held revision. Only comments with a link pay for reading the post.
func (g *Handlers) onTopicLink(c *edge.Call, post domain.ID, text string) bool {
	if !topic.HasLink(text) {
		return false
	}

	p, err := g.topicPost(c, g.ThreadOf(post).Root)
	return err == nil && topic.Related(p.Title+"\n"+p.Body, text) // the command reports a missing post
}

// topicPost is like postFor. For a caller who sees only the published text, it prefers the read model, which showed
// them that text and needs no leadership check.
func (g *Handlers) topicPost(c *edge.Call, id domain.ID) (domain.Post, error) {
	p, published := g.Services.Query.PublishedPost(id)
	if published && !markdown.MayQuote(p.Format, p.Body) {
		viewer, err := c.ViewerIn(p.Space)
		if err == nil && !viewer.Sees(p.Author.ID) {
			return p, nil
		}
	}
	return g.postFor(c, id, c.ViewerIn)
}
