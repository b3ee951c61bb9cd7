package store

import (
	"errors"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// damagePrefix and a database's name form the name of its damage marker, which contains the name of the damaged table.
const damagePrefix = "damaged-"

// A Damage is the error for a file in the data directory that is corrupt, unreadable or missing.
type Damage struct {
	Path     string // of the file, or of its database if the file cannot be identified
	Database string // empty for a file outside the databases
	// Rebuild means that the next [Open] replaces the database with an empty one. See [Options.Rebuildable].
	Rebuild bool
	// Known means that the store was opened despite this damage, and has listed the database in [Node.Damaged].
	Known bool
}

func (d *Damage) Error() string { return d.Path + " is damaged or missing" }

// InLog reports whether the damage is in the database of the Raft logs.
func (d *Damage) InLog() bool { return d.Database == logName }

// Damaged returns the damage that has stopped an earlier process, and still existed when the store was opened. These
// databases are neither compacted nor purged, and reading a damaged block is fatal again.
func (n *Node) Damaged() []*Damage { return n.damaged }

// knownDamage returns a database's entry in n.damaged, or nil.
func (n *Node) knownDamage(database string) *Damage {
	i := slices.IndexFunc(n.damaged, func(d *Damage) bool { return d.Database == database })
	if i < 0 {
		return nil
	}
	return n.damaged[i]
}

// DamagedLog returns the error for a log database that turns out to have lost data.
func (n *Node) DamagedLog() error { return n.newDamage(logName, "") }

// DamagedState is like [Node.DamagedLog] for a service's state database.
func (n *Node) DamagedState(service string) error { return n.newDamage(service, "") }

func (n *Node) newDamage(database, file string) *Damage {
	return &Damage{Path: n.fs.PathJoin(n.opts.Dir, database, file), Database: database}
}

// watchDamage makes a database report its damaged tables. If one is known, it turns off Pebble's background reads,
// which would stop the process right after every start.
func (n *Node) watchDamage(o *pebble.Options, database string) {
	report := func(path string) {
		if n.fs.PathDir(path) != n.Spool() { // a received table is not part of the database yet
			n.stopForDamage(database, n.fs.PathBase(path))
		}
	}
	o.EventListener.DataCorruption = func(info pebble.DataCorruptionInfo) { report(info.Path) }
	o.FS = &watchedTables{o.FS, report} // a pointer, because Pebble compares file systems

	if n.knownDamage(database) != nil {
		o.DisableAutomaticCompactions = true
		o.DisableTableStats = true
		o.L0StopWritesThreshold = math.MaxInt32
	}
}

// stopForDamage is like [Node.Fatal], but first leaves a marker for the next [Open].
func (n *Node) stopForDamage(database, table string) {
	n.fatal.Do(func() {
		d := n.newDamage(database, table)
		err := WriteFile(n.fs, n.opts.Dir, damagePrefix+database, []byte(table))
		if err != nil {
			n.opts.Logger.Error("failed to record the damage for the next start", "file", d.Path, "error", err)
		}

		d.Rebuild = err == nil && n.opts.Rebuildable(database)
		d.Known = n.opened.Load() && n.knownDamage(database) != nil
		n.opts.Fatal(d)
	})
}

// readDamageMarkers handles the markers of earlier processes. It must run before any database is opened.
func (n *Node) readDamageMarkers() error {
	names, err := n.fs.List(n.opts.Dir)
	if err != nil {
		return err
	}

	slices.Sort(names)
	for _, name := range names {
		database, isMarker := strings.CutPrefix(name, damagePrefix)
		if !isMarker || strings.HasSuffix(name, newSuffix) {
			continue
		}
		if err := n.readDamageMarker(database); err != nil {
			return err
		}
	}
	return nil
}

// readDamageMarker discards a rebuildable database. For any other, the marker stays while its table is damaged.
func (n *Node) readDamageMarker(database string) error {
	marker := n.fs.PathJoin(n.opts.Dir, damagePrefix+database)
	table, err := ReadFile(n.fs, marker)
	if err != nil {
		return err
	}

	d := n.newDamage(database, string(table))
	if n.opts.Rebuildable(database) {
		if err := n.discard(d); err != nil {
			return err
		}
		return n.fs.Remove(marker)
	}

	err = n.verifyTable(database, d.Path)
	if err == nil || errors.Is(err, os.ErrNotExist) { // a database that needs a missing table does not open
		n.opts.Logger.Warn("a damaged file is intact again, or was removed", "file", d.Path)
		return n.fs.Remove(marker)
	}

	n.damaged = append(n.damaged, d)
	return nil
}

// discard deletes a closed database. It renames the directory first, so that a crash cannot leave a part of it in use.
func (n *Node) discard(d *Damage) error {
	n.opts.Logger.Warn("deleting a damaged database, which will be rebuilt", "file", d.Path)
	if err := n.removeScratch(); err != nil {
		return err
	}

	err := n.fs.Rename(n.fs.PathJoin(n.opts.Dir, d.Database), n.fs.PathJoin(n.opts.Dir, scratchName))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := SyncDir(n.fs, n.opts.Dir); err != nil {
		return err
	}
	return n.removeScratch()
}

// scratchName is the directory of a database that is being deleted. [Open] removes it if a crash left it behind.
const scratchName = "scratch"

func (n *Node) removeScratch() error { return n.fs.RemoveAll(n.fs.PathJoin(n.opts.Dir, scratchName)) }

// watchedTables is a file system that reports the tables that have a bad sector or were truncated while open. Pebble
// counts neither as corruption.
type watchedTables struct {
	vfs.FS
	report func(path string)
}

// Open implements vfs.FS.
func (w *watchedTables) Open(path string, opts ...vfs.OpenOption) (vfs.File, error) {
	f, err := w.FS.Open(path, opts...)
	if err != nil || !strings.HasSuffix(path, ".sst") {
		return f, err
	}
	return &watchedTable{f, path, w.report}, nil
}

// Unwrap implements vfs.FS.
func (w *watchedTables) Unwrap() vfs.FS { return w.FS }

type watchedTable struct {
	vfs.File
	path   string
	report func(path string)
}

// ReadAt implements vfs.File.
func (t *watchedTable) ReadAt(p []byte, at int64) (int, error) {
	n, err := t.File.ReadAt(p, at)
	truncated := n < len(p) && errors.Is(err, io.EOF) // Pebble reads only within the size that it knows
	if truncated || errors.Is(err, syscall.EIO) {
		t.report(t.path)
	}
	return n, err
}
