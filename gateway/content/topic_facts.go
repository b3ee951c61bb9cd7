package content

import (
	"cmp"
	"context"

	"ticketing/domain"
)

// topicFacts tells rules about the topic of an author's item. post is the item itself, or the post that stores the
// comment. The result is nil for a missing post, which the item's command then reports.
func (g *Handlers) topicFacts(ctx context.Context, post, author domain.ID) (*domain.TopicFacts, error) {
	topic, found, err := g.postForRules(ctx, g.ThreadOf(post).Root)
	if !found {
		return nil, err
	}
	return topic.FactsFor(post, author, g.DeletedCategories()).Dated(&topic), nil
}

// editedPostTopic returns the value of [domain.EditPost.Topic]. It is nil if the post surely has all the facts.
func (g *Handlers) editedPostTopic(ctx context.Context, id domain.ID, category *string) (*domain.TopicFacts, error) {
	merged := g.ThreadOf(id).Root != id
	if !merged && len(g.DeletedCategories()) == 0 {
		return nil, nil
	}

	post, err := g.Services.Posts.Post(ctx, id) // the read model may not have a recent move yet
	if err != nil {
		return nil, domain.Wrap("gateway.editedPostTopic", err)
	}
	if merged {
		return g.topicFacts(ctx, id, post.Author.ID)
	}

	post.Category = *cmp.Or(category, new(post.CategoryAt(post.Rev)))
	return post.FactsFor(id, post.Author.ID, g.DeletedCategories()), nil
}

// postForRules reads a post without an access check. This node's read model has nearly every published post, so only
// comments on a very new or an unpublished topic cost a request to the posts service.
func (g *Handlers) postForRules(ctx context.Context, id domain.ID) (_ domain.Post, found bool, _ error) {
	if post, published := g.Services.Query.PublishedPost(id); published {
		return post, true, nil
	}

	post, err := g.Services.Posts.Post(ctx, id)
	if domain.KindOf(err) == domain.NotFound {
		return post, false, nil
	}
	return post, err == nil, domain.Wrap("gateway.postForRules", err)
}
