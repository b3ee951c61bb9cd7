package query

import (
	"bytes"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// kindMerge maps thread(16) → the thread that it was merged into (16).
const kindMerge = '='

// threadMerges holds all merges in memory. A change replaces it as a whole.
type threadMerges struct {
	requested map[domain.ID]domain.ID
	involved  map[domain.ID]bool // both ends of every requested merge
	// into and from are the merges in effect, with chains resolved.
	into map[domain.ID]domain.ID
	from map[domain.ID][]domain.ID
}

// resolveMerges works out which merges are in effect: those between published threads of one space.
func resolveMerges(requested map[domain.ID]domain.ID, post func(domain.ID) (*domain.Post, error)) (*threadMerges,
	error) {
	m := &threadMerges{requested: requested, involved: map[domain.ID]bool{}, into: map[domain.ID]domain.ID{},
		from: map[domain.ID][]domain.ID{}}
	next := map[domain.ID]domain.ID{}
	for thread, into := range requested {
		m.involved[thread], m.involved[into] = true, true
		source, err := post(thread)
		if err != nil {
			return nil, err
		}
		target, err := post(into)
		if err != nil {
			return nil, err
		}
		if source != nil && target != nil && source.Visible() && target.Visible() && source.Space == target.Space {
			next[thread] = into
		}
	}
	for _, thread := range slices.SortedFunc(maps.Keys(next), compareIDs) {
		if root := mergeRoot(next, thread); root != thread {
			m.into[thread], m.from[root] = root, append(m.from[root], thread)
		}
	}
	return m, nil
}

func compareIDs(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) }

// mergeRoot follows a chain of merges to its end. Concurrent merges on different shards can form a cycle, whose
// smallest ID then counts as the end.
func mergeRoot(next map[domain.ID]domain.ID, thread domain.ID) domain.ID {
	var path []domain.ID
	for ; !next[thread].IsZero(); thread = next[thread] {
		if i := slices.Index(path, thread); i >= 0 {
			return slices.MinFunc(path[i:], compareIDs)
		}
		path = append(path, thread)
	}
	return thread
}

func (p *Projection) openMerges() error {
	requested := map[domain.ID]domain.ID{}
	err := p.scan([]byte{kindMerge}, func(k, v []byte) error {
		requested[readID(k[1:])] = readID(v)
		return nil
	})
	if err != nil {
		return err
	}
	m, err := resolveMerges(requested, p.post)
	p.merges.Store(m)
	return err
}

// writeMerges also resolves the merges again if one of them, or one of their threads, has changed.
func (c *change) writeMerges(b *pebble.Batch) (err error) {
	before := c.p.merges.Load()
	changed := len(c.merged) > 0
	for id, s := range c.posts {
		changed = changed || s.dirty && before.involved[id]
	}
	if !changed {
		return nil
	}
	requested := maps.Clone(before.requested)
	for _, e := range c.merged {
		if requested[e.Thread] = e.Into; e.Into.IsZero() {
			delete(requested, e.Thread)
		}
		if err := setOrDelete(b, idKey(kindMerge, e.Thread), e.Into[:], !e.Into.IsZero()); err != nil {
			return err
		}
	}
	c.shows = true
	c.merges, err = resolveMerges(requested, func(id domain.ID) (*domain.Post, error) {
		if s := c.posts[id]; s != nil {
			return s.now, nil
		}
		return c.p.post(id)
	})
	return err
}

// publishMerges drops the outlines that a change of merges has made wrong. It stores the merges first, so an outline
// that is added to the cache later is built from the new ones. held: write
func (c *change) publishMerges() {
	if c.merges == nil {
		return
	}
	before := c.p.merges.Swap(c.merges)
	for _, m := range []*threadMerges{before, c.merges} {
		for thread := range m.from {
			if e := c.p.outlines.find(thread); e != nil && !slices.Equal(before.from[thread], c.merges.from[thread]) {
				c.p.outlines.remove(e)
			}
		}
	}
}

// addMerged completes a post with its merges.
func (p *Projection) addMerged(post *domain.FeedPost) error {
	m := p.merges.Load()
	post.MergedInto = m.into[post.Post.ID]
	for _, thread := range m.from[post.Post.ID] {
		n, err := p.countsOf(thread)
		if err != nil {
			return err
		}
		post.Comments += n.visible
	}
	return nil
}

// summarizeThread returns the comments of a thread and of those merged into it, oldest first.
func (p *Projection) summarizeThread(thread domain.ID) (comments []commentSummary, err error) {
	merged := p.merges.Load().from[thread]
	for _, post := range append([]domain.ID{thread}, merged...) {
		err := p.scan(idKey(kindComment, post), func(k, v []byte) error {
			c, err := decodeComment(post, lastPlace(k).id, v)
			comments = append(comments, summarize(&c))
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	if len(merged) > 0 {
		slices.SortFunc(comments, func(a, b commentSummary) int { return a.at.compare(b.at) })
	}
	return comments, nil
}

// findMerged looks for a comment in the threads that were merged into the reader's. The value is nil if there is none.
func (r *commentReader) findMerged(at place) (post domain.ID, value []byte) {
	for _, post = range r.p.merges.Load().from[r.post] {
		if r.err == nil && post.Slot() == at.id.Slot() {
			if value, _, r.err = r.p.get(appendCommentKey(nil, post, at)); value != nil {
				break
			}
		}
	}
	return post, value
}

// MergedInto implements domain.PageLinkQuery.
func (p *Projection) MergedInto(thread domain.ID) domain.ID {
	if into, ok := p.merges.Load().into[thread]; ok {
		return into
	}
	return thread
}

// MergedFrom implements domain.PageLinkQuery.
func (p *Projection) MergedFrom(thread domain.ID) []domain.ID {
	return slices.Clone(p.merges.Load().from[thread])
}

// MergedInto implements domain.PageLinkQuery.
func (r *Relay) MergedInto(thread domain.ID) domain.ID {
	defer r.mu.RUnlock()
	return r.hold().MergedInto(thread)
}

// MergedFrom implements domain.PageLinkQuery.
func (r *Relay) MergedFrom(thread domain.ID) []domain.ID {
	defer r.mu.RUnlock()
	return r.hold().MergedFrom(thread)
}
