package query

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"ticketing/domain"
)

// PurgeSearch removes the terms of deleted posts and comments, and of erased revisions, from the search index. Searches
// already skip them, but their words would stay on disk. Document numbers do not change, so searches can run meanwhile.
// Calls must not overlap with each other, or with the closing of the database.
func (p *Projection) PurgeSearch(ctx context.Context) error {
	if err := p.purgeMemIndex(); err != nil {
		return fmt.Errorf("query: search index: %w", err)
	}

	p.mu.RLock()
	segments := p.segments
	p.mu.RUnlock()

	for _, s := range segments {
		if err := ctx.Err(); err != nil {
			return err
		}
		if s.purged.Swap(true) { // set first, so that a deletion during the purge clears it
			continue
		}
		if err := p.purgeSegment(s); err != nil {
			s.purged.Store(false)
			return fmt.Errorf("query: search segment %d: %w", s.id, err)
		}
	}
	return nil
}

// publishDeletions marks the parts of the index that may contain an item that the change has deleted. The caller holds
// write and mu.
func (c *change) publishDeletions() {
	mark := func(at place) {
		c.p.index.noteDeletion(at.id)
		for _, s := range c.p.segments {
			if !at.newer(s.newest) && !s.oldest.newer(at) {
				s.purged.Store(false)
			}
		}
	}

	for id, s := range c.posts {
		if s.lostAuthor() || (s.dirty && s.before.losesText(&s.now.Content)) {
			mark(placeOf(s.now.CreatedAt, id))
		}
	}
	for _, s := range c.comments {
		if s.dirty && s.before.losesText(&s.now.Content) {
			mark(s.at)
		}
	}
}

// losesText reports whether a change deletes an item, or erases its earlier revisions.
func (s *itemSummary) losesText(now *domain.Content) bool {
	return s.present && (now.Deleted || now.ErasedBefore > s.erasedBefore)
}

func (m *memIndex) noteDeletion(id domain.ID) {
	if len(m.deletions) >= len(m.docs) { // a longer list would save no work
		m.deletions = nil
	} else if m.deletions != nil {
		m.deletions[id] = true
	}
}

// purgeMemIndex purges the in-memory index, which a quiet site may write to disk months after a deletion.
func (p *Projection) purgeMemIndex() error {
	p.write.Lock()
	index := p.index
	docs := index.docs // the writer only appends
	candidates := index.deletions
	index.deletions = map[domain.ID]bool{}
	p.write.Unlock()

	deleted, err := p.deletedDocuments(docs, candidates)

	p.write.Lock()
	if err != nil {
		index.deletions = nil
	}
	if p.index == index && len(deleted) > 0 {
		p.indexing.Lock()
		index.removePostings(deleted)
		p.indexing.Unlock()
	}
	flushDone := p.flushDone
	p.write.Unlock()

	<-flushDone // an index that is being written is purged as a segment
	return err
}

// purgeSegment rewrites a segment if it has terms of deleted items. Its Bloom filter in memory stays valid.
func (p *Projection) purgeSegment(s segment) error {
	index := newMemIndex()
	err := p.scan(segmentKey(kindDocument, s.id), func(_, chunk []byte) error {
		for ; len(chunk) >= documentLen; chunk = chunk[documentLen:] {
			index.docs = append(index.docs, readDocument(chunk))
		}
		return nil
	})
	if err != nil {
		return err
	}

	deleted, err := p.deletedDocuments(index.docs, nil)
	if err != nil || len(deleted) == 0 {
		return err
	}
	if err := p.loadPostings(s, index); err != nil {
		return err
	}
	if !index.removePostings(deleted) {
		return nil
	}

	b := p.db.NewBatch()
	defer b.Close()
	blocks := segmentKey(kindWords, s.id)
	if err := b.DeleteRange(blocks, prefixEnd(blocks), nil); err != nil {
		return err
	}
	if _, err := index.write(b, s.id); err != nil {
		return err
	}
	return p.db.counter.Commit(b)
}

// deletedDocuments returns the numbers of the documents whose items are deleted. It examines only the candidates,
// unless that map is nil.
func (p *Projection) deletedDocuments(docs []document, candidates map[domain.ID]bool) (map[uint32]bool, error) {
	deleted := map[uint32]bool{}
	for n, d := range docs {
		if candidates != nil && !candidates[d.at.id] {
			continue
		}

		gone, err := p.isDeleted(d)
		if err != nil {
			return nil, err
		}
		if gone {
			deleted[uint32(n)] = true
		}
	}
	return deleted, nil
}

// isDeleted reads the database directly, so that a purge evicts no cached posts.
func (p *Projection) isDeleted(d document) (bool, error) {
	gone := func(c *domain.Content) bool { return c.Deleted || d.rev&^stoppedRev < c.ErasedBefore }
	if d.post.IsZero() {
		var post domain.Post
		_, err := p.read(idKey(kindPost, d.at.id), &post)
		return gone(&post.Content) || d.rev&^stoppedRev <= post.Former.Rev, err
	}

	comment, _, err := p.commentAt(d.post, d.at)
	return gone(&comment.Content), err
}

// loadPostings reads a segment's posting lists into an index.
func (p *Projection) loadPostings(s segment, index *memIndex) error {
	it, err := p.iterate(segmentKey(kindWords, s.id))
	if err != nil {
		return err
	}

	s.words(it, nil, func(word, encoded []byte) bool {
		list := index.ensurePosting(word)
		docs := newPostingIter(encoded)
		for n, ok := docs.seek(0); ok; n, ok = docs.seek(n + 1) {
			list.docs = append(list.docs, n)
		}
		index.postings += len(list.docs)
		return true
	})
	return errors.Join(it.Error(), it.Close())
}

// removePostings removes documents from all posting lists, and the terms that no other document has. It reports whether
// the index has changed.
func (m *memIndex) removePostings(docs map[uint32]bool) bool {
	before := m.postings
	for term, list := range m.words {
		kept := slices.DeleteFunc(list.docs, func(n uint32) bool { return docs[n] })
		m.postings -= len(list.docs) - len(kept)
		list.docs = kept
		if len(kept) == 0 {
			delete(m.words, term)
		}
	}

	for prefix, terms := range m.byPrefix {
		m.byPrefix[prefix] = slices.DeleteFunc(terms, func(term string) bool { return m.words[term] == nil })
		if len(m.byPrefix[prefix]) == 0 {
			delete(m.byPrefix, prefix)
		}
	}

	m.recent = termCache{}
	return m.postings < before
}
