package content

import (
	"hash/maphash"
	"strconv"
	"strings"
	"sync"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Limits of a feedCache. The bytes are those of the uncompressed pages.
const (
	maxFeedPages = 512
	maxFeedBytes = 16 << 20
)

// feedCache caches encoded feed pages. Any change to the feed, for any viewer, invalidates all of them.
type feedCache struct {
	mu      sync.RWMutex
	version uint64
	pages   map[feedKey]*feedPage
	bytes   int64
	limit   int64 // of bytes, unless a single page is larger
}

// feedPage is an encoded page. It is compressed on first demand.
type feedPage struct {
	plain []byte
	once  sync.Once
	gzip  []byte
}

func (p *feedPage) compressed() []byte {
	p.once.Do(func() { p.gzip = edge.Gzip(p.plain) })
	return p.gzip
}

type feedKey struct {
	viewer domain.Viewer
	space  domain.SpaceAccess
	active bool
	cursor string
	limit  int
	locks  autoLockEpoch
}

// newFeedCache takes the process's memory limit in bytes, or 0.
func newFeedCache(memoryLimit int64) *feedCache {
	f := &feedCache{pages: make(map[feedKey]*feedPage), limit: maxFeedBytes}
	if memoryLimit > 0 {
		f.limit = min(f.limit, memoryLimit/128)
	}
	return f
}

// get returns the cached page for a feed version, or nil. The caller must not modify it.
func (f *feedCache) get(version uint64, k feedKey) *feedPage {
	f.mu.RLock()
	defer f.mu.RUnlock()
	if f.version != version {
		return nil
	}
	return f.pages[k]
}

// put caches a page, which must have been rendered after version was read.
func (f *feedCache) put(version uint64, k feedKey, page *feedPage) {
	f.mu.Lock()
	defer f.mu.Unlock()

	size := int64(cap(page.plain))
	if f.version != version || len(f.pages) >= maxFeedPages || f.bytes+size > f.limit {
		clear(f.pages)
		f.version = version
		f.bytes = 0
	}

	f.pages[k] = page
	f.bytes += size
}

func (g *Handlers) ListFeed(c *edge.Call) error {
	choice, scope, err := c.Choice()
	if err != nil {
		return err
	}
	if !choice.Author.IsZero() || len(choice.IDs) > 0 {
		b, err := g.renderFeed(c, choice, scopeFeed+scope)
		if err == nil {
			c.Send(200, b)
		}
		return err
	}
	if choice.Active, err = c.ByActivity(); err != nil {
		return err
	}
	limit, err := c.Limit()
	if err != nil {
		return err
	}
	cursor, err := c.Query("cursor")
	if err != nil {
		return err
	}
	// Read the version before rendering, so that a concurrent change causes an extra render, never a stale page.
	version := g.Services.Query.FeedVersion()
	key := feedKey{c.Viewer(), c.Access(), choice.Active, cursor, limit, autoLockEpochOf(c)}
	cache := g.feed
	if c.Caller != nil { // a separate cache, so that personalized pages do not evict public ones
		cache = g.viewersFeed
	}
	page := cache.get(version, key)
	if page == nil {
		b, err := g.renderFeed(c, choice, feedScope(choice.Active))
		if err != nil {
			return err
		}
		page = &feedPage{plain: b}
		cache.put(version, key, page)
	}
	if c.CheckNotModified(g.feedTag(version, key)) {
		return nil
	}
	if c.AcceptsGzip() {
		c.Send(200, page.compressed())
		c.Compressed()
	} else {
		c.Send(200, page.plain)
	}
	return nil
}

// feedTag returns the ETag of the feed for one viewer. Both the version and the seed are specific to this process.
func (g *Handlers) feedTag(version uint64, k feedKey) []byte {
	sum := maphash.Comparable(g.seed, struct {
		version uint64
		viewer  domain.Viewer
		pages   domain.PageListing
		locks   autoLockEpoch
	}{version, k.viewer, k.space.Pages, k.locks})
	return append(strconv.AppendUint(append(make([]byte, 0, 24), `W/"`...), sum, 36), '"')
}

const scopeFeed = "feed"

// feedScope returns the cursor scope for a sort order of the feed.
func feedScope(active bool) string {
	if active {
		return scopeFeed + "/active"
	}
	return scopeFeed
}

func (g *Handlers) renderFeed(c *edge.Call, choice domain.Page, scope string) ([]byte, error) {
	page, err := c.Page(scope)
	if err != nil {
		return nil, err
	}
	page.Author = choice.Author
	page.IDs = choice.IDs
	page.Active = choice.Active
	page.Space = c.Slug()
	page.Pages = c.Access().Pages
	f, err := g.Services.Query.Feed(c.Context(), c.Viewer(), page)
	if err != nil {
		return nil, domain.Wrap("gateway.renderFeed", err)
	}
	size := 128
	for i := range f.Posts {
		c.ApplyAutoLock(&f.Posts[i].Post)
		size += 384 + len(f.Posts[i].Post.Title) + len(f.Posts[i].Post.Body)
	}
	return append(edge.AppendFeed(make([]byte, 0, size), f.Posts, c.Next(scope, f.Next)), '\n'), nil
}

// thread reads a post with a page of its comments.
func (g *Handlers) thread(c *edge.Call, id domain.ID) (t domain.ThreadPage, next string, err error) {
	choice := domain.Page{}
	scope := ""
	if !c.Route.Page {
		if choice, scope, err = c.SortedChoice(); err != nil {
			return t, "", err
		}
	}
	scope = "thread/" + id.String() + strings.TrimRight(scope, "/")
	page, err := c.Page(scope)
	if err != nil {
		return t, "", err
	}
	page.Newest = choice.Newest
	page.Top = choice.Top
	page.Author = choice.Author
	page.IDs = choice.IDs
	t, err = g.Services.Query.Thread(c.Context(), c.Viewer(), id, page)
	if err := g.refreshPost(c, id, &t.Post.Post, err); err != nil {
		return t, "", err
	}
	likes := g.completePosts(c, &t.Post.Post, t.MergedPosts)
	for i := range t.Comments {
		likes.mark(&t.Comments[i])
	}
	return t, c.Next(scope, t.Next), likes.err
}

// refreshPost takes the result of reading a post from the read model. If that lacks the post or the caller's last
// write, it asks the posts service instead. A post from the read model is kept if the service is unavailable.
func (g *Handlers) refreshPost(c *edge.Call, id domain.ID, post *domain.Post, readErr error) (err error) {
	switch kind := domain.KindOf(readErr); {
	case kind == domain.NotFound:
		*post, err = g.Post(c, id)
	case kind != domain.OK:
		err = domain.Wrap("gateway.thread", readErr)
	case c.Late && !g.Behind():
		p, failed := g.Post(c, id)
		if domain.KindOf(failed) != domain.Unavailable {
			p.Author = post.Author // consistent with the rest of the thread
			p.Likes = post.Likes
			p.PinnedAt = post.PinnedAt
			p.Lock = post.Lock
			*post = p
			err = failed
		}
	}
	c.ApplyAutoLock(post)
	return err
}

func threadSize(t *domain.ThreadPage) int {
	size := 640 + len(t.Post.Post.Title) + len(t.Post.Post.Body)
	for i := range t.Comments {
		size += 384 + len(t.Comments[i].Text)
	}
	return size
}

func (g *Handlers) GetThread(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	t, next, err := g.thread(c, id)
	if err != nil {
		return err
	}
	c.SendLine(200, edge.AppendThread(make([]byte, 0, threadSize(&t)), &t, next))
	return nil
}

// ListComments returns a page of a thread's comments, without the post.
func (g *Handlers) ListComments(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	t, next, err := g.thread(c, id)
	if err != nil {
		return err
	}
	c.SendLine(200, edge.AppendComments(make([]byte, 0, threadSize(&t)), t.Comments, t.Gone, next))
	return nil
}

func (g *Handlers) Stats(c *edge.Call) error {
	t, err := c.TotalsIn(edge.SpaceSet{All: c.Space == nil, Spaces: []string{c.Slug()}})
	return c.Respond(&t, domain.Wrap("gateway.stats", err))
}
