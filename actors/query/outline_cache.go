package query

import (
	"container/list"
	"slices"
	"sync"

	"ticketing/domain"
)

const (
	// outlineNodes bounds the cached outlines, at about 220 bytes per node. One thread is charged at most a quarter of
	// it, so that a very large thread is not evicted whenever another thread is opened.
	outlineNodes = 60_000
	// minUnreadUpdates is how many updates an outline receives at least before it is dropped for lack of readers.
	minUnreadUpdates = 4096
)

// outlineCache is an LRU cache of the outlines of recently read threads. A reader builds an outline from the database,
// and the writer keeps it current from then on. A thread that nobody reads costs the writer one map lookup.
type outlineCache struct {
	maxNodes int // outlineNodes, or fewer with little memory

	mu      sync.Mutex // never held together with an entry's mutex
	entries map[domain.ID]*outlineEntry
	recent  list.List // of *outlineEntry, most recently read first
	charged int
}

type outlineEntry struct {
	post    domain.ID
	element *list.Element // held: outlineCache.mu
	charged int           // held: outlineCache.mu

	load sync.Once
	err  error

	mu      sync.Mutex
	outline *outline         // nil while it is loading
	backlog []commentSummary // updates that were committed while it was loading
	updates int              // since the last read
}

func (c *outlineCache) find(post domain.ID) *outlineEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.entries[post]
}

// use finds or adds the entry of a thread, and marks it as recently read.
func (c *outlineCache) use(post domain.ID) *outlineEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entries[post]
	if e != nil {
		c.recent.MoveToFront(e.element)
		return e
	}
	if c.entries == nil {
		c.entries = map[domain.ID]*outlineEntry{}
	}
	e = &outlineEntry{post: post}
	e.element = c.recent.PushFront(e)
	c.entries[post] = e
	return e
}

// resize records the size of an entry, and evicts the least recently read entries as needed.
func (c *outlineCache) resize(e *outlineEntry, size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries[e.post] != e {
		return
	}
	size = min(size, c.maxNodes/4)
	c.charged += size - e.charged
	e.charged = size
	for c.charged > c.maxNodes {
		c.removeLocked(c.recent.Back().Value.(*outlineEntry))
	}
}

func (c *outlineCache) remove(e *outlineEntry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries[e.post] == e {
		c.removeLocked(e)
	}
}

func (c *outlineCache) removeLocked(e *outlineEntry) {
	delete(c.entries, e.post)
	c.recent.Remove(e.element)
	c.charged -= e.charged
}

// publishThreads applies the committed comments to the cached outlines and participants. held: write
func (c *change) publishThreads() {
	var cached map[domain.ID][]*outlineEntry
	for post := range c.counts { // which has every thread with a changed comment
		for _, thread := range slices.Compact([]domain.ID{post, c.p.MergedInto(post)}) {
			if e := c.p.outlines.find(thread); e != nil {
				if cached == nil {
					cached = map[domain.ID][]*outlineEntry{}
				}
				cached[post] = append(cached[post], e)
			}
		}
	}

	var changed []*domain.Comment
	for _, s := range c.comments {
		if s.dirty && cached[s.now.Post] != nil {
			changed = append(changed, &s.now)
		}
		if s.before.visible && !s.now.Visible() {
			c.p.participants.put(s.now.Post, recentAuthors{}, 1)
			c.p.participants.put(c.p.MergedInto(s.now.Post), recentAuthors{}, 1)
		}
	}

	// Oldest first, so that parents are inserted before their replies.
	slices.SortFunc(changed, func(a, b *domain.Comment) int { return a.CreatedAt.Compare(b.CreatedAt) })
	for _, comment := range changed {
		for _, e := range cached[comment.Post] {
			c.p.updateOutline(e, comment)
		}
	}
}

func (p *Projection) updateOutline(e *outlineEntry, comment *domain.Comment) {
	if size, keep := e.update(summarize(comment), p.limits.now().UnixNano()); keep {
		p.outlines.resize(e, size)
	} else {
		p.outlines.remove(e)
	}
}

// update reports whether the outline is still worth keeping: it is not, once maintaining it since the last read has
// cost about as much as rebuilding it.
func (e *outlineEntry) update(s commentSummary, now int64) (size int, keep bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.outline == nil {
		e.backlog = append(e.backlog, s)
		return 0, true
	}
	e.updates++
	keep = e.outline.update(s, now) && e.updates <= max(minUnreadUpdates, len(e.outline.all)/2)
	return e.outline.size(), keep
}

// readOutline calls read with the outline of a thread. It blocks the writer meanwhile, so read must not do I/O.
func (p *Projection) readOutline(post domain.ID, read func(*outline)) error {
	e := p.outlines.use(post)
	e.load.Do(func() { e.err = p.loadOutline(e) })
	if e.err != nil {
		return e.err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.updates = 0
	read(e.outline)
	return nil
}

// loadOutline builds an outline without blocking the writer. The entry is in the cache before the scan begins, so every
// commit is in the scan, in the backlog, or in both.
func (p *Projection) loadOutline(e *outlineEntry) error {
	comments, err := p.summarizeThread(e.post)
	if err != nil {
		p.outlines.remove(e)
		return err
	}

	now := p.limits.now().UnixNano()
	keep := true
	o := newOutline(comments, now)
	e.mu.Lock()
	for _, s := range e.backlog {
		keep = o.update(s, now) && keep
	}

	e.outline = o
	e.backlog = nil
	size := o.size()
	e.mu.Unlock()
	if keep {
		p.outlines.resize(e, size)
	} else {
		p.outlines.remove(e)
	}
	return nil
}
