package query

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Approximate sizes of cache entries in bytes, excluding their texts.
const (
	postCost    = 400
	commentCost = 400
)

func cursorValue(c Cursor) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, c.Epoch), c.Seq)
}

// setCursor records the position up to which a source's events are applied and included in the statistics.
func setCursor(b *pebble.Batch, s Source, to Cursor) error {
	return errors.Join(b.Set(sourceKey(kindCursor, s), cursorValue(to), nil),
		b.Set(sourceKey(kindCounted, s), cursorValue(to), nil))
}

// commit writes the change and the optional cursor update in one batch, and then makes the change visible to readers.
// If published is not nil, it is called with mu held. If the batch fails, nothing has changed.
func (c *change) commit(cursor func(*pebble.Batch) error, published func()) error {
	b := c.p.db.NewBatch()
	defer b.Close()
	if err := c.writeLikes(b); err != nil {
		return err
	}

	for _, write := range []func(*pebble.Batch) error{c.writeMerges, c.writeUsers, c.writePosts, c.writeComments,
		c.countTopics, c.writeActive, c.writeCounts, c.writeTickets, c.writeDays, c.writeSpaces, c.writeMarks,
		c.writePins, c.writeReadMarkers, c.writeFollows, c.writePageLinks, c.writeSanctions, c.listDeletedAccounts,
		c.listContentErasures,
		c.listBioChanges, c.writeBookmarks, c.writeAuthorLinks, c.writeLog} {
		if err := write(b); err != nil {
			return err
		}
	}

	if c.totals != c.p.totals {
		if err := b.Set(metaKey("totals"), c.totals.append(c.buf[:0]), nil); err != nil {
			return err
		}
	}
	if cursor != nil {
		if err := cursor(b); err != nil {
			return err
		}
	}
	if err := c.commitSorted(b); err != nil {
		return err
	}

	c.publish(published)
	for _, w := range []*window{&c.p.window, &c.p.active} {
		if !w.complete && len(w.entries) <= w.max/2 {
			if err := c.p.loadWindow(w); err != nil {
				return err
			}
		}
	}
	return c.p.maybeFlushIndex()
}

func (c *change) writeUsers(b *pebble.Batch) error {
	for id, s := range c.users {
		if !s.now.Removed {
			c.totals.users++
		}
		if s.before != nil && !s.before.Removed {
			c.totals.users--
		}
		if err := listAccountArrival(b, s.now); err != nil {
			return err
		}
		inSpace := s.before != nil && len(c.p.spaces) > 0 // the window covers only the default space
		if (s.before == nil || s.before.Author() != s.now.Author()) && (inSpace || c.p.window.mayShow(id)) {
			c.feedChanged = true
		}
		if err := b.Set(idKey(kindUser, id), wire.Marshal(s.now), nil); err != nil {
			return err
		}
		if err := c.indexName(b, id, s.before, s.now); err != nil {
			return err
		}
		if err := c.noticeProfile(b, s); err != nil {
			return err
		}
	}
	return c.writeMutes(b)
}

func (c *change) writePosts(b *pebble.Batch) error {
	for id, s := range c.posts {
		if !s.dirty {
			continue
		}
		now := summarizeItem(&s.now.Content)
		if err := c.countItem(domain.KindPost, &s.now.Content, s.before); err != nil {
			return err
		}
		indexed := s.before
		if s.retagged {
			indexed = itemSummary{}
		}
		c.queueDocument(document{at: placeOf(s.now.CreatedAt, id)}, indexed, now)
		c.feedChanged = c.feedChanged || now.present || s.before.present
		if err := c.listPost(b, s, now); err != nil {
			return err
		}
		if err := errors.Join(listInFeed(b, s, now), listTagged(b, s)); err != nil {
			return err
		}
		if err := b.Set(idKey(kindPost, id), wire.Marshal(s.now), nil); err != nil {
			return err
		}
	}
	return nil
}

// listInFeed updates a post's entry in the feed of its space.
func listInFeed(b *pebble.Batch, s *postState, now itemSummary) error {
	key := postsKey(kindFeed, placeOf(s.now.CreatedAt, s.now.ID))
	if s.before.leaves(now.space) || (s.before.present && !now.present) {
		if err := b.Delete(keyInSpace(s.before.space, key), nil); err != nil {
			return err
		}
	}
	if !now.present {
		return nil
	}
	return b.Set(keyInSpace(now.space, key), feedValue(now.visible, s.now.Author.ID), nil)
}

// queueDocument queues a revision for search indexing if it has just become public, or has just been held or rejected.
func (c *change) queueDocument(d document, before, now itemSummary) {
	if before.leaves(now.space) { // each space has its own terms
		before = itemSummary{}
	}
	if now.visible && (!before.visible || before.shown != now.shown) {
		d.rev = now.shown
		c.docs = append(c.docs, d)
	}
	if now.heldOrRejected() && (!before.heldOrRejected() || before.rev != now.rev) {
		d.rev = now.rev | stoppedRev
		c.docs = append(c.docs, d)
	}
}

func (c *change) writeComments(b *pebble.Batch) error {
	for id, s := range c.comments {
		if !s.dirty {
			continue
		}
		n, err := c.countsOf(s.now.Post)
		if err != nil {
			return err
		}
		now := summarizeItem(&s.now.Content)
		if err := c.countItem(domain.KindComment, &s.now.Content, s.before); err != nil {
			return err
		}
		if now.visible != s.before.visible {
			n.dirty = true
			n.shown = true
			n.space = s.now.Space
			if now.visible {
				n.now.visible++
			} else {
				n.now.visible--
			}
			c.feedChanged = true
		}
		if s.at.newer(n.now.latest) {
			n.now.latest = s.at
			n.dirty = true
		}
		c.queueDocument(document{at: s.at, post: s.now.Post}, s.before, now)
		if err := c.listComment(b, s, now); err != nil {
			return err
		}
		if err := c.indexPublished(b, s, now, n); err != nil {
			return err
		}
		c.key = appendCommentKey(c.key[:0], s.now.Post, s.at)
		c.buf = appendComment(c.buf[:0], &s.now)
		if err := b.Set(c.key, c.buf, nil); err != nil {
			return err
		}
		if s.at.ms == id.Time().UnixMilli() {
			continue
		}
		if err := b.Set(idKey(kindDated, id), appendMS(nil, s.at.ms), nil); err != nil {
			return err
		}
	}
	return nil
}

func (c *change) writeCounts(b *pebble.Batch) error {
	for id, s := range c.counts {
		if !s.dirty {
			continue
		}
		c.buf = appendCounts(c.buf[:0], s.now)
		if err := b.Set(idKey(kindCounts, id), c.buf, nil); err != nil {
			return err
		}
	}
	return nil
}

// writeLog records the documents that will be indexed only in memory, so that Open can index them again.
func (c *change) writeLog(b *pebble.Batch) error {
	if len(c.docs) == 0 {
		return nil
	}
	c.buf = c.buf[:0]
	for _, d := range c.docs {
		c.buf = d.append(c.buf)
	}
	return b.Set(logKey(c.p.logged), c.buf, nil)
}

// publish updates the in-memory state after a commit, which makes the change visible to readers.
func (c *change) publish(published func()) {
	p := c.p
	c.publishMerges()
	c.publishThreads() // before the counts, so that no read marker passes a comment that its page could not show
	for id, s := range c.users {
		p.names.put(id, s.now.Author(), 1)
		p.people.put(s.now)
		p.forgetHandle(s.before)
		p.forgetHandle(s.now)
	}
	p.people.invalidateActivity(c)

	for _, hash := range c.changedLinks {
		p.linkUses.put(hash, nil, 1)
	}
	for id, a := range c.authorLinks {
		p.ownLinks.put(id, a, linksCost(a))
	}

	for id, s := range c.posts {
		if s.dirty {
			p.posts.put(id, s.now, costOfPost(s.now))
		}
	}

	for id, s := range c.counts {
		if s.dirty {
			p.counts.put(id, s.now, 1)
		}
	}

	for id, s := range c.comments {
		if s.dirty {
			p.recent.put(id, &s.now, commentCost+len(s.now.Text)+len(s.now.ShownText)+imagesCost(&s.now.Content))
		}
	}

	if len(p.days) > daysKept {
		clear(p.days)
	}
	for day, f := range c.days {
		p.days[day] = f.Numbers()
	}

	c.publishDocuments()
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, s := range c.posts {
		if s.dirty && (s.now.Space == domain.FirstSpace || (s.before.present && s.before.space == domain.FirstSpace)) {
			gone := s.now.Deleted || s.now.Space != domain.FirstSpace
			p.window.put(feedEntry{placeOf(s.now.CreatedAt, id), s.now.Author.ID, s.now.Visible()}, gone)
		}
	}

	c.publishDeletions()
	c.publishTopics()
	p.totals = c.totals
	for space, n := range c.spaces {
		p.spaces[space] = *n
	}

	if c.feedChanged || c.changesQuotesInFeed() {
		p.version.Add(1)
	}
	if published != nil {
		published()
	}
}

// publishDocuments adds the new documents to the search index. It works in small batches, so that searches do not wait
// long for the lock.
func (c *change) publishDocuments() {
	if len(c.docs) == 0 {
		return
	}

	c.p.logged++
	for some := range slices.Chunk(c.docs, 16) {
		c.p.indexing.Lock()
		for _, d := range some {
			if d.post.IsZero() {
				c.p.indexPost(d, c.posts[d.at.id].now)
			} else {
				c.p.indexComment(d, &c.comments[d.at.id].now)
			}
		}
		c.p.indexing.Unlock()
	}
}

func costOfPost(p *domain.Post) int {
	return postCost + len(p.Title) + len(p.Body) + len(p.ShownTitle) + len(p.ShownBody) + imagesCost(&p.Content)
}
