package query

import (
	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// topicCounts counts the threads that topic lists show to a visitor, and the published comments in them.
type topicCounts struct{ topics, comments uint64 }

// CountTopics returns how many topics the readers of a space see, and how many published comments those have. Merged
// posts are one topic. It also accepts a [domain.CategoryKey].
func (p *Projection) CountTopics(space string) (topics, comments uint64) {
	sum := p.totalsIn(space)
	return sum.listed.topics, sum.listed.comments
}

// countTopics updates the totals for every thread that the change affects. It runs after the merges are resolved and
// the comments are counted, and before the totals are written.
func (c *change) countTopics(*pebble.Batch) error {
	roots := map[domain.ID]bool{}
	affect := func(post domain.ID) {
		roots[c.p.ThreadOf(post).Root] = true
		roots[c.threadOf(post).Root] = true
	}
	for id, s := range c.posts {
		if s.dirty {
			affect(id)
		}
	}

	for id, n := range c.counts {
		if n.shown {
			affect(id)
		}
	}

	for _, id := range c.merges.regrouped {
		affect(id)
	}

	for id := range roots {
		if err := c.recountTopic(id); err != nil {
			return err
		}
	}
	return nil
}

// recountTopic replaces a post's committed share of the totals with its share after the change.
func (c *change) recountTopic(id domain.ID) error {
	post, err := c.p.post(id)
	if err != nil {
		return err
	}
	if err := c.addTopic(post, c.p.ThreadOf(id), c.p.countsOf, -1); err != nil {
		return err
	}

	if s := c.posts[id]; s != nil {
		post = s.now
	}
	return c.addTopic(post, c.threadOf(id), c.countsAfter, 1)
}

func (c *change) countsAfter(post domain.ID) (counts, error) {
	if s := c.counts[post]; s != nil {
		return s.now, nil
	}
	return c.p.countsOf(post)
}

// addTopic adds a thread to the totals if the post opens it and is listed. A sign of -1 subtracts it.
func (c *change) addTopic(post *domain.Post, t domain.Thread, countsOf func(domain.ID) (counts, error),
	sign int) error {
	if post == nil || !post.Visible() || t.Root != post.ID {
		return nil
	}

	topic := domain.FeedPost{Post: *post}
	for _, id := range t.Posts() {
		n, err := countsOf(id)
		if err != nil {
			return err
		}
		topic.Comments += n.visible
	}
	if topic.Unlisted() || (post.Placeholder && topic.Comments == 0 && len(t.Merged) == 0) {
		return nil
	}

	for _, ledger := range topicLedgers(post) {
		listed := &c.totalsOf(ledger).listed
		listed.topics += uint64(sign)
		listed.comments += uint64(sign) * uint64(topic.Comments)
	}
	return nil
}
