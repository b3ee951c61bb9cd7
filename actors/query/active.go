package query

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A move changes a post's position in the activity order. from or to is nil if the post is not listed before or after
// the change, respectively.
type move struct {
	from, to *feedEntry
	space    string
}

func (w *window) move(m move) {
	if m.from != nil {
		w.put(*m.from, true)
	}
	if m.to != nil {
		w.put(*m.to, false)
	}
}

// activity returns a post's activity time: the later of its own publication time and that of its latest comment.
func activity(post itemSummary, answered int64) int64 { return max(post.appeared, answered) }

func answeredKey(post domain.ID, p place) []byte {
	return p.append(append([]byte{kindAnswered}, post[:]...))
}

// listingChange reports whether a comment's old entry must be removed from the list of publicly visible comments, and
// whether a new entry must be added.
func (s *commentState) listingChange() (leaves, comes bool) {
	now := summarizeItem(&s.now.Content)
	if now.visible == s.before.visible && now.appeared == s.before.appeared {
		return false, false
	}
	return s.before.visible, now.visible
}

// indexPublished updates a comment's entry in its post's list of publicly visible comments.
func (c *change) indexPublished(b *pebble.Batch, s *commentState, now itemSummary, n *countsState) error {
	leaves, comes := s.listingChange()
	if leaves {
		n.latestRemoved = n.latestRemoved || s.before.appeared == n.latestBefore
		if err := b.Delete(answeredKey(s.now.Post, place{s.before.appeared, s.at.id}), nil); err != nil {
			return err
		}
	}
	if !comes {
		return nil
	}
	n.latestAdded = max(n.latestAdded, now.appeared)
	return b.Set(answeredKey(s.now.Post, place{now.appeared, s.at.id}), s.now.Author.ID[:], nil)
}

// writeActive updates the activity order. Each post whose activity time has changed moves once.
func (c *change) writeActive(b *pebble.Batch) error {
	moved := map[domain.ID]bool{}
	for post, n := range c.counts {
		latest := n.latestBefore
		if n.latestRemoved {
			var err error
			if latest, err = c.latestStillVisible(post, n.latestBefore); err != nil {
				return err
			}
		}
		n.now.answered = max(latest, n.latestAdded)
		if n.now.answered != n.latestBefore {
			n.dirty = true
			moved[post] = true
			moved[c.threadOf(post).Root] = true
		}
	}

	for id, s := range c.posts {
		if s.dirty {
			moved[id] = true
		}
	}

	for _, id := range c.merges.regrouped {
		moved[id] = true
	}

	for id := range moved {
		if err := c.move(b, id); err != nil {
			return err
		}
	}
	return nil
}

// latestComment returns when the latest comment under a post appeared, before and after the change.
func (c *change) latestComment(post domain.ID) (before, now int64, err error) {
	own, err := c.countsOf(post)
	if err != nil {
		return never, never, err
	}

	was, err := c.p.countsOfAll(c.p.MergedFrom(post))
	before = max(own.latestBefore, was.answered)
	now = own.now.answered
	if t := c.threadOf(post); t.Root == post && err == nil {
		for _, id := range t.Merged {
			n, err := c.countsOf(id)
			if err != nil {
				return never, never, err
			}
			now = max(now, n.now.answered)
		}
	}
	return before, now, err
}

// move updates a post's position in the order of activity. A post whose event has not arrived yet has none.
func (c *change) move(b *pebble.Batch, post domain.ID) error {
	s, err := c.post(post)
	if err != nil || s.now == nil {
		return err
	}

	was, is, err := c.latestComment(post)
	if err != nil {
		return err
	}

	m := move{space: s.now.Space}
	now := summarizeItem(&s.now.Content)
	if s.before.present {
		m.from = &feedEntry{place{activity(s.before, was), post}, s.authorBefore, s.before.visible}
	}
	if now.present {
		m.to = &feedEntry{place{activity(now, is), post}, s.now.Author.ID, now.visible}
	}
	if err := listInCategory(b, s, m); err != nil {
		return err
	}
	if s.before.leaves(m.space) {
		if err := c.writeMove(b, move{from: m.from, space: s.before.space}); err != nil {
			return err
		}
		m.from = nil
	}
	return c.writeMove(b, m)
}

func (c *change) writeMove(b *pebble.Batch, m move) error {
	if m.from != nil && m.to != nil && *m.from == *m.to {
		return nil
	}
	c.moves = append(c.moves, m)
	if m.from != nil {
		if err := b.Delete(keyInSpace(m.space, postsKey(kindActive, m.from.at)), nil); err != nil {
			return err
		}
	}
	if m.to == nil {
		return nil
	}
	return b.Set(keyInSpace(m.space, postsKey(kindActive, m.to.at)), feedValue(m.to.visible, m.to.author), nil)
}

// latestStillVisible returns the publication time of the post's latest comment that is visible both before and after
// the change. until is the latest publication time before the change. The scan starts there to skip the tombstones of
// later entries.
func (c *change) latestStillVisible(post domain.ID, until int64) (latest int64, err error) {
	it, err := c.p.db.NewIter(&pebble.IterOptions{
		LowerBound: answeredKey(post, place{ms: never}),
		UpperBound: answeredKey(post, place{ms: until + 1}),
	})
	if err != nil {
		return never, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()

	for ok := it.Last(); ok; ok = it.Prev() {
		at := lastPlace(it.Key())
		if s := c.comments[at.id]; s != nil && s.dirty {
			if leaves, _ := s.listingChange(); leaves {
				continue
			}
		}
		return at.ms, nil
	}
	return never, it.Error()
}
