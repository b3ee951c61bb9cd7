package backup

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"time"

	"ticketing/actors/control"
)

// A catalog decides which backups are rotated. Its methods replace its slices, which it may share with the record.
type catalog control.BackupCatalog

// readCatalog returns the catalog that belongs to a record.
func (s *Schedule) readCatalog(r *control.BackupRecord) *catalog {
	var c catalog
	if r.Catalog != nil {
		c = catalog(*r.Catalog)
	} else if json.Unmarshal(s.OldCatalog, &c) != nil {
		c = catalog{}
	}

	// The file is outdated if another node or an earlier release has made the last backup.
	if last := filepath.Base(r.Last.Location); r.Last.Location != "" && !slices.Contains(c.Verified, last) {
		c.Unverified = without(c.Unverified, last)
		c.Verified = nil
		c.Missing = c.Accepted
	}
	return &c
}

// unusedName returns a name for a new backup. A clock that starts at the same time after each boot would repeat names.
func (c *catalog) unusedName(at time.Time, cluster string, encrypted bool) string {
	used := slices.Concat(c.Verified, c.Unverified, c.Held)
	for slices.Contains(used, scheduledName(at, cluster, encrypted)) {
		at = at.Add(time.Second)
	}
	return scheduledName(at, cluster, encrypted)
}

// distrust keeps a backup whose file has changed from counting among those to keep.
func (c *catalog) distrust(name string) { c.Unverified = append(without(c.Unverified, name), name) }

// oldestFirst orders the verified backups among names, which are sorted and were all made before newest.
//
// Backups that the catalog does not list come first, by name. Names that sort after newest mean that the clock has been
// set back since, so those count as oldest. The backup in the record is the most recent, whatever its name. The
// exception is a server that took over from an older snapshot: its predecessor's later backups follow those it knows.
func (c *catalog) oldestFirst(names []string, newest string, last *control.StoredBackup) []string {
	future, _ := slices.BinarySearch(names, newest)
	byName := without(slices.Concat(names[future:], names[:future]), c.Unverified...)

	known := c.Verified
	if len(known) == 0 {
		known = []string{filepath.Base(last.Location)}
	}

	var later []string
	if len(c.Verified) > 0 {
		after, _ := slices.BinarySearch(names[:future], slices.Max(known))
		later = without(among(names[after:future], byName), known...)
	}
	return slices.Concat(without(byName, slices.Concat(known, later)...), among(known, byName), later)
}

// expired returns the backups that exceed the number to keep. Held backups count only while they are among the newest.
func (c *catalog) expired(keep int) []string {
	return without(c.Verified[:max(len(c.Verified)-keep, 0)], c.Held...)
}

// without returns a copy of names that lacks the excluded ones.
func without(names []string, excluded ...string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(excluded, name) })
}

// among returns the names that are also in others, in their order.
func among(names, others []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(others, name) })
}
