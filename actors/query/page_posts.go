package query

import (
	"context"
	"errors"
	"slices"
	"sync"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// The comments of another site's page are stored under a post. This file tells such posts from topics.

// IsPage implements domain.PageLinkQuery.
func (p *Projection) IsPage(id domain.ID, server domain.Purpose) bool {
	post, err := p.post(id)
	return err == nil && post != nil && p.isPage(post, server)
}

func (p *Projection) isPage(post *domain.Post, server domain.Purpose) bool {
	if post.Deleted || !post.StandsForPage() {
		return false
	}
	if post.Embedded || server == domain.PurposeComments {
		return true
	}

	// An imported topic that ends with a link looks like a page, but no page shows it.
	return slices.ContainsFunc(p.ThreadOf(post.ID).Posts(), func(member domain.ID) bool {
		linked, _ := p.hasPrefix(idKey(kindThreadPage, member))
		return linked
	})
}

// EachPage implements domain.PageLinkQuery.
func (p *Projection) EachPage(ctx context.Context, server domain.Purpose, visit func(*domain.FeedPost)) error {
	candidates := []byte{kindThreadPage}
	if server == domain.PurposeComments {
		candidates = []byte{kindPost}
	}

	var last domain.ID
	err := p.scan(candidates, func(k, _ []byte) error {
		id := domain.ID(k[1:])
		repeated := id == last // a page can have several links
		last = id
		if repeated || !p.IsPage(id, server) {
			return ctx.Err()
		}

		post, found, err := p.feedPost(domain.Viewer{Moderates: true}, id)
		if found && err == nil {
			visit(&post)
		}
		return err
	})
	return domain.Wrap("query.EachPage", err)
}

// topicCheck caches the result of [Projection.HasForumTopics] while the number of published posts stays the same.
type topicCheck struct {
	mu        sync.Mutex
	published uint64
	found     bool
}

var errTopicFound = errors.New("query: a topic was found")

// HasForumTopics implements domain.PageLinkQuery.
func (p *Projection) HasForumTopics() bool {
	p.mu.RLock()
	published := p.totals.posts[domain.Approved]
	p.mu.RUnlock()

	check := &p.topicCheck
	check.mu.Lock()
	defer check.mu.Unlock()
	if check.published == published {
		return check.found
	}

	err := p.scan([]byte{kindPost}, func(_, v []byte) error {
		var post domain.Post
		if err := wire.Unmarshal(v, &post); err != nil {
			return err
		}
		if post.Visible() && !post.StandsForPage() {
			return errTopicFound
		}
		return nil
	})
	check.published = published
	check.found = err != nil // after a failed read, nothing is hidden
	return check.found
}

// CommentsByOthers implements domain.PageLinkQuery.
func (p *Projection) CommentsByOthers(id domain.ID) (n int, _ error) {
	const op = "query.CommentsByOthers"
	post, err := p.post(id)
	if err != nil || post == nil || !post.Visible() {
		return 0, domain.Wrap(op, err)
	}

	published, err := p.threadList(kindAnswered, id, domain.NewestFirst, nil)
	defer published.close()
	if err != nil {
		return 0, domain.Wrap(op, err)
	}
	for _, author := range published.all {
		if readID(author) != post.Author.ID {
			n++
		}
	}
	return n, domain.Wrap(op, published.err())
}

// HasUndeletedComments reports whether a post has a comment, in any status, that is not deleted.
func (p *Projection) HasUndeletedComments(post domain.ID) (found bool, _ error) {
	const op = "query.HasUndeletedComments"
	it, err := p.iterate(idKey(kindComment, post))
	if err != nil {
		return false, domain.Wrap(op, err)
	}

	for ok := it.First(); ok && err == nil && !found; ok = it.Next() {
		var c domain.Comment
		c, err = decodeComment(post, lastPlace(it.Key()).id, it.Value())
		found = !c.Deleted
	}
	return found, domain.Wrap(op, errors.Join(err, it.Close()))
}

// IsPage implements domain.PageLinkQuery.
func (r *Relay) IsPage(post domain.ID, server domain.Purpose) bool {
	defer r.mu.RUnlock()
	return r.acquire().IsPage(post, server)
}

// EachPage implements domain.PageLinkQuery.
func (r *Relay) EachPage(ctx context.Context, server domain.Purpose, visit func(*domain.FeedPost)) error {
	defer r.mu.RUnlock()
	return r.acquire().EachPage(ctx, server, visit)
}

// HasForumTopics implements domain.PageLinkQuery.
func (r *Relay) HasForumTopics() bool {
	defer r.mu.RUnlock()
	return r.acquire().HasForumTopics()
}

// CommentsByOthers implements domain.PageLinkQuery.
func (r *Relay) CommentsByOthers(post domain.ID) (int, error) {
	defer r.mu.RUnlock()
	return r.acquire().CommentsByOthers(post)
}
