package query

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/pebble/v2"
)

// Format is the version of the database layout. A projection can be seeded from another one with the same version.
const Format = format

// Range returns the bounds of all keys of a projection; hi is exclusive.
func Range() (lo, hi []byte) { return []byte{0}, []byte{0xff} }

// Resumable reports whether the database has a projection that was completely loaded from the sources, or one of a
// newer format, which [Open] rejects. Otherwise the caller must [Clear] or replace the keys in [Range] before Open: the
// items of an interrupted load may have been deleted since, and another load would not remove them.
func Resumable(db pebble.Reader, sources []Source) (bool, error) {
	var c Contents
	err := c.Look(func(lo, hi []byte, each func(key, value []byte) error) error {
		it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
		if err != nil {
			return err
		}
		for ok := it.First(); ok && err == nil; ok = it.Next() {
			err = each(it.Key(), it.Value())
		}
		return errors.Join(err, it.Close())
	})
	return c.format > format || c.Lacks(sources) == nil, err
}

// Clear deletes the projection in a database, if there is one. The projection must not be open.
func Clear(db *pebble.DB) error {
	lo, hi := Range()
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return err
	}

	found := it.First()
	if err := it.Close(); err != nil || !found {
		return err
	}
	return db.DeleteRange(lo, hi, pebble.NoSync)
}

// View returns a snapshot of the projection, which never includes a partial change. The caller must close the snapshot
// before the database.
func (p *Projection) View() *pebble.Snapshot { return p.db.NewSnapshot() }

// Contents holds the format and the sources of a projection's snapshot, for validation. The zero value is empty.
type Contents struct {
	format uint64
	begun  map[Source]bool
}

// Look reads the format and the sources from a snapshot. pairs must call each for every key in [lo, hi).
func (c *Contents) Look(pairs func(lo, hi []byte, each func(key, value []byte) error) error) error {
	format := metaKey("format")
	err := pairs(format, append(bytes.Clone(format), 0), func(_, value []byte) error {
		c.format, _ = binary.Uvarint(value)
		return nil
	})
	if err != nil {
		return err
	}
	c.begun = map[Source]bool{}
	return pairs([]byte{kindCursor}, []byte{kindCursor + 1}, func(key, _ []byte) error {
		s, err := readSource(key)
		c.begun[s] = true
		return err
	})
}

// Lacks returns an error unless the snapshot has the current format and a cursor for each of the sources.
func (c *Contents) Lacks(sources []Source) error {
	if c.format != format {
		return fmt.Errorf("query: the projection has format %d, expected %d", c.format, format)
	}
	var lacking []string
	for _, s := range sources {
		if !c.begun[s] {
			lacking = append(lacking, fmt.Sprintf("%s/%02d", s.Service, s.Shard))
		}
	}
	if len(lacking) > 0 {
		return fmt.Errorf("query: the projection is missing %s", strings.Join(lacking, ", "))
	}
	return nil
}
