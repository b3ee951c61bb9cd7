package query

import (
	"context"
	"slices"
	"sort"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A feedEntry holds the fields that determine whether a post appears on a viewer's page.
type feedEntry struct {
	at      place
	author  domain.ID
	visible bool
}

func (e *feedEntry) visibleTo(v domain.Viewer) bool { return e.visible || v.Sees(e.author) }

func feedValue(visible bool, author domain.ID) []byte {
	b := []byte{0}
	if visible {
		b[0] = 1
	}
	return append(b, author[:]...)
}

func readFeedEntry(k, v []byte) (feedEntry, error) {
	if len(k) < 1+placeLen || len(v) != 17 {
		return feedEntry{}, errFormat
	}
	return feedEntry{lastPlace(k), domain.ID(v[1:]), v[0] == 1}, nil
}

// A window caches the newest entries of a list of posts, sorted oldest first.
type window struct {
	list     byte // kindFeed or kindActive
	entries  []feedEntry
	complete bool // the window contains the entire list
	max      int
}

func (w *window) find(at place) (i int, ok bool) {
	return sort.Find(len(w.entries), func(i int) int { return at.compare(w.entries[i].at) })
}

// put adds, replaces or removes a post.
func (w *window) put(e feedEntry, remove bool) {
	i, ok := w.find(e.at)
	switch {
	case ok && remove:
		w.entries = slices.Delete(w.entries, i, i+1)
	case ok:
		w.entries[i] = e
	case remove || (i == 0 && !w.complete): // older than the window
	default:
		w.entries = slices.Insert(w.entries, i, e)
	}
	if len(w.entries) > w.max+w.max/4 {
		w.entries = slices.Delete(w.entries, 0, len(w.entries)-w.max)
		w.complete = false
	}
}

// mayShow reports whether the feed may contain a post by the author. It is always true if there are posts outside the
// window.
func (w *window) mayShow(author domain.ID) bool {
	return !w.complete || slices.ContainsFunc(w.entries, func(e feedEntry) bool { return e.author == author })
}

func (p *Projection) openWindows() error {
	p.window.list = kindFeed
	p.active.list = kindActive
	if err := p.loadWindow(&p.window); err != nil {
		return err
	}
	return p.loadWindow(&p.active)
}

// loadWindow loads a window from the database. It runs at startup, and when deletions have emptied half of the window.
// The caller holds write.
func (p *Projection) loadWindow(window *window) error {
	w := *window
	w.entries = nil
	w.max = p.limits.window
	w.complete = true
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: []byte{w.list}, UpperBound: []byte{w.list + 1}})
	if err != nil {
		return err
	}
	defer it.Close()

	for ok := it.Last(); ok; ok = it.Prev() {
		if len(w.entries) == w.max {
			w.complete = false
			break
		}
		e, err := readFeedEntry(it.Key(), it.Value())
		if err != nil {
			return err
		}
		w.entries = append(w.entries, e)
	}

	slices.Reverse(w.entries)
	p.mu.Lock()
	defer p.mu.Unlock()
	// window.list is not assigned, because it is read without the lock.
	window.entries = w.entries
	window.max = w.max
	window.complete = w.complete
	return it.Error()
}

// A pager fills a page and tracks where the next page starts. A page ends when it is full and another item is found, or
// when too many items that the viewer cannot see have been skipped.
type pager struct {
	limit, scan int
	taken       int
	at          place // place of the last item that was included or skipped
	more        bool
	unlisted    place // of the last item that was left out as part of a page
}

func (p *Projection) pager(pg domain.Page) pager {
	limit := pg.Limit
	if limit <= 0 {
		limit = domain.DefaultLimit
	}
	return pager{limit: min(limit, domain.MaxLimit), scan: p.limits.scan}
}

// take reports whether to include an item in the page, and whether the page ends here. seen tells whether the viewer
// can see the item.
func (g *pager) take(at place, seen bool) (taken, end bool) {
	switch {
	case seen && g.taken == g.limit:
		g.more = true
		return false, true
	case seen:
		g.taken++
	default:
		g.scan--
		if g.scan < 0 {
			g.more = true
			g.at = at
			return false, true
		}
		if g.taken == g.limit {
			return false, false // the cursor stays, so the next page skips this item again
		}
	}

	g.at = at
	return seen, false
}

func (g *pager) next(list byte) string {
	if !g.more {
		return ""
	}
	return formatAfter(list, g.at.concealing(g.unlisted))
}

// Feed lists posts by creation or activity time, newest first. Everyone sees published posts, authors also see their
// own, and moderators see all.
func (p *Projection) Feed(ctx context.Context, v domain.Viewer, pg domain.Page) (domain.FeedPage, error) {
	const op = "query.Feed"
	switch {
	case len(pg.IDs) > 0:
		page, err := p.postsByID(v, pg.IDs)
		page.Posts = slices.DeleteFunc(page.Posts, func(f domain.FeedPost) bool { return f.Post.Space != pg.Space })
		return page, domain.Wrap(op, err)
	case !pg.Author.IsZero():
		page, err := p.postsOf(v, pg, listFeed, 0)
		return page, domain.Wrap(op, err)
	}

	list := byte(listFeed)
	w := &p.window
	if pg.Active {
		list = listActive
		w = &p.active
	}
	before, ok, err := parseAfter(list, pg.After)
	if err != nil {
		return domain.FeedPage{}, domain.Wrap(op, err)
	}

	var bound *place
	if ok {
		bound = &before
	}
	g := p.pager(pg)
	ids, err := p.feedIDs(v, accessOf(v, pg), w, bound, &g)
	if err != nil {
		return domain.FeedPage{}, domain.Wrap(op, err)
	}

	page := domain.FeedPage{Posts: make([]domain.FeedPost, 0, len(ids)), Next: g.next(list)}
	for _, id := range ids {
		post, ok, err := p.feedPost(v, id)
		if err != nil {
			return domain.FeedPage{}, domain.Wrap(op, err)
		}
		if ok && (v.Moderates || !post.Unlisted()) { // not ok: it was withdrawn just now
			page.Posts = append(page.Posts, post)
		}
	}
	return page, nil
}

// postsByID returns the posts with the given IDs that the viewer can see.
func (p *Projection) postsByID(v domain.Viewer, ids []domain.ID) (domain.FeedPage, error) {
	page := domain.FeedPage{Posts: make([]domain.FeedPost, 0, len(ids))}
	for _, id := range ids {
		post, ok, err := p.feedPost(v, id)
		if err != nil {
			return page, err
		}
		if ok {
			page.Posts = append(page.Posts, post)
		}
	}
	return page, nil
}

func accessOf(v domain.Viewer, pg domain.Page) domain.SpaceAccess {
	return domain.SpaceAccess{Slug: pg.Space, Moderates: v.Moderates, Pages: pg.Pages}
}

// feedIDs finds the posts of a page.
func (p *Projection) feedIDs(v domain.Viewer, in domain.SpaceAccess, w *window, before *place,
	g *pager) ([]domain.ID, error) {
	if p.HasOnlyPages(in) {
		return nil, nil
	}

	ids := make([]domain.ID, 0, g.limit)
	err := p.eachPost(in.Slug, w, before, func(e *feedEntry) bool {
		taken, end := g.take(e.at, !g.leaveOut(e.at, p.leavesOut(in, e.at.id)) && e.visibleTo(v))
		if taken {
			ids = append(ids, e.at.id)
		}
		return !end
	})
	return ids, err
}

// eachPost visits a space's posts in the order of a window, until visit returns false: first those of the window, then
// those of the database. It begins after before, unless that is nil. visit may read the database.
func (p *Projection) eachPost(space string, w *window, before *place, visit func(*feedEntry) bool) error {
	if space != domain.FirstSpace {
		return p.eachSpacePost(space, w.list, before, visit)
	}

	var buffer [listStartPosts]feedEntry
	for {
		n, whole := p.copyWindow(buffer[:], w, before)
		for i := n - 1; i >= 0; i-- {
			if !visit(&buffer[i]) {
				return nil
			}
		}

		if n > 0 {
			before = &buffer[0].at
		}
		switch {
		case n == len(buffer):
		case whole:
			return nil
		default:
			return p.eachStoredPost([]byte{w.list}, before, visit)
		}
	}
}

// copyWindow copies the newest entries of a window that are older than before, oldest first. whole says that the window
// has the entire list.
func (p *Projection) copyWindow(to []feedEntry, w *window, before *place) (n int, whole bool) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	end := len(w.entries)
	if before != nil {
		end, _ = w.find(*before)
	}
	return copy(to, w.entries[max(0, end-len(to)):end]), w.complete
}

func (p *Projection) eachStoredPost(list []byte, before *place, visit func(*feedEntry) bool) error {
	upper := prefixEnd(list)
	if before != nil {
		upper = before.append(slices.Clone(list))
	}
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: list, UpperBound: upper})
	if err != nil {
		return err
	}
	defer it.Close()

	var e feedEntry
	for ok := it.Last(); ok; ok = it.Prev() {
		if e, err = readFeedEntry(it.Key(), it.Value()); err != nil || !visit(&e) {
			return err
		}
	}
	return it.Error()
}

// feedPost returns a post as the viewer sees it, or false if the viewer cannot see it.
func (p *Projection) feedPost(v domain.Viewer, id domain.ID) (domain.FeedPost, bool, error) {
	have, err := p.post(id)
	if err != nil || have == nil || have.Deleted {
		return domain.FeedPost{}, false, err
	}
	if hidden, err := p.hidesPlaceholder(v, have); hidden || err != nil {
		return domain.FeedPost{}, false, err
	}

	post := *have
	ok := true
	if !v.Sees(have.Author.ID) {
		if post, ok = have.Public(); !ok {
			return domain.FeedPost{}, false, nil
		}
	}

	n, err := p.countsOf(id)
	if err != nil {
		return domain.FeedPost{}, false, err
	}

	active := time.UnixMilli(activity(summarizeItem(&have.Content), n.answered)).UTC()
	out := domain.FeedPost{Post: post, Comments: n.visible, ActiveAt: active}
	if err := p.presentPost(&out.Post); err != nil {
		return out, true, err
	}
	err = p.addMerged(&out)
	return out, true, err
}

// post returns a post, even a deleted one, or nil if the post is unknown. The caller must not modify the result.
func (p *Projection) post(id domain.ID) (*domain.Post, error) {
	have, ok, since := p.posts.get(id)
	if ok {
		return have, nil
	}
	have = new(domain.Post)
	ok, err := p.read(idKey(kindPost, id), have)
	if err != nil || !ok {
		return nil, err
	}
	p.posts.fill(id, have, costOfPost(have), since)
	return have, nil
}

func (p *Projection) countsOf(post domain.ID) (counts, error) {
	n, ok, since := p.counts.get(post)
	if ok {
		return n, nil
	}

	v, ok, err := p.get(idKey(kindCounts, post))
	if err != nil {
		return n, err
	}
	if ok {
		if n, err = decodeCounts(v); err != nil {
			return n, err
		}
	} else {
		n.latest.ms = never
		n.answered = never
	}

	p.counts.fill(post, n, 1, since)
	return n, nil
}
