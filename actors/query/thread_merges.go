package query

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// kindMerge maps post(16) → the post that it was merged into (16), and the time(8) of any notification.
const kindMerge = '='

// A merge is a stored request to show a post's comments in another thread. The zero value is no merge.
type merge struct {
	into     domain.ID
	notified int64 // in ms; 0: the author is not notified
}

// threadMerges holds all merges in memory.
type threadMerges struct {
	requested map[domain.ID]merge              // held: write
	sources   map[domain.ID]map[domain.ID]bool // the reverse of requested. held: write

	mu      sync.RWMutex
	threads map[domain.ID]*domain.Thread // by each of their posts; replaced, never modified
}

// mergeChanges is the part of a change that is about merges.
type mergeChanges struct {
	requested map[domain.ID]merge
	threads   map[domain.ID]*domain.Thread // that were resolved again, by post; nil if it stands alone
	regrouped []domain.ID                  // the posts whose threads have gained or lost a post
}

func (c *change) putMerge(e *domain.ThreadMerged) error {
	m := merge{into: e.Into}
	if !e.NotifiedAt.IsZero() {
		m.notified = e.NotifiedAt.UnixMilli()
	}
	if c.merges.requested == nil {
		c.merges.requested = map[domain.ID]merge{}
	}
	c.merges.requested[e.Thread] = m
	return nil
}

// mergeOf returns a post's stored merge after the change.
func (c *change) mergeOf(post domain.ID) merge {
	if m, changed := c.merges.requested[post]; changed {
		return m
	}
	return c.p.merges.requested[post]
}

// threadOf returns a post's thread after the change.
func (c *change) threadOf(post domain.ID) domain.Thread {
	if t, changed := c.merges.threads[post]; changed {
		return threadOrAlone(t, post)
	}
	return c.p.ThreadOf(post)
}

func threadOrAlone(t *domain.Thread, post domain.ID) domain.Thread {
	if t == nil {
		return domain.Thread{Root: post}
	}
	return *t
}

func (p *Projection) openMerges() error {
	p.merges.requested = map[domain.ID]merge{}
	p.merges.sources = map[domain.ID]map[domain.ID]bool{}
	p.merges.threads = map[domain.ID]*domain.Thread{}
	c := newChange(p)
	err := p.scan([]byte{kindMerge}, func(k, v []byte) error {
		e := domain.ThreadMerged{Thread: readID(k[1:]), Into: readID(v)}
		if len(v) == len(e.Into)+8 {
			e.NotifiedAt = time.UnixMilli(readMS(v[len(e.Into):]))
		}
		return c.putMerge(&e)
	})
	if err != nil {
		return err
	}

	if err := c.resolveMerges(slices.Collect(maps.Keys(c.merges.requested))); err != nil {
		return err
	}
	c.publishMerges()
	return nil
}

// writeMerges stores the changed merges, and resolves the threads again in which a merge or a post has changed.
func (c *change) writeMerges(b *pebble.Batch) error {
	changed := slices.Collect(maps.Keys(c.merges.requested))
	for id, s := range c.posts {
		_, listed := c.merges.requested[id]
		involved := !c.mergeOf(id).into.IsZero() || len(c.p.merges.sources[id]) > 0
		if !listed && involved && s.dirty && !c.likes.onlyCounted(id, s.now.Moved) {
			changed = append(changed, id)
		}
	}

	if len(changed) == 0 {
		return nil
	}

	for _, id := range changed {
		if err := c.writeMerge(b, id); err != nil {
			return err
		}
	}

	c.feedChanged = true
	return c.resolveMerges(changed)
}

// writeMerge stores a post's merge, and the notification about it. A rebuild may supply the post after the merge.
func (c *change) writeMerge(b *pebble.Batch, id domain.ID) error {
	before := c.p.merges.requested[id]
	now := c.mergeOf(id)
	value := now.into[:]
	if now.notified != 0 {
		value = appendMS(value, now.notified)
	}
	s, err := c.post(id)
	if err != nil {
		return err
	}
	if err := setOrDelete(b, idKey(kindMerge, id), value, !now.into.IsZero()); err != nil {
		return err
	}
	if s.now == nil {
		return nil
	}

	if !s.before.present {
		before.notified = 0
	}
	if s.now.Deleted {
		now.notified = 0
		if err := c.orphanPostLikes(b, id); err != nil {
			return err
		}
	}
	n := note{user: s.now.Author.ID, class: classMerge, subject: id}
	return c.updateNotice(b, n, before.notified, now.notified)
}

// resolveMerges resolves every post that is connected to a changed one, by a merge from before or after the change.
func (c *change) resolveMerges(pending []domain.ID) error {
	posts := map[domain.ID]*domain.Post{}
	for i := 0; i < len(pending); i++ {
		id := pending[i]
		if _, visited := posts[id]; visited || id.IsZero() {
			continue
		}
		s, err := c.post(id)
		if err != nil {
			return err
		}
		posts[id] = s.now
		if s.now != nil && s.now.Deleted {
			c.p.signalMergedPostDeleted()
		}
		pending = append(pending, c.p.merges.requested[id].into, c.mergeOf(id).into)
		pending = slices.AppendSeq(pending, maps.Keys(c.p.merges.sources[id]))
	}

	c.merges.threads = resolveThreads(posts, func(id domain.ID) domain.ID { return c.mergeOf(id).into })
	for id := range posts {
		before := c.p.ThreadOf(id)
		now := c.threadOf(id)
		if before.Root != now.Root || (id == now.Root && !slices.Equal(before.Merged, now.Merged)) {
			c.merges.regrouped = append(c.merges.regrouped, id)
		}
	}
	return nil
}

// publishMerges shows the resolved threads to readers, and then drops the caches that they have made wrong. An outline
// that is added to the cache later is therefore built from the new threads. held: write
func (c *change) publishMerges() {
	if c.merges.threads == nil {
		return
	}

	m := &c.p.merges
	for id, now := range c.merges.requested {
		m.request(id, now)
	}

	m.mu.Lock()
	for id, t := range c.merges.threads {
		m.threads[id] = t
		if t == nil {
			delete(m.threads, id)
		}
	}
	m.mu.Unlock()

	for _, id := range c.merges.regrouped {
		if e := c.p.outlines.find(id); e != nil {
			c.p.outlines.remove(e)
		}
		c.p.participants.put(id, recentAuthors{}, 1)
	}
}

func (m *threadMerges) request(post domain.ID, now merge) {
	delete(m.sources[m.requested[post].into], post)
	m.requested[post] = now
	if now.into.IsZero() {
		delete(m.requested, post)
		return
	}
	if m.sources[now.into] == nil {
		m.sources[now.into] = map[domain.ID]bool{}
	}
	m.sources[now.into][post] = true
}

// mergeHints tells the readers of a thread that one of its posts has changed, or that it has other comments.
func (c *change) mergeHints(add func(hint)) {
	announce := func(kind domain.HintKind, id, post domain.ID) {
		if p := c.posts[cmp.Or(id, post)].now; p != nil && p.Visible() {
			add(hint{Hint: domain.Hint{Kind: kind, ID: id, Post: post, Space: p.Space}})
		}
	}
	for id, t := range c.merges.threads {
		if t != nil && t.Root == id {
			announce(domain.HintFeed, id, domain.ID{})
		}
	}

	for _, id := range c.merges.regrouped {
		announce(domain.HintFeed, id, domain.ID{})
		announce(domain.HintComment, domain.ID{}, id)
	}

	for id, m := range c.merges.requested {
		if post := c.posts[id].now; post != nil && m.notified != 0 {
			add(noticeHint(post.Author.ID))
		}
	}
}
