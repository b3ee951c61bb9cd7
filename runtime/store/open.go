package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Reserved names in the data directory, which no service may use.
const (
	lockName  = "LOCK"
	logName   = "log"
	spoolName = "spool"
	newSuffix = ".new" // marks a database or file that is being created
)

// formatVersion is the version of the key layout and of the values that this package and package replica write.
const formatVersion = 1

// blockSize is the SSTable block size in bytes. Snapshot transfers and compactions have a cost per block, but larger
// blocks make point lookups more expensive.
const blockSize = 16 << 10

// makeDir creates a directory and makes it and its new parents durable.
func makeDir(fs vfs.FS, dir string) error {
	var parents []string
	for p := dir; ; {
		parent := fs.PathDir(p)
		parents = append(parents, parent)
		_, err := fs.Stat(parent)
		if err == nil || parent == p {
			break
		}
		if !errors.Is(err, os.ErrNotExist) {
			return err
		}
		p = parent
	}

	if err := fs.MkdirAll(dir, 0o700); err != nil {
		return err
	}

	for _, p := range parents {
		if err := SyncDir(fs, p); err != nil {
			return err
		}
	}
	return nil
}

// SyncDir makes a directory's entries durable.
func SyncDir(fs vfs.FS, dir string) error {
	d, err := fs.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

func lockDir(fs vfs.FS, dir string) (io.Closer, error) {
	lock, err := fs.Lock(fs.PathJoin(dir, lockName))
	switch {
	case err == nil:
		return lock, nil
	case errors.Is(err, syscall.EAGAIN), strings.Contains(err.Error(), "held by current process"):
		return nil, fmt.Errorf("the data directory %s is already in use by another process", dir)
	default:
		return nil, fmt.Errorf("locking the data directory %s: %w", dir, err)
	}
}

// checkDir rejects a non-empty directory that is not a data directory, or has lost its log database.
func checkDir(fs vfs.FS, o Options) error {
	names, err := fs.List(o.Dir)
	if err != nil || slices.Contains(names, logName) {
		return err
	}

	for _, service := range o.Services { // the log database is created before these
		if state, err := pebble.Peek(fs.PathJoin(o.Dir, service), fs); err == nil && state.Exists {
			return &Damage{Path: fs.PathJoin(o.Dir, logName), Database: logName}
		}
	}

	names = slices.DeleteFunc(names, func(name string) bool {
		return name == lockName || name == logName+newSuffix || name == reserveName || name == "lost+found"
	})
	for _, name := range names {
		if o.Ignore == nil || !o.Ignore(fs.PathJoin(o.Dir, name)) {
			return fmt.Errorf("%s contains %s and is not a ticketing data directory; choose an empty directory",
				o.Dir, name)
		}
	}

	if len(names) > 0 {
		// The command that wrote the ignored files may have created the directory, and made it readable by everyone.
		// Only the owner can change that, and a volume that belongs to someone else keeps the mode that they chose.
		_ = os.Chmod(o.Dir, 0o700)
	}
	return nil
}

// checkDB rejects a database directory that contains files other than Pebble's.
func checkDB(fs vfs.FS, dir string) error {
	names, err := fs.List(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	for _, name := range names {
		known := name[0] >= '0' && name[0] <= '9'
		for _, prefix := range []string{"MANIFEST-", "OPTIONS-", "marker.", "temporary.", lockName, "REMOTE-OBJ"} {
			known = known || strings.HasPrefix(name, prefix)
		}
		if !known {
			return fmt.Errorf("%s contains %s and is not a ticketing database", dir, name)
		}
	}
	return nil
}

// openState opens a service's state database. It replaces a damaged one that is rebuildable with an empty one.
func (n *Node) openState(name string, cache *pebble.Cache) (*pebble.DB, error) {
	db, err := n.openDB(name, cache)
	if errors.Is(err, errNoFormat) { // beside our log, this is our database, which has lost the end of its manifest
		err = n.newDamage(name, "")
	}

	d, damaged := errors.AsType[*Damage](err)
	if !damaged || !n.opts.Rebuildable(name) {
		return db, err
	}

	if err := n.discard(d); err != nil {
		return nil, err
	}
	return n.openDB(name, cache)
}

// openDB opens the log database or a service's state database, and creates it if necessary.
func (n *Node) openDB(name string, cache *pebble.Cache) (*pebble.DB, error) {
	dir := n.fs.PathJoin(n.opts.Dir, name)
	if _, err := n.fs.Stat(dir); errors.Is(err, os.ErrNotExist) {
		if err := n.createDB(name, dir, cache); err != nil {
			return nil, fmt.Errorf("the database %s cannot be created: %w", dir, err)
		}
	}
	if err := checkDB(n.fs, dir); err != nil {
		return nil, err
	}

	o := n.dbOptions(name, cache)
	n.watchDamage(o, name)
	db, err := n.openExisting(name, dir, o)
	if err != nil {
		return nil, fmt.Errorf("the database %s cannot be opened: %w", dir, err)
	}
	if err := checkFormat(db, name); err != nil {
		_ = db.Close()
		return nil, fmt.Errorf("the database %s %w", dir, err)
	}
	return db, nil
}

// createDB creates a database and its format record under a temporary name, and renames it once it is durable, because
// Pebble cannot open a partly created database. It first removes the remains of any earlier attempt.
func (n *Node) createDB(name, dir string, cache *pebble.Cache) error {
	unfinished := dir + newSuffix
	if err := n.fs.RemoveAll(unfinished); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	db, err := pebble.Open(unfinished, n.dbOptions(name, cache))
	if err != nil {
		return err
	}

	v := binary.BigEndian.AppendUint16(bytes.Clone(formatMagic), formatVersion)
	err = db.Set(formatKey(), append(v, name...), pebble.NoSync)
	if err == nil {
		err = db.Flush()
	}
	if err := errors.Join(err, db.Close(), SyncDir(n.fs, unfinished)); err != nil {
		return err
	}
	if err := n.fs.Rename(unfinished, dir); err != nil {
		return err
	}
	return SyncDir(n.fs, n.opts.Dir)
}

func (n *Node) dbOptions(name string, cache *pebble.Cache) *pebble.Options {
	disk := &failStop{n.fs, n.opts.Patience, &n.slow, &n.syncs, &n.space, n.Fatal}
	o := &pebble.Options{
		FS:                 bufferedTables{optionalRecycling{disk, &n.noRecycling}},
		Cache:              cache,
		MemTableSize:       jitter(n.opts.memTableSize(name)),
		FormatMajorVersion: pebble.FormatTableFormatV6, // WAL sync chunks and footer checksums; pinned on purpose
		Logger:             pebbleLogger{n, name},
		EventListener: &pebble.EventListener{
			BackgroundError: n.backgroundError,
			WriteStallBegin: func(i pebble.WriteStallBeginInfo) {
				n.opts.Logger.Warn("writes are stalled waiting for the disk", "database", name, "reason", i.Reason)
			},
		},
	}
	o.MaxManifestFileSize = 1 // only the number of edits decides on a new manifest; see rotateFiles
	o.Experimental.CompactionScheduler = &compactor{all: &n.compactions}
	for i := range o.Levels {
		o.Levels[i].BlockSize = blockSize
	}

	if name == logName {
		o.MemTableStopWritesThreshold = 4 // a write stall in the log blocks all shards
		// Log entries are short-lived, so compacting them into lower levels is mostly wasted work.
		o.L0CompactionThreshold = 20
		o.L0StopWritesThreshold = 100
		o.LBaseMaxBytes = 512 << 20
		return o
	}

	o.DisableWAL = true
	// Flushes are small, often because a caller is waiting for one, and their keys span all shards. By default, Pebble
	// compacts level 0 after two flushes, which would rewrite most of the database each time.
	o.L0CompactionThreshold = jitter(16)
	o.L0StopWritesThreshold = 48
	for i := range o.Levels {
		o.Levels[i].FilterPolicy = bloom.FilterPolicy(10) // many lookups are misses
		o.Levels[i].IndexBlockSize = 256 << 10            // a two-level index costs a block per lookup
		o.Levels[i].Compression = func() *sstable.CompressionProfile { return sstable.FastestCompression }
	}

	// Tables of level 0 are soon rewritten, and hold the rows that are read most.
	o.Levels[0].Compression = func() *sstable.CompressionProfile { return sstable.NoCompression }
	return o
}

// jitter returns n plus or minus up to 25%. A shard's replicas receive the same writes, so with equal thresholds, all
// nodes would flush and compact at the same time, and none would respond quickly.
func jitter[N int | uint64](n N) N { return n - n/4 + rand.N(n/2+1) }

// backgroundError makes a failed flush or compaction fatal. Pebble would retry, but retrying a failed fsync is unsafe.
func (n *Node) backgroundError(err error) {
	if !n.closing.Load() {
		n.Fatal(fmt.Errorf("writing to %s: %w", n.opts.Dir, err))
	}
}

var formatMagic = []byte("ticketing\x00")

var errNoFormat = errors.New("was not written by ticketing: it has no format record")

// checkFormat validates the format record.
func checkFormat(db *pebble.DB, name string) error {
	v, c, err := db.Get(formatKey())
	if errors.Is(err, pebble.ErrNotFound) {
		return errNoFormat
	}
	if err != nil {
		return fmt.Errorf("cannot be read: %w", err)
	}
	defer c.Close()

	rest, ok := bytes.CutPrefix(v, formatMagic)
	if !ok || len(rest) < 2 {
		return errors.New("was not written by ticketing")
	}
	if got := binary.BigEndian.Uint16(rest); got != formatVersion {
		return fmt.Errorf("has format %d, from a newer version of ticketing; this version supports format %d", got, formatVersion)
	}
	if got := string(rest[2:]); got != name {
		return fmt.Errorf("is %q, expected %q: the directories were mixed up", got, name)
	}
	return nil
}

// pebbleLogger forwards Pebble's errors, and drops its informational messages. Pebble expects Fatalf not to return.
type pebbleLogger struct {
	n    *Node
	name string
}

func (l pebbleLogger) Infof(string, ...any) {}

func (l pebbleLogger) Errorf(format string, args ...any) {
	l.n.opts.Logger.Warn("database", slog.String("database", l.name), slog.String("message", oneLine(fmt.Errorf(format, args...))))
}

func (l pebbleLogger) Fatalf(format string, args ...any) {
	l.n.Fatal(fmt.Errorf("database %s: %s", l.name, fmt.Sprintf(format, args...)))
}

// oneLine returns an error's text on a single line.
func oneLine(err error) string { return strings.Join(strings.Fields(err.Error()), " ") }
