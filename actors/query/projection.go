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
	"ticketing/runtime/store"
)

var _ domain.QueryService = (*Projection)(nil)

// format is the version of the database layout. Earlier formats differed as follows:
//
//   - 1 had no lists of authors' items and no notifications.
//   - 2 searched only whole words.
//   - 3 had no activity order.
//   - 4 made its search terms with words.V2.
//   - 5 had no likes, pins, participants or read markers.
//   - 6 did not list deleted accounts, and ordered merged threads by the activity of their root alone.
//   - 7 listed tags by their spelling instead of their key.
//   - 8 had no title terms, like notifications or bookmarks.
//   - 9 had no topic counts or reports by item, and no terms for title lengths or for words without their apostrophes.
const format = 10

// termsVersion is the version of text matching that makes the stored search terms.
const termsVersion = words.V3

// Limits of the in-memory structures; see doc.go.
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

// Cursor is the position up to which a producer's event log has been applied.
type Cursor struct{ Epoch, Seq uint64 }

// ErrCursor indicates that the cursors or events passed to [Projection.Apply] do not continue from the stored cursor.
var ErrCursor = errors.New("query: cursor mismatch")

// ErrNewer indicates that the database was written by a newer release.
var ErrNewer = errors.New("query: the projection was written by a newer version")

// Projection is this node's read model, built from the event logs. It is safe for concurrent use. Writes are
// serialized.
type Projection struct {
	db     database
	limits limits

	write sync.Mutex // serializes changes; acquired before mu
	// The following fields are used only by the writer, and are guarded by write.
	recent    *cache[*domain.Comment]   // recently written comments, which may still await a decision
	change    *change                   // reused
	logged    uint64                    // number of the next key of kindLog
	noticed   *cache[int]               // by user: notifications written since the last trim
	tickets   map[domain.Slot]*frontier // of each slot's tickets, by ID
	days      map[ledgerDay][]uint64    // recently committed statistics
	threads   map[domain.ID]*frontier   // of the comments of recently active posts
	flushDone chan struct{}             // closed when no segment is being written

	// The goroutine that writes a segment owns these fields until flushDone is closed. Then the writer owns them.
	segment  uint32 // ID of the next segment
	flushErr error

	posts  *cache[*domain.Post] // cached posts are immutable
	counts *cache[counts]
	names  *cache[domain.Author] // zero: there is no such user
	people directory
	hub    hub
	quotes *quoteCache

	outlines     outlineCache
	merges       threadMerges
	topicCheck   topicCheck
	participants *cache[recentAuthors]
	handles      *cache[handleOwner] // by handleCacheKey
	linked       linkFilter
	ownLinks     *cache[*domain.AuthorLinks]
	linkUses     *cache[[]domain.LinkMatch] // by the link's hash; nil: not known

	sanctioned sanctionedAccounts

	version atomic.Uint64
	done    chan struct{} // closed by Close

	jobSignals

	mu       sync.RWMutex // guards the following fields, which reflect only committed changes
	closed   bool
	sources  map[Source]*sourceState
	window   window // start of the feed
	active   window // start of the activity order
	totals   totals
	spaces   map[string]totals // totals of each space except the default space
	segments []segment         // by newest document, newest first; replaced, never modified

	topics map[string]*spaceTopics // by space. held: mu

	indexing sync.RWMutex // guards the contents of index; acquired after mu
	index    *memIndex    // replaced under mu
	flushing *memIndex    // immutable index that is being written as a segment, or nil; guarded by mu
}

// jobSignals has the channels that wake background jobs. A projection passes them on to its replacement.
type jobSignals struct {
	orphaned          chan struct{} // see LikesOrphaned
	accountDeleted    chan struct{} // see AccountDeleted
	erasureStarted    chan struct{} // see ErasureStarted
	bioChanged        chan struct{} // see BioChanged
	mergedPostDeleted chan struct{} // see MergedPostDeleted
}

type limits struct {
	window, segmentDocs, segmentPostings int
	scan                                 int // maximum number of invisible items that one page skips
	searchDepth                          int

	cacheBytes int64 // for all caches together

	roles SpaceRoles // may be nil
	now   func() time.Time

	decisions   Decisions              // may be nil
	evidence    Evidence               // may be nil
	publicSpace func(slug string) bool // may be nil
	counter     *store.Counter         // may be nil
}

// Option changes how a projection is opened.
type Option func(*limits)

// WithWindow sets how many of the newest feed entries are kept in memory. The default is 1,024.
func WithWindow(n int) Option { return func(l *limits) { l.window = max(n, 1) } }

// WithSegment sets the number of documents at which a search segment is written. The default is 16,384.
func WithSegment(n int) Option { return func(l *limits) { l.segmentDocs = min(max(n, 1), 1<<22) } }

// WithClock replaces time.Now, which decides what is recent enough to count as unread.
func WithClock(now func() time.Time) Option { return func(l *limits) { l.now = now } }

// Open opens the projection in a database, or initializes one if the database is empty. It clears a database in an
// older format, and rejects a newer format with [ErrNewer]. The caller owns the database, and must close it after the
// projection.
func Open(db *pebble.DB, options ...Option) (*Projection, error) {
	p := &Projection{
		limits: limits{
			window:          windowPosts,
			segmentDocs:     segmentDocs,
			segmentPostings: segmentPostings,
			scan:            1000,
			searchDepth:     searchDepth,
			now:             time.Now,
			cacheBytes:      fullCacheBytes,
		},
		done:      make(chan struct{}),
		flushDone: make(chan struct{}),
		sources:   map[Source]*sourceState{},
		tickets:   map[domain.Slot]*frontier{},
		threads:   map[domain.ID]*frontier{},
		days:      map[ledgerDay][]uint64{},
	}
	for _, o := range options {
		o(&p.limits)
	}

	p.db = database{db, p.limits.counter}
	p.createCaches()
	p.change = newChange(p)
	p.index = newMemIndex()
	p.mergedPostDeleted = make(chan struct{}, 1)
	p.orphaned = make(chan struct{}, 1)
	p.accountDeleted = make(chan struct{}, 1)
	p.erasureStarted = make(chan struct{}, 1)
	p.bioChanged = make(chan struct{}, 1)
	close(p.flushDone)
	for _, load := range []func() error{p.openFormat, p.openCursors, p.openTotals, p.openSpaces, p.openStatistics,
		p.openWindows, p.openTopics, p.openMerges, p.openSanctions, p.openLinkFilter, p.openSearch} {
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
		return p.clearDatabase()
	}
	return nil
}

// clearDatabase deletes all data of an older format, so that the projection is rebuilt from the producers.
func (p *Projection) clearDatabase() error {
	if err := Clear(p.db.DB); err != nil {
		return err
	}
	return p.db.Set(metaKey("format"), binary.AppendUvarint(nil, format), pebble.NoSync)
}

func (p *Projection) openCursors() error {
	return p.scan([]byte{kindCursor}, func(k, v []byte) error {
		s, err := readSource(k)
		if err != nil || len(v) != 16 {
			return errFormat
		}
		f := p.stateOfSource(s)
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

// Cursor returns the position up to which a source has been applied. ok is false if the source was never bootstrapped.
func (p *Projection) Cursor(s Source) (c Cursor, ok bool) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if f := p.sources[s]; f != nil {
		return f.cursor, f.known
	}
	return Cursor{}, false
}

// FeedVersion returns a number that changes whenever the results of Feed change. It is meaningful only within this
// process.
func (p *Projection) FeedVersion() uint64 { return p.version.Load() + p.rolesVersion() }

// Close ends all waits, rejects further changes, and waits for background writes. It does not wait for reads. In-memory
// state is not saved, because Open rebuilds it.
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
	p.hub.close() // called without mu, because the hub acquires mu while holding its own lock
	<-p.flushDone
	return p.flushErr
}

func (p *Projection) checkOpen() error {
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
func (p *Projection) iterate(prefix []byte) (iterator, error) {
	return p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: prefixEnd(prefix)})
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
