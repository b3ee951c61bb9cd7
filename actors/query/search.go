package query

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// openSearch loads the segments' metadata, and reindexes the documents that are not in a segment yet.
func (p *Projection) openSearch() error {
	err := p.scan([]byte{kindSegment}, func(k, v []byte) error {
		s, err := decodeSegment(binary.BigEndian.Uint32(k[1:]), v)
		p.segments = append(p.segments, s)
		p.segment = max(p.segment, s.id+1)
		return err
	})
	if err != nil {
		return err
	}

	sortSegments(p.segments)
	return p.scan([]byte{kindLog}, func(k, v []byte) error {
		p.logged = binary.BigEndian.Uint64(k[1:]) + 1
		for ; len(v) >= documentLen; v = v[documentLen:] {
			if err := p.reindex(readDocument(v)); err != nil {
				return err
			}
		}
		return nil
	})
}

// reindex indexes a logged document if the stored item still has that revision. A later revision has its own document.
func (p *Projection) reindex(d document) error {
	if d.post.IsZero() {
		post := new(domain.Post)
		ok, err := p.read(idKey(kindPost, d.at.id), post)
		if err == nil && ok {
			p.indexPost(d, post)
		}
		return err
	}
	c, ok, err := p.commentAt(d.post, d.at)
	if err == nil && ok {
		p.indexComment(d, &c)
	}
	return err
}

// indexPost indexes a revision of a post, unless a newer one has replaced it. The caller holds the indexing lock, or is
// opening the index.
func (p *Projection) indexPost(d document, post *domain.Post) {
	switch {
	case d.rev == post.Rev|stoppedRev && summarizeItem(&post.Content).heldOrRejected():
		p.index.add(d, post.Space, post.Author.ID, searchTexts(post.Format, post.PublicFields())...)
	case d.rev == post.ShownRev && post.Visible():
		shown, _ := post.Public()
		p.index.add(d, post.Space, post.Author.ID, searchTexts(post.Format, shown.PublicFields())...)
		p.index.addTitle(post.Space, shown.Title)
	}
}

// indexComment is like indexPost, for a comment.
func (p *Projection) indexComment(d document, c *domain.Comment) {
	switch {
	case d.rev == c.Rev|stoppedRev && summarizeItem(&c.Content).heldOrRejected():
		p.index.add(d, c.Space, c.Author.ID, searchTexts(c.Format, c.PublicFields())...)
	case d.rev == c.ShownRev && c.Visible():
		shown, _ := c.Public()
		p.index.add(d, c.Space, c.Author.ID, searchTexts(c.Format, shown.PublicFields())...)
	}
}

// searchTexts returns the texts in which search finds a revision.
func searchTexts(format domain.TextFormat, f domain.PublicFields) []string {
	f.Text = markdown.ForSearch(format, f.Text)
	return f.Values()
}

func (p *Projection) commentAt(post domain.ID, at place) (c domain.Comment, ok bool, err error) {
	v, closer, err := p.db.Get(appendCommentKey(nil, post, at))
	if errors.Is(err, pebble.ErrNotFound) {
		return c, false, nil
	}
	if err != nil {
		return c, false, err
	}
	c, err = decodeComment(post, at.id, v)
	return c, true, errors.Join(err, closer.Close())
}

func sortSegments(list []segment) {
	slices.SortFunc(list, func(a, b segment) int {
		return cmp.Or(b.newest.compare(a.newest), cmp.Compare(a.id, b.id))
	})
}

// maybeFlushIndex starts writing the in-memory index as a segment if the index is full. If the previous segment is
// still being written, it waits only once the index has reached twice its limit. The caller holds write.
func (p *Projection) maybeFlushIndex() error {
	size := max(len(p.index.docs)*100/p.limits.segmentDocs, p.index.postings*100/p.limits.segmentPostings) // percent
	if size < 100 {
		return nil
	}

	select {
	case <-p.flushDone:
	default:
		if size < 200 {
			return nil
		}
		<-p.flushDone
	}

	if p.flushErr != nil {
		return p.flushErr
	}

	p.mu.Lock()
	p.flushing = p.index
	p.index = newMemIndex()
	p.mu.Unlock()
	p.flushDone = make(chan struct{})
	go func(logged uint64, done chan struct{}) {
		defer close(done)
		p.flushErr = p.writeSegment(logged)
	}(p.logged, p.flushDone)
	return nil
}

// writeSegment writes p.flushing as a segment, and deletes the document log below the number logged. Only one call runs
// at a time.
func (p *Projection) writeSegment(logged uint64) error {
	b := p.db.NewBatch()
	defer b.Close()
	s, err := p.flushing.write(b, p.segment)
	if err != nil {
		return err
	}
	if err := b.DeleteRange(logKey(0), logKey(logged), nil); err != nil {
		return err
	}
	if err := p.db.counter.Commit(b); err != nil {
		return err
	}

	segments := append(slices.Clone(p.segments), s)
	sortSegments(segments)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.segment++
	p.segments = segments
	p.flushing = nil
	return nil
}
