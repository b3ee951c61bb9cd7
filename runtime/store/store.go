package store

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Defaults of [Options].
const (
	DefaultCache    = 32 << 20
	DefaultMemTable = 8 << 20
	DefaultPatience = 20 * time.Second
)

// Options configures the location and resources of a node's databases.
type Options struct {
	FS       vfs.FS        // default: the operating system's
	Dir      string        // data directory; created if missing
	Services []string      // services with a state database, each in a subdirectory of Dir
	Cache    int64         // block cache size in bytes, shared by all databases; default [DefaultCache]
	MemTable uint64        // bytes per memtable, ±25%; up to two per database; default [DefaultMemTable]
	Patience time.Duration // timeout after which a write or sync has failed; default [DefaultPatience]
	// Fatal is called on a storage error, and must not return in production. The default prints one line to stderr, and
	// exits with status 1. The error for a damaged table is a [*Damage].
	Fatal  func(err error)
	Logger *slog.Logger // default slog.Default()

	// MaxMemory bounds the block cache and all memtables together, in bytes. Cache and MemTable are reduced to fit. 0
	// is no bound.
	MaxMemory int64
	// RarelyWritten lists the services whose memtables have the minimum size. The block cache uses what they save.
	RarelyWritten []string
	// Ignore, if set, reports whether a path in Dir may exist before the databases are created.
	Ignore func(path string) bool
	// Rebuildable, if set, reports whether a database has only derived data. [Open] deletes such a database if it is
	// damaged, or if an earlier process has found damage in it.
	Rebuildable func(name string) bool
}

// A Node holds a node's open databases. It is safe for concurrent use.
type Node struct {
	opts    Options
	fs      *countingFS
	lock    io.Closer
	log     *pebble.DB
	cache   *pebble.Cache // shared by all databases, which hold the references
	states  map[string]*state
	closed  atomic.Bool // Close was called
	closing atomic.Bool // the databases are closing, so background errors are ignored
	fatal   sync.Once
	slow    slowOps
	syncs   syncTimer
	space   diskSpace

	damaged []*Damage   // constant once the first database is open
	opened  atomic.Bool // Open has succeeded

	compactions compactions
	withheld    cacheReservation

	purging     sync.Mutex  // serializes Purge
	noRecycling atomic.Bool // write-ahead logs get new files, during a purge
}

// state is the database of a service's shards.
type state struct {
	db      *pebble.DB
	counter Counter
	flusher
}

// Open locks the data directory and opens all databases, creating any that are missing. On failure, it leaves existing
// data unchanged, and returns a one-line, actionable error or a [*Damage].
func Open(o Options) (*Node, error) {
	o.setDefaults()
	o.fitMemory()
	n := &Node{
		opts:        o,
		fs:          &countingFS{FS: o.FS},
		states:      map[string]*state{},
		compactions: compactions{limit: compactionLimit()},
		slow:        slowOps{limit: o.Patience / stallDivisor},
	}
	if err := n.open(); err != nil {
		_ = n.release()
		if d, ok := errors.AsType[*Damage](err); ok {
			return nil, d
		}
		return nil, fmt.Errorf("store: %s", oneLine(err))
	}

	n.opened.Store(true)
	return n, nil
}

func (o *Options) setDefaults() {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Cache == 0 {
		o.Cache = DefaultCache
	}
	if o.MemTable == 0 {
		o.MemTable = DefaultMemTable
	}
	if o.Patience == 0 {
		o.Patience = DefaultPatience
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	if o.Rebuildable == nil {
		o.Rebuildable = func(string) bool { return false }
	}
	if o.Fatal == nil {
		o.Fatal = func(err error) {
			fmt.Fprintf(os.Stderr, "ticketing: %s\n", oneLine(err))
			os.Exit(1)
		}
	}
}

func (n *Node) open() (err error) {
	if err := makeDir(n.fs, n.opts.Dir); err != nil {
		return err
	}
	if n.lock, err = lockDir(n.fs, n.opts.Dir); err != nil {
		return err
	}
	if err := checkDir(n.fs, n.opts); err != nil {
		return err
	}
	if err := n.readDamageMarkers(); err != nil {
		return err
	}

	n.space.open(n.opts.FS, n.opts.Dir, n.opts.MemTable)
	// Pebble charges memtables against the cache's capacity. Without extra capacity for them, nothing would be cached
	// under heavy writes, and every lookup would read its blocks from disk (measured at 16% of all CPU time).
	cache := pebble.NewCache(n.opts.memory())
	defer cache.Unref() // each database holds its own reference
	n.cache = cache
	if n.log, err = n.openDB(logName, cache); err != nil {
		return err
	}

	for _, name := range n.opts.Services {
		if name == logName || name == spoolName || name == scratchName {
			return fmt.Errorf("invalid service name %q", name)
		}
		db, err := n.openState(name, cache)
		if err != nil {
			return err
		}
		n.states[name] = &state{db: db, flusher: flusher{flush: db.Flush}}
	}

	if err := n.removeScratch(); err != nil {
		return err
	}

	n.space.watch(n.logDiskSpace)
	return makeDir(n.fs, n.Spool())
}

// Log returns the database of the Raft logs. Use pebble.Sync for writes that must survive a crash.
func (n *Node) Log() *pebble.DB { return n.log }

// State returns the database of a service's shards. It has no write-ahead log, so always commit with pebble.NoSync.
// State panics if the service is not in [Options.Services].
func (n *Node) State(service string) *pebble.DB { return n.state(service).db }

func (n *Node) state(service string) *state {
	s := n.states[service]
	if s == nil {
		panic("store: there is no service " + service)
	}
	return s
}

// FS returns the file system of the data directory.
func (n *Node) FS() vfs.FS { return n.fs }

// Spool returns the directory for received snapshots. Package replica manages its files.
func (n *Node) Spool() string { return n.fs.PathJoin(n.opts.Dir, spoolName) }

// Fatal reports a storage error to [Options.Fatal], which stops the process. Only the first call has an effect, because
// later errors are consequences of the first.
func (n *Node) Fatal(err error) {
	n.fatal.Do(func() { n.opts.Fatal(fmt.Errorf("store: %s", oneLine(err))) })
}

// Flush flushes the memtables of all state databases, in parallel.
func (n *Node) Flush() error {
	errs := make(chan error, len(n.states))
	for _, s := range n.states {
		go func() { errs <- s.Flush() }()
	}
	var all []error
	for range n.states {
		all = append(all, <-errs)
	}
	return errors.Join(all...)
}

// FlushState flushes the memtables of a service's state database. Callers that arrive during a flush share the next
// one.
func (n *Node) FlushState(service string) error { return n.state(service).Flush() }

// Close flushes the state databases, closes all databases and releases the lock. The databases must no longer be in
// use, so close the replicas first.
func (n *Node) Close() error {
	if n.closed.Swap(true) {
		return nil
	}
	return errors.Join(n.Flush(), n.release())
}

func (n *Node) release() error {
	n.closing.Store(true)
	n.space.close()
	n.withheld.set(n.cache, 0)
	var errs []error
	for _, s := range n.states {
		errs = append(errs, s.db.Close())
	}
	if n.log != nil {
		errs = append(errs, n.log.Close())
	}
	if n.lock != nil {
		errs = append(errs, n.lock.Close())
	}
	return errors.Join(errs...)
}
