package query

import (
	"encoding/binary"
	"hash/maphash"
	"sync"
	"sync/atomic"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

const (
	quoteOutlineBytes    = 4 << 20
	quotingRevisionsKept = 8_000
)

// quoteCache has the in-memory state for resolving quotes. Outlines and revisions never become stale.
type quoteCache struct {
	seeds       [2]maphash.Seed
	outlines    *cache[*markdown.Outline] // by a hash of the text
	revisions   *cache[quotingRevision]   // by a hash of the comment's ID, the text and the revision
	objections  *cache[bool]              // by a hash of the source's ID and its latest decision
	pausedUntil atomic.Int64              // in Unix milliseconds; see evidencePause

	inPosts  atomic.Bool      // a post that links to a source has been read
	watching sync.Mutex       // serializes updates of quoters
	quoters  *cache[[]quoter] // by source; the slices are immutable
}

func newQuoteCache(l *limits) *quoteCache {
	return &quoteCache{
		seeds:      [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()},
		outlines:   newCache[*markdown.Outline](l.cacheSize(quoteOutlineBytes)),
		revisions:  newCache[quotingRevision](l.cacheSize(quotingRevisionsKept)),
		objections: newCache[bool](l.cacheSize(quotingRevisionsKept)),
		quoters:    newCache[[]quoter](l.cacheSize(quotersKept)),
	}
}

func (q *quoteCache) key(text string, variant uint64) (key domain.ID) {
	binary.BigEndian.PutUint64(key[:], maphash.String(q.seeds[0], text))
	binary.BigEndian.PutUint64(key[8:], maphash.String(q.seeds[1], text)+variant)
	return key
}

func (q *quoteCache) outline(f domain.TextFormat, text string) *markdown.Outline {
	key := q.key(text, uint64(f))
	o, ok, _ := q.outlines.get(key)
	if !ok {
		o = markdown.NewOutline(f, text)
		q.outlines.put(key, o, o.Size())
	}
	return o
}
