package query

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

var _ domain.QueryService = (*Projection)(nil)

// format is the version of everything in the DB.
// format 1 had no lists of authors' items and no notices; format 2 searched whole words alone; format 3 had no order of
// activity; format 4 made its search terms with words.V2; format 5 had no likes, pins, participants or read markers;
// format 6 did not list deleted accounts, and ordered merged threads by the activity of their root alone; format 7
// listed tags by their spelling instead of their key; format 8 had no title terms, like notifications or bookmarks.
const format = 9

// Bounds of what is kept in memory; see doc.go.
const (
	windowPosts     = 1024
	postBytes       = 8 << 20
	recentBytes     = 4 << 20
	countsKept      = 40_000
	namesKept       = 16_000
	daysKept        = 4096
	topicsKept      = 4_000 // with their participants
	noticedKept     = 16_000
	segmentDocs     = 16_384
	segmentPostings = 400_000
)

// Source names a producer's shard.
type Source struct {
	Service string
	Shard   int
}

// Cursor is up to where a producer's log was applied.
type Cursor struct{ Epoch, Seq uint64 }

// ErrCursor is wrapped when the cursor is not where the caller thinks.
var ErrCursor = errors.New("query: cursor mismatch")

// ErrNewer is wrapped when the DB was written by a newer version.
var ErrNewer = errors.New("query: the projection was written by a newer version")

// Projection is this node's copy of what all event logs say. All methods may be called concurrently; one change is made
// at a time.
type Projection struct {
	db     *pebble.DB
	limits limits
	// wholeWords: some segments are of wholeWordsFormat.
	wholeWords bool

	write sync.Mutex // one change at a time; held before mu
	// Only changes use these. held: write
	recent  *cache[*domain.Comment]   // comments that wait for a decision
	change  *change                   // reused
	logged  uint64                    // number of the next key of kindLog
	noticed *cache[int]               // notices written to users since they were last trimmed
	tickets map[domain.Slot]*frontier // of each slot's tickets, by ID
	days    map[ledgerDay][]uint64    // recently committed statistics
	threads map[domain.ID]*frontier   // of the comments of recently active posts
	cut     chan struct{}             // closed when no segment is being written

	// Only whoever cuts a segment uses these: a goroutine until cut is closed, then the next change.
	segment   uint32 // id of the next segment
	cutFailed error

	posts  *cache[*domain.Post] // never modified once in there
	counts *cache[counts]
	names  *cache[domain.Author] // zero: there is no such user
	people directory
	hub    hub

	outlines     outlineCache
	merges       threadMerges
	participants *cache[recentAuthors]
	linkUses     *cache[[]domain.LinkMatch] // by the link's hash; nil: not known

	sanctioned sanctionedAccounts

	version atomic.Uint64
	done    chan struct{} // closed by Close

	orphaned       chan struct{} // see LikesOrphaned
	accountDeleted chan struct{} // see AccountDeleted
	bioChanged     chan struct{} // see BioChanged

	mergedPostDeleted chan struct{} // see MergedPostDeleted

	mu       sync.RWMutex // what follows is changed only by a committed change
	closed   bool
	feeds    map[Source]*feed
	window   window // of the feed
	active   window // of the posts by their activity
	totals   totals
	spaces   map[string]totals // of each but the first
	segments []segment         // by newest document, newest first; replaced, never modified

	topics map[string]*spaceTopics // by space. held: mu

	indexing sync.RWMutex // guards what is in index; held after mu
	index    *memIndex    // replaced under mu
	cutting  *memIndex    // becoming a segment, no longer changed; nil if none is. held: mu
}

type limits struct {
	window, segmentDocs, segmentPostings int
	scan                                 int // how many items that the viewer does not see one page may pass over

	words words.Version // of the search terms
	roles SpaceRoles    // may be nil
	now   func() time.Time

	rootActivity bool // the order of activity ignores merged posts, as in format 6
	noTitles     bool // the segments have no title terms, as in format 8
}

// Option changes how a projection is opened.
type Option func(*limits)

// WithWindow keeps the order of the newest n posts in memory; 1,024 if not given.
func WithWindow(n int) Option { return func(l *limits) { l.window = max(n, 1) } }

// WithSegment makes a search segment of every n documents; 16,384 if not given.
func WithSegment(n int) Option { return func(l *limits) { l.segmentDocs = min(max(n, 1), 1<<22) } }

// WithClock replaces time.Now, which decides what is recent enough to count as unread.
func WithClock(now func() time.Time) Option { return func(l *limits) { l.now = now } }

// Open makes a projection of what the DB holds, and writes the format into an empty one. A DB of an older version is
// emptied, one of a newer version is refused. The DB stays the caller's, who closes it after the projection.
func Open(db *pebble.DB, options ...Option) (*Projection, error) {
	p := &Projection{
		db: db, limits: limits{windowPosts, segmentDocs, segmentPostings, 1000, words.V3, nil, time.Now, false, false},
		recent: newCache[*domain.Comment](recentBytes), posts: newCache[*domain.Post](postBytes),
		counts: newCache[counts](countsKept), names: newCache[domain.Author](namesKept),
		linkUses: newCache[[]domain.LinkMatch](linkUsesKept),
		noticed:  newCache[int](noticedKept), participants: newCache[recentAuthors](topicsKept),
		done: make(chan struct{}), cut: make(chan struct{}), feeds: map[Source]*feed{},
		tickets: map[domain.Slot]*frontier{}, threads: map[domain.ID]*frontier{},
		days: map[ledgerDay][]uint64{},
	}
	for _, o := range options {
		o(&p.limits)
	}

	p.change, p.index = newChange(p), newMemIndex(p.limits.words)
	p.mergedPostDeleted = make(chan struct{}, 1)
	p.orphaned = make(chan struct{}, 1)
	p.accountDeleted = make(chan struct{}, 1)
	p.bioChanged = make(chan struct{}, 1)
	close(p.cut)
	for _, load := range []func() error{p.openFormat, p.openCursors, p.openTotals, p.openSpaces, p.openStatistics,
		p.openWindows, p.openTopics, p.openMerges, p.openSanctions, p.openSearch} {
		if err := load(); err != nil {
			return nil, fmt.Errorf("query: opening: %w", err)
		}
	}
	return p, nil
}

func (p *Projection) openFormat() error {
	v, ok, err := p.get(metaKey("format"))
	switch {
	case err != nil:
		return err
	case !ok:
		return p.db.Set(metaKey("format"), binary.AppendUvarint(nil, format), pebble.NoSync)
	}

	n, used := binary.Uvarint(v)
	switch {
	case used <= 0 || n == 0 || n > format:
		return fmt.Errorf("%w: format %d", ErrNewer, n)
	case n < format:
		return p.beginAgain()
	}
	return nil
}

// beginAgain empties a DB of an older format: everything in it is built again from the producers.
func (p *Projection) beginAgain() error {
	b := p.db.NewBatch()
	defer b.Close()
	if err := b.DeleteRange([]byte{0}, []byte{0xff}, nil); err != nil {
		return err
	}
	if err := b.Set(metaKey("format"), binary.AppendUvarint(nil, format), nil); err != nil {
		return err
	}
	return b.Commit(pebble.NoSync)
}

func (p *Projection) openCursors() error {
	return p.scan([]byte{kindCursor}, func(k, v []byte) error {
		s, err := readSource(k)
		if err != nil || len(v) != 16 {
			return errFormat
		}
		f := p.feedOf(s)
		f.cursor = Cursor{binary.BigEndian.Uint64(v), binary.BigEndian.Uint64(v[8:])}
		f.known = true
		return nil
	})
}

func readSource(k []byte) (Source, error) {
	n := len(k) - 3
	if n < 1 || k[n] != '/' {
		return Source{}, errFormat
	}
	return Source{string(k[1:n]), int(binary.BigEndian.Uint16(k[n+1:]))}, nil
}

func (p *Projection) openTotals() error {
	v, ok, err := p.get(metaKey("totals"))
	if err != nil || !ok {
		return err
	}
	return p.totals.decode(v)
}

// Cursor returns up to where a source was applied; ok is false if it was never bootstrapped.
func (p *Projection) Cursor(s Source) (c Cursor, ok bool) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if f := p.feeds[s]; f != nil {
		return f.cursor, f.known
	}
	return Cursor{}, false
}

// FeedVersion changes whenever anything that Feed shows changes; it is valid until the process ends.
func (p *Projection) FeedVersion() uint64 { return p.version.Load() + p.rolesVersion() }

// Close ends all waits, refuses changes from now on, and returns when nothing uses the DB any more but reads. What is
// only in memory is made again by Open.
func (p *Projection) Close() error {
	p.write.Lock()
	defer p.write.Unlock()
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil
	}
	p.closed = true
	close(p.done)
	p.mu.Unlock()
	p.hub.close() // not under mu: whoever holds the hub's lock reads cursors
	<-p.cut
	return p.cutFailed
}

func (p *Projection) alive() error {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if p.closed {
		return errClosed()
	}
	return nil
}

func errClosed() error {
	return domain.Errorf(domain.Unavailable, "This node is stopping.")
}

// get returns a copy of a value.
func (p *Projection) get(key []byte) (v []byte, ok bool, err error) {
	b, closer, err := p.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	v = append([]byte(nil), b...)
	return v, true, closer.Close()
}

// iterate returns an iterator over the keys with a prefix.
func (p *Projection) iterate(prefix []byte) (*pebble.Iterator, error) {
	return p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
}

// scan calls do for every key with the prefix, in order. Key and value are valid during the call.
func (p *Projection) scan(prefix []byte, do func(k, v []byte) error) error {
	it, err := p.iterate(prefix)
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		err = do(it.Key(), it.Value())
	}
	return errors.Join(err, it.Close())
}
