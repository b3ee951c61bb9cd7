package query

import (
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A pinned post sorts as if it were this much newer than its pin, so that one cursor pages through pinned and other
// posts. The pins of the default space come before those of other spaces.
const pinOffset = 1 << 60

// spaceTopics is what a topic list needs to know about a space before it reads any of its posts.
type spaceTopics struct {
	// newest and active are upper bounds of the times in the space's two lists of posts, in ms.
	newest, active int64
	pins           []feedEntry

	version                  uint64 // counts changes to the two lists
	newestStart, activeStart atomic.Pointer[listStart]

	postChanges uint64 // counts changes to the posts themselves
	pagesOnly   atomic.Pointer[pagesOnly]
}

// listStartPosts is the length of a listStart: enough for a first page of the usual size.
const listStartPosts = 32

// A listStart caches the newest entries of a space's list, until the list changes. It is never modified.
type listStart struct {
	version uint64
	entries []feedEntry
}

// eachSpacePost is eachPost for the spaces that have no windows.
func (p *Projection) eachSpacePost(space string, list byte, before *place, visit func(*feedEntry) bool) error {
	start, err := p.listStartOf(space, list)
	if err != nil {
		return err
	}

	for i := range start {
		if e := &start[i]; before == nil || before.newer(e.at) {
			before = &e.at
			if !visit(e) {
				return nil
			}
		}
	}

	if len(start) < listStartPosts {
		return nil
	}
	return p.eachStoredPost(keyInSpace(space, []byte{list}), before, visit)
}

func (p *Projection) listStartOf(space string, list byte) ([]feedEntry, error) {
	p.mu.RLock()
	t := p.topics[space]
	if t == nil {
		p.mu.RUnlock()
		return nil, nil
	}

	version := t.version
	cached := &t.newestStart
	p.mu.RUnlock()
	if list == kindActive {
		cached = &t.activeStart
	}
	if start := cached.Load(); start != nil && start.version == version {
		return start.entries, nil
	}

	var entries []feedEntry
	err := p.eachStoredPost(keyInSpace(space, []byte{list}), nil, func(e *feedEntry) bool {
		entries = append(entries, *e)
		return len(entries) < listStartPosts
	})
	if err == nil {
		cached.Store(&listStart{version, entries})
	}
	return entries, err
}

// topicsOf finds or adds the entry of a space. held: mu
func (p *Projection) topicsOf(space string) *spaceTopics {
	t := p.topics[space]
	if t == nil {
		t = &spaceTopics{newest: never, active: never}
		p.topics[space] = t
	}
	return t
}

func isPinned(post *domain.Post) bool { return !post.Deleted && !post.PinnedAt.IsZero() }

// remove drops a post's pin, and invalidates the cached starts of the lists.
func (t *spaceTopics) remove(post domain.ID) {
	t.version++
	t.postChanges++
	t.pins = slices.DeleteFunc(t.pins, func(e feedEntry) bool { return e.at.id == post })
}

// update applies a committed post.
func (t *spaceTopics) update(post *domain.Post) {
	t.remove(post.ID)
	t.newest = max(t.newest, post.CreatedAt.UnixMilli())
	if !isPinned(post) {
		return
	}
	at := place{post.PinnedAt.UnixMilli() + pinOffset, post.ID}
	if post.Space == domain.FirstSpace {
		at.ms += pinOffset
	}
	t.pins = append(t.pins, feedEntry{at, post.Author.ID, post.Visible()})
}

// publishTopics applies a committed change to the order of activity and to the spaces' entries. held: mu
func (c *change) publishTopics() {
	for _, s := range c.posts {
		if !s.dirty {
			continue
		}
		if s.before.leaves(s.now.Space) {
			c.p.topicsOf(s.before.space).remove(s.now.ID)
		}
		c.p.topicsOf(s.now.Space).update(s.now)
	}

	for _, m := range c.moves {
		if m.space == domain.FirstSpace { // no other space has a window
			c.p.active.move(m)
		}
		t := c.p.topicsOf(m.space)
		t.version++
		if m.to != nil {
			t.active = max(t.active, m.to.at.ms)
		}
	}
}

// writePins keeps the list of pinned posts, from which openTopics restores the pins.
func (c *change) writePins(b *pebble.Batch) error {
	for id, s := range c.posts {
		if !s.dirty {
			continue
		}
		t := c.p.topics[s.before.space]
		was := t != nil && slices.ContainsFunc(t.pins, func(e feedEntry) bool { return e.at.id == id })
		if now := isPinned(s.now); now != was {
			if err := setOrDelete(b, idKey(kindPinned, id), nil, now); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *Projection) openTopics() error {
	p.topics = map[string]*spaceTopics{}
	p.topicsOf(domain.FirstSpace)
	for space := range p.spaces {
		if !isCategoryKey(space) {
			p.topicsOf(space)
		}
	}

	for space, t := range p.topics {
		readNewest := func(w *window, ms *int64) error {
			return p.eachPost(space, w, nil, func(e *feedEntry) bool { *ms = e.at.ms; return false })
		}
		if err := readNewest(&p.window, &t.newest); err != nil {
			return err
		}
		if err := readNewest(&p.active, &t.active); err != nil {
			return err
		}
	}
	return p.scan([]byte{kindPinned}, func(k, _ []byte) error {
		post, err := p.post(domain.ID(k[1:]))
		if post != nil {
			p.topicsOf(post.Space).update(post)
		}
		return err
	})
}

// HasTopics implements domain.ForumQuery.
func (p *Projection) HasTopics(space string) bool {
	p.mu.RLock()
	defer p.mu.RUnlock()
	t := p.topics[space]
	return t != nil && t.newest != never
}
